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
