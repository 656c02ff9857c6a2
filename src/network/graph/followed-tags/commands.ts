import { hash } from 'node:crypto';
import { accept, defineCommand, reject, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { limits } from '../../../config/limits.ts';
import { toTagKey } from './events.ts';

interface TagsState {
  /** Keyed by `digestTag`. */
  followedTags: Record<string, true> | null;
}

const rejections = ['too-many-followed-tags'] as const;

/** Hashtags are hashed, so that actor state and snapshots contain no user text. */
const digestTag = (tag: string): string => hash('sha256', toTagKey(tag), 'base64url').slice(0, 16);

// The commands have no `conflictKey`, because all followed hashtags share one limit.

const followTag = defineCommand('FollowTag', {
  format: 6,
  fields: { tag: field.nonEmptyText },
  fingerprint: ['tag'],
  decide({ tag }, state: TagsState) {
    if (state.followedTags?.[digestTag(tag)]) return accept();
    if (Object.keys(state.followedTags ?? {}).length >= limits.followedTagsMax) return reject('too-many-followed-tags');
    return accept({ type: 'TagFollowed', tag });
  },
});

const unfollowTag = defineCommand('UnfollowTag', {
  format: 6,
  fields: { tag: field.nonEmptyText },
  fingerprint: ['tag'],
  decide: ({ tag }, state: TagsState) => (state.followedTags?.[digestTag(tag)] ? accept({ type: 'TagUnfollowed', tag }) : accept()),
});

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
