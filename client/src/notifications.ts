type Data = Record<string, unknown>;

/** An item of the notification feed. */
export interface FeedNotification {
  /** Identifies the item, and is a cursor for `after`. */
  readonly id: string;
  /** Any release may add kinds, so ignore those that you do not know. */
  readonly kind:
    | 'FOLLOW'
    | 'FOLLOW_REQUEST'
    | 'FOLLOW_ACCEPTED'
    | 'MENTION'
    | 'REPLY'
    | 'CONVERSATION'
    | 'REPOST'
    | 'LIKE'
    | 'QUOTE'
    | 'EDIT'
    | 'POLL'
    | 'POST'
    | 'RECORD'
    | 'MESSAGE'
    | 'THREAD'
    | 'CHANNEL_INVITATION'
    | 'CHANNEL_INVITATION_ACCEPTED'
    | 'CHANNEL_INVITATION_DECLINED'
    | 'CHANNEL_REQUEST'
    | 'CHANNEL_REQUEST_APPROVED'
    | 'CHANNEL_REQUEST_DECLINED'
    | 'CHANNEL_POST_REMOVED'
    | 'CHANNEL_MANAGER_APPOINTED'
    | 'POST_REMOVED'
    | 'POST_RESTORED'
    | 'OWNERSHIP_TRANSFERRED'
    | 'JOINED_BY_LINK'
    | (string & {});
  /** When it happened, in ISO 8601 format. */
  readonly time: string;
  /** Pass it as `atLeast` to a query that must reflect the notification. */
  readonly position: string;
  /** The user who is notified. */
  readonly userId: string;
  /** That user's id in your product, or null if they have none. */
  readonly externalId: string | null;
  /** The user who caused the notification. For a decision of a channel's managers or of a server key, it is the notified user. */
  readonly actor: { readonly id: string; readonly externalId: string | null; readonly name: string; readonly data: Data | null };
  /** The `Notification.id` for `markNotificationRead`. Null for a direct message. */
  readonly notificationId: string | null;
  readonly postId: string | null;
  /** Set for a direct message, whose text is never included. */
  readonly conversationId: string | null;
  /** Set for the kind `RECORD`. */
  readonly record: { readonly collection: string; readonly key: string; readonly data: Data | null } | null;
  /** Present for the kind `LIKE`. */
  readonly emoji?: string;
  /** Present for the kinds that begin with `CHANNEL_`, `OWNERSHIP_TRANSFERRED` and `JOINED_BY_LINK`. `reason` says why a post was removed. */
  readonly channel?: { readonly id: string; readonly externalId: string | null; readonly name: string; readonly reason: string | null };
  /** Present for the kinds `POST_REMOVED` and `CHANNEL_POST_REMOVED`. */
  readonly removal?: { readonly postId: string; readonly reason: string | null };
}
