import type { UserId } from '../../../events/ids.ts';
import type { EventContext } from '../../../projections/tables/table.ts';
import { isPublic, mentionedKeys } from './details.ts';
import type { PostCreated, PostContent } from './events.ts';
import { tagKeysOf } from '../../../text/tags.ts';

// Most features need only one part of a new post. These helpers skip the posts that lack it.

const postParts = {
  parent: ({ inReplyTo }: PostCreated) => inReplyTo,
  quote: ({ details }: PostCreated) => details?.quote,
  poll: ({ details }: PostCreated) => details?.poll,
  replyRule: ({ details }: PostCreated) => details?.answers,
  addressees: ({ details }: PostCreated) => details?.to,
  mention: (post: PostCreated) => mentionedKeys(post)[0],
};

type Part = keyof typeof postParts;
type ValueOf<Name extends Part> = NonNullable<ReturnType<(typeof postParts)[Name]>>;

/** Creates a handler for a table's `addedBy`. `toRows` receives the first of the named parts that the post has. */
export function rowsIfPostHas<Name extends Part, Rows>(
  names: readonly Name[],
  toRows: (post: PostCreated, eventContext: EventContext, part: ValueOf<Name>) => Rows,
): (post: PostCreated, eventContext: EventContext) => Rows | [] {
  return (post, eventContext) => {
    for (const name of names) {
      const part = postParts[name](post);
      if (part !== undefined) return toRows(post, eventContext, part as ValueOf<Name>);
    }
    return [];
  };
}

/** Like `rowsIfPostHas`, for an actor's `handlers`. */
export function changeIfPostHas<State>(name: Part, change: (state: State, post: PostCreated) => void): typeof change {
  return (state, post) => postParts[name](post) !== undefined && change(state, post);
}

/** The keys of the tags under which a post is listed. */
export function publicTagsOf({ text, details }: PostContent): string[] {
  return isPublic(details) ? tagKeysOf(text, details?.topics) : [];
}

/** The participants who are notified about a reply, excluding its author and the parent's author. */
export function notifiedParticipantsOf({ inReplyTo, details }: PostCreated, author: UserId): UserId[] {
  return details?.to ? details.to.filter((user) => user !== author && user !== inReplyTo?.authorId) : [];
}
