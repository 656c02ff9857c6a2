import { limits } from '../../../config/limits.ts';
import { accept, defineCommand, reject, type EventHandlers } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { field } from '../../../events/fields.ts';
import type { PostsState } from '../posts/commands.ts';
import { parsePostId } from '../../model/values/post-id.ts';

export interface PinsState {
  pins: IdSet | undefined;
}

const rejections = ['cannot-pin-others', 'too-many-pins', 'post-not-found'] as const;

// The gateway has already checked that the post exists and is visible to the user. The commands have no `conflictKey`, because all pins
// share one limit.

const pinPost = defineCommand('PinPost', {
  format: 6,
  fields: { postId: field.id(parsePostId) },
  fingerprint: ['postId'],
  decide({ postId }, state: PinsState & PostsState) {
    if (state.deletedPosts?.has(postId)) return reject('post-not-found');
    if (!state.posts?.has(postId)) return reject('cannot-pin-others');
    if (state.pins?.has(postId)) return accept();
    return (state.pins?.size ?? 0) < limits.pinsMax ? accept({ type: 'PostPinned', postId }) : reject('too-many-pins');
  },
});

const unpinPost = defineCommand('UnpinPost', {
  format: 6,
  fields: { postId: field.id(parsePostId) },
  fingerprint: ['postId'],
  decide: ({ postId }, state: PinsState) => (state.pins?.has(postId) ? accept({ type: 'PostUnpinned', postId }) : accept()),
});

const handlers: EventHandlers<PinsState> = {
  PostPinned: (state, { postId }) => (state.pins ??= new IdSet()).add(postId),
  PostUnpinned: (state, { postId }) => state.pins?.delete(postId),
  PostDeleted: (state, { postId }) => state.pins?.delete(postId),
};

export const pinCommands = { initial: { pins: undefined } as PinsState, rejections, commands: [pinPost, unpinPost], handlers } as const;
