import { defineEvent, isId, isText } from '../../events/event-types.ts';
import { isOperatorField, operatorField } from '../operated.ts';
import type { Operated } from '../operated.ts';
import type { PostId } from './ids.ts';
import type { UserId } from '../../events/ids.ts';

export type PostCreated = {
  readonly type: 'PostCreated';
  readonly postId: PostId;
  readonly text: string;
  readonly inReplyTo?: { readonly postId: PostId; readonly authorId: UserId };
  /** Absent for a plain post. */
  readonly details?: PostDetails;
};

/** What an author may add to a post. Each is there only if it says something. */
export interface PostDetails {
  readonly contentWarning?: string;
  readonly sensitive?: true;
  /** BCP 47. */
  readonly language?: string;
  readonly visibility?: 'unlisted';
}
const detailTypes: { readonly [Name in keyof PostDetails]-?: string } = {
  contentWarning: 'string',
  sensitive: 'boolean',
  language: 'string',
  visibility: 'string',
};
export type PostDeleted = { readonly type: 'PostDeleted'; readonly postId: PostId } & Operated;

export const postEvents = {
  PostCreated: defineEvent<PostCreated, [PostId, string, PostId?, UserId?] | [PostId, string, PostId | null, UserId | null, PostDetails]>({
    version: 2,
    generation: 2,
    personal: ['text', 'details'],
    oldest: ({ details }) => (details === undefined ? { version: 1, generation: 1 } : { version: 2, generation: 2 }),
    toFields({ postId, text, inReplyTo, details }) {
      if (details !== undefined) return [postId, text, inReplyTo?.postId ?? null, inReplyTo?.authorId ?? null, details];
      return inReplyTo ? [postId, text, inReplyTo.postId, inReplyTo.authorId] : [postId, text];
    },
    fits([postId, text, ...rest]) {
      if (!isId(postId) || !isText(text)) return false;
      if (rest.length === 0) return true;
      const [parentId, parentAuthorId, details] = rest;
      if (rest.length === 2) return isId(parentId) && isId(parentAuthorId);
      return rest.length === 3 && isId(parentId) === isId(parentAuthorId) && areDetails(details);
    },
    fromFields([postId, text, parentId, parentAuthorId, details]) {
      const post: PostCreated = { type: 'PostCreated', postId, text };
      const reply = parentId && parentAuthorId ? { ...post, inReplyTo: { postId: parentId, authorId: parentAuthorId } } : post;
      return details === undefined ? reply : { ...reply, details };
    },
    // Version 1 had no details, and says the rest in the same way.
    upcasters: { 1: (fields) => fields },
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

/** Unknown ones are refused: a node that passed over one would show what was meant to be hidden. */
function areDetails(details: unknown): boolean {
  return (
    typeof details === 'object' &&
    details !== null &&
    Object.entries(details).every(([name, value]) => typeof value === detailTypes[name as keyof PostDetails])
  );
}
