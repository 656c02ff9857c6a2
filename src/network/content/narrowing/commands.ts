import { accept, defineCommand, type EventHandlers } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { operatorOnly } from '../../model/values/operator-flag.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { PostsState } from '../posts/commands.ts';
import { isPublic, withPrivateAudience, type PostDetails } from '../posts/details.ts';
import { onFinalDeletion } from '../posts/final-deletion.ts';
import { narrowingFields } from './events.ts';

export interface NarrowingState {
  narrowedToUnlisted: IdSet | undefined;
  /** The posts that have become followers-only, or whose channel has become private. */
  narrowedToPrivate: IdSet | undefined;
}

/** The sender has checked that the post's audience is wider. It also applies to a removed post, which may return. */
const narrowPost = defineCommand('NarrowPost', {
  rateLimit: 'unlimited',
  format: 11,
  fields: { ...narrowingFields, byOperator: operatorOnly },
  isValid: ({ visibility, channelId }) => (visibility === 'channel') === (channelId !== undefined),
  fingerprint: ['postId', 'visibility'],
  conflictKey: ({ postId }) => postId,
  decide({ byOperator: _byOperator, ...narrowing }, state: NarrowingState & PostsState) {
    const { postId, visibility } = narrowing;
    const exists = state.posts?.has(postId) || state.removedPosts?.has(postId);
    const isDone = state.narrowedToPrivate?.has(postId) || (visibility === 'unlisted' && state.narrowedToUnlisted?.has(postId));
    return exists && !isDone ? accept({ ...narrowing, type: 'PostNarrowed' }) : accept();
  },
});

/** An edit repeats its post's audience, which can have narrowed since the gateway read it. */
export function withCurrentAudience<Details extends PostDetails>(details: Details, postId: PostId, state: NarrowingState): Details {
  if (state.narrowedToPrivate?.has(postId)) return withPrivateAudience(details);
  return state.narrowedToUnlisted?.has(postId) && isPublic(details) ? { ...details, visibility: 'unlisted' } : details;
}

const handlers: EventHandlers<NarrowingState> = {
  PostNarrowed: (state, { postId, visibility }) =>
    (state[visibility === 'unlisted' ? 'narrowedToUnlisted' : 'narrowedToPrivate'] ??= new IdSet()).add(postId),
  ...onFinalDeletion<NarrowingState>((state, postId) => {
    state.narrowedToUnlisted?.delete(postId);
    state.narrowedToPrivate?.delete(postId);
  }),
};

export const narrowingCommands = {
  initial: { narrowedToUnlisted: undefined, narrowedToPrivate: undefined } as NarrowingState,
  rejections: [],
  commands: [narrowPost],
  handlers,
} as const;
