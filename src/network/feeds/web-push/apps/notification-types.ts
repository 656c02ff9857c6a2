import { isCommonKind, type NotificationKind } from '../../notifications/notification.ts';
import assert from 'node:assert/strict';

/** The Mastodon type for each kind of notification. */
export const mastodonTypeByKind = {
  FOLLOW: 'follow',
  FOLLOW_REQUEST: 'follow_request',
  MENTION: 'mention',
  REPLY: 'mention',
  CONVERSATION: 'mention',
  REPOST: 'reblog',
  LIKE: 'favourite',
  QUOTE: 'quote',
  EDIT: 'update',
  POLL: 'poll',
  POST: 'status',
} as const;

/** Mastodon has no types for records and channels, so its API never asks for those notifications. */
export function mastodonTypeOf(kind: NotificationKind) {
  assert(isCommonKind(kind), `a notification of the kind ${kind} has reached the Mastodon API`);
  return mastodonTypeByKind[kind];
}
