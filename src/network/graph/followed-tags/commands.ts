import { hash } from 'node:crypto';
import { accept, parseString, reject, storableText } from '../../../actors/decider.ts';
import type { EventHandlers, CommandDefinition } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import { keyOfTag } from './events.ts';
import type { WithTag } from './events.ts';

interface TagsState {
  /** Keyed by `hashOf`. */
  followedTags: Record<string, true> | null;
}

const rejections = ['too-many-followed-tags'] as const;
type Entry<Type extends string> = CommandDefinition<WithTag<Type>, TagsState, (typeof rejections)[number]>;

/** Hashtags are hashed, so that actor state and snapshots contain no user text. */
const hashOf = (tag: string): string => hash('sha256', keyOfTag(tag), 'base64url').slice(0, 16);

function entry<const Type extends string>(type: Type, decide: Entry<Type>['decide']): Entry<Type> {
  return {
    type,
    format: 6,
    parse(body) {
      const tag = parseString(body['tag'], storableText);
      return tag ? { type, tag } : undefined;
    },
    fingerprintFields: ({ tag }) => [tag],
    // These commands conflict even for different hashtags, because they share the limit on followed hashtags.
    conflictKey: () => undefined,
    decide,
  };
}

const followTag = entry('FollowTag', ({ tag }, state) => {
  if (state.followedTags?.[hashOf(tag)]) return accept();
  if (Object.keys(state.followedTags ?? {}).length >= limits.followedTagsMax) return reject('too-many-followed-tags');
  return accept({ type: 'TagFollowed', tag });
});

const unfollowTag = entry('UnfollowTag', ({ tag }, state) =>
  state.followedTags?.[hashOf(tag)] ? accept({ type: 'TagUnfollowed', tag }) : accept(),
);

const handlers: EventHandlers<TagsState> = {
  TagFollowed: (state, { tag }) => ((state.followedTags ??= {})[hashOf(tag)] = true),
  TagUnfollowed: (state, { tag }) => delete state.followedTags?.[hashOf(tag)],
};

export const followedTagCommands = {
  initial: { followedTags: null } as TagsState,
  rejections,
  commands: [followTag, unfollowTag],
  handlers,
} as const;
