import { limits } from '../../../config/limits.ts';
import { accept, parseString, reject, type EventHandlers, type CommandDefinition } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import type { PostsState } from '../posts/commands.ts';
import { parsePostId, type PostId } from '../../model/post-id.ts';

interface PinsState {
  pins: IdSet | undefined;
}

// The gateway has already checked that the post exists and is visible to the user.
type Pin<Type> = { readonly type: Type; readonly postId: PostId };

const rejections = ['cannot-pin-others', 'too-many-pins', 'post-not-found'] as const;
type PinCommandDefinition<Type extends string> = CommandDefinition<Pin<Type>, PinsState & PostsState, (typeof rejections)[number]>;

function definePinCommand<const Type extends string>(type: Type, decide: PinCommandDefinition<Type>['decide']): PinCommandDefinition<Type> {
  return {
    type,
    format: 6,
    parse(body) {
      const postId = parseString(body['postId'], parsePostId);
      return postId && { type, postId };
    },
    fingerprintFields: ({ postId }) => [postId],
    // These commands conflict even for different posts, because they share the limit on pins.
    conflictKey: () => undefined,
    decide,
  };
}

const pinPost = definePinCommand('PinPost', ({ postId }, state) => {
  if (state.deletedPosts?.has(postId)) return reject('post-not-found');
  if (!state.posts?.has(postId)) return reject('cannot-pin-others');
  if (state.pins?.has(postId)) return accept();
  return (state.pins?.size ?? 0) < limits.pinsMax ? accept({ type: 'PostPinned', postId }) : reject('too-many-pins');
});

const unpinPost = definePinCommand('UnpinPost', ({ postId }, state) =>
  state.pins?.has(postId) ? accept({ type: 'PostUnpinned', postId }) : accept(),
);

const handlers: EventHandlers<PinsState> = {
  PostPinned: (state, { postId }) => (state.pins ??= new IdSet()).add(postId),
  PostUnpinned: (state, { postId }) => state.pins?.delete(postId),
  PostDeleted: (state, { postId }) => state.pins?.delete(postId),
};

export const pinCommands = { initial: { pins: undefined } as PinsState, rejections, commands: [pinPost, unpinPost], handlers } as const;
