import type { UserId } from '../../../events/ids.ts';
import type { EventAbout } from '../../../projections/tables/table.ts';
import { entitiesOf } from '../../../text/entities.ts';
import { isPublic } from './details.ts';
import type { PostCreated } from './events.ts';

// Most subjects care for one part of a post. They name it, and a post without it never reaches them.

const partsOfPost = {
  parent: ({ inReplyTo }: PostCreated) => inReplyTo,
  quote: ({ details }: PostCreated) => details?.quote,
  poll: ({ details }: PostCreated) => details?.poll,
  answerRule: ({ details }: PostCreated) => details?.answers,
  talk: ({ details }: PostCreated) => details?.to,
  mention: ({ text }: PostCreated) => entitiesOf(text).handles[0],
};

type Part = keyof typeof partsOfPost;
type ValueOf<Name extends Part> = NonNullable<ReturnType<(typeof partsOfPost)[Name]>>;

/** For `addedBy` of a table. `rowsOf` gets the first of these parts that the post has. */
export function rowsIfPostHas<Name extends Part, Rows>(
  names: readonly Name[],
  rowsOf: (post: PostCreated, about: EventAbout, part: ValueOf<Name>) => Rows,
): (post: PostCreated, about: EventAbout) => Rows | [] {
  return (post, about) => {
    for (const name of names) {
      const part = partsOfPost[name](post);
      if (part !== undefined) return rowsOf(post, about, part as ValueOf<Name>);
    }
    return [];
  };
}

/** The same for `changes` of an actor. */
export function changeIfPostHas<State>(name: Part, change: (state: State, post: PostCreated) => void): typeof change {
  return (state, post) => partsOfPost[name](post) !== undefined && change(state, post);
}

/** The keys of the hashtags by which a new post may come into homes. */
export function publicTagsOf({ text, details }: PostCreated): string[] {
  return /[#\uff03]/.test(text) && isPublic(details) ? entitiesOf(text).hashtags.map(({ key }) => key) : [];
}

/** Who is told of an answer as a part of the talk: never its author, nor who is answered. */
export function othersToldOf({ inReplyTo, details }: PostCreated, author: UserId): UserId[] {
  return details?.to ? details.to.filter((user) => user !== author && user !== inReplyTo?.authorId) : [];
}
