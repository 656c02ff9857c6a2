import { hash } from 'node:crypto';
import { accept, parseString, reject, storableText, type EventHandlers, type CommandDefinition } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import { toTagKey, type WithTag } from './events.ts';

interface TagsState {
  /** Keyed by `digestTag`. */
  followedTags: Record<string, true> | null;
}

const rejections = ['too-many-followed-tags'] as const;
type TagCommandDefinition<Type extends string> = CommandDefinition<WithTag<Type>, TagsState, (typeof rejections)[number]>;

/** Hashtags are hashed, so that actor state and snapshots contain no user text. */
const digestTag = (tag: string): string => hash('sha256', toTagKey(tag), 'base64url').slice(0, 16);

function defineTagCommand<const Type extends string>(type: Type, decide: TagCommandDefinition<Type>['decide']): TagCommandDefinition<Type> {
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

const followTag = defineTagCommand('FollowTag', ({ tag }, state) => {
  if (state.followedTags?.[digestTag(tag)]) return accept();
  if (Object.keys(state.followedTags ?? {}).length >= limits.followedTagsMax) return reject('too-many-followed-tags');
  return accept({ type: 'TagFollowed', tag });
});

const unfollowTag = defineTagCommand('UnfollowTag', ({ tag }, state) =>
  state.followedTags?.[digestTag(tag)] ? accept({ type: 'TagUnfollowed', tag }) : accept(),
);

const handlers: EventHandlers<TagsState> = {
  TagFollowed: (state, { tag }) => ((state.followedTags ??= {})[digestTag(tag)] = true),
  TagUnfollowed: (state, { tag }) => delete state.followedTags?.[digestTag(tag)],
};

export const followedTagCommands = {
  initial: { followedTags: null } as TagsState,
  rejections,
  commands: [followTag, unfollowTag],
  handlers,
} as const;
