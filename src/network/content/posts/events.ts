import { defineEvent, isId, isText } from '../../../events/event-types.ts';
import { isOperatorField, operatorField } from '../../model/operated.ts';
import type { Operated } from '../../model/operated.ts';
import type { UserId } from '../../../events/ids.ts';
import { isRecord } from '../../../platform/json.ts';
import { isPicture } from '../../model/picture.ts';
import type { Picture } from '../../model/picture.ts';
import type { Poll } from '../../model/poll.ts';
import type { EventAbout } from '../../../projections/tables/table.ts';
import { entitiesOf } from '../../../text/entities.ts';
import { timeOfUndatedPosts } from '../../model/post-id.ts';
import type { PostId } from '../../model/post-id.ts';
import type { PostHistory } from '../../model/rows.ts';
import { timeIn } from '../../model/post-id.ts';

export type PostCreated = {
  readonly type: 'PostCreated';
  readonly postId: PostId;
  readonly text: string;
  readonly inReplyTo?: { readonly postId: PostId; readonly authorId: UserId };
  /** Absent for a plain post. */
  readonly details?: PostDetails;
  readonly history?: PostHistory;
};

/** What a new post and an edit both say. */
export type PostContent = Pick<PostCreated, 'postId' | 'text' | 'details' | 'history'>;

/** What an author may add to a post. Each is there only if it says something. */
export interface PostDetails {
  readonly contentWarning?: string;
  readonly sensitive?: true;
  /** BCP 47. */
  readonly language?: string;
  /** Ask `isPublic` or `isOpen`, so that a value which nobody thought of is closed. */
  readonly visibility?: 'unlisted' | 'followers';
  readonly media?: readonly Picture[];
  readonly quote?: { readonly postId: PostId; readonly authorId: UserId };
  readonly poll?: Poll;
  /** Who takes part in the conversation, without being named in the text. */
  readonly to?: readonly UserId[];
  /** Who may answer, if not everybody. */
  readonly answers?: 'followed' | 'mentioned' | 'nobody';
}

/** Does it stand in the public timeline, hashtags, search and trackers? */
export const isPublic = (details: PostDetails | undefined): boolean => details?.visibility === undefined;
/** May everybody read it? Other posts are closed: see `may-see.ts`. */
export const isOpen = (details: PostDetails | undefined): boolean => isPublic(details) || details?.visibility === 'unlisted';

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

export type PostDeleted = { readonly type: 'PostDeleted'; readonly postId: PostId } & Operated;

type PostCreatedFields =
  | [PostId, string, PostId?, UserId?]
  | [PostId, string, PostId | null, UserId | null, PostDetails]
  | [PostId, string, PostId | null, UserId | null, PostDetails | null, PostHistory];

export const postEvents = {
  PostCreated: defineEvent<PostCreated, PostCreatedFields>({
    version: 4,
    generation: 5,
    personal: ['text', 'details'],
    oldest({ details, history }) {
      if (history !== undefined) return { version: 4, generation: 5 };
      if (details === undefined) return { version: 1, generation: 1 };
      const { media, quote, poll, to, answers } = details;
      return isOpen(details) && !(media ?? quote ?? poll ?? to ?? answers) ? { version: 2, generation: 2 } : { version: 3, generation: 4 };
    },
    toFields({ postId, text, inReplyTo, details, history }) {
      if (history !== undefined) return [postId, text, inReplyTo?.postId ?? null, inReplyTo?.authorId ?? null, details ?? null, history];
      if (details !== undefined) return [postId, text, inReplyTo?.postId ?? null, inReplyTo?.authorId ?? null, details];
      return inReplyTo ? [postId, text, inReplyTo.postId, inReplyTo.authorId] : [postId, text];
    },
    fits([postId, text, ...rest]) {
      if (!isId(postId) || !isText(text)) return false;
      if (rest.length === 0) return true;
      const [parentId, parentAuthorId, details, history] = rest;
      if (rest.length === 2) return isId(parentId) && isId(parentAuthorId);
      if (isId(parentId) !== isId(parentAuthorId)) return false;
      if (rest.length === 3) return areDetails(details);
      return rest.length === 4 && (details === null || areDetails(details)) && isPostHistory(history);
    },
    fromFields([postId, text, parentId, parentAuthorId, details, history]) {
      const post: PostCreated = { type: 'PostCreated', postId, text };
      const reply = parentId && parentAuthorId ? { ...post, inReplyTo: { postId: parentId, authorId: parentAuthorId } } : post;
      const detailed = details ? { ...reply, details } : reply;
      return history ? { ...detailed, history } : detailed;
    },
    // Version 1 had no details, version 2 had fewer, and version 3 had no history. The other fields are the same.
    upcasters: { 1: (fields) => fields, 2: (fields) => fields, 3: (fields) => fields },
  }),

  PostDeleted: defineEvent<PostDeleted, [PostId, true?]>({
    version: 2,
    generation: 3,
    personal: [],
    oldest: ({ byOperator }) => (byOperator ? { version: 2, generation: 3 } : { version: 1, generation: 1 }),
    toFields: (event) => [event.postId, ...operatorField(event)],
    fits: ([postId, ...rest]) => isId(postId) && isOperatorField(rest),
    fromFields: ([postId, byOperator]) => ({ type: 'PostDeleted', postId, ...(byOperator && { byOperator }) }),
    // Version 1 could not say that it was an operator.
    upcasters: { 1: (fields) => fields },
  }),
};

const isListOf = (list: unknown, fits: (entry: unknown) => boolean) => Array.isArray(list) && list.length > 0 && list.every(fits);

const detailChecks: { readonly [Name in keyof PostDetails]-?: (value: unknown) => boolean } = {
  contentWarning: isText,
  sensitive: (sensitive) => typeof sensitive === 'boolean',
  language: isText,
  visibility: isText,
  media: (media) => isListOf(media, isPicture),
  quote: (quote) => isRecord(quote) && isId(quote['postId']) && isId(quote['authorId']),
  poll: (poll) => isRecord(poll) && isListOf(poll['options'], isText) && Number.isSafeInteger(poll['endsAt']),
  to: (to) => isListOf(to, isId),
  answers: (answers) => answers === 'followed' || answers === 'mentioned' || answers === 'nobody',
};

/** Unknown ones are refused: a node that passed over one would show what was meant to be hidden. */
export function areDetails(details: unknown): details is PostDetails {
  return (
    isRecord(details) &&
    Object.entries(details).every(([name, value]) => Object.hasOwn(detailChecks, name) && detailChecks[name as keyof PostDetails](value))
  );
}

export function isPostHistory(history: unknown): history is PostHistory {
  if (!isRecord(history)) return false;
  const { editedAt = 0, parentUnavailable = true, ...unknown } = history;
  const isTime = typeof editedAt === 'number' && new Date(editedAt).getTime() === editedAt;
  return isTime && parentUnavailable === true && Object.keys(unknown).length === 0;
}

/** The time that read models keep for a new post: when it was recorded, or for history when it was written. */
export function createdAtOf(postId: PostId, history: PostHistory | undefined, recorded: number): number {
  return history && timeIn(postId) !== timeOfUndatedPosts ? Math.min(timeIn(postId), recorded) : recorded;
}
