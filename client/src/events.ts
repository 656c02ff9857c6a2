// Generated from each feature's public-events.ts by `npm run generate`. Do not edit.

/**
 * The type of an event. Any release may add types. The pattern that begins with `%` stands for those, so that a `switch` needs a default
 * case. Plain `string` would keep `type` from narrowing `data`.
 */
export type FeedEventType = keyof EventData | `%${string}`;

/** An event of the feed. Check `type` to narrow `data`, and ignore the types that you do not know. */
export type FeedEvent<Type extends FeedEventType = FeedEventType> = {
  [Each in Type]: {
    readonly type: Each;
    readonly data: Each extends keyof EventData ? EventData[Each] : Readonly<Record<string, unknown>>;
    /** Identifies the event, and is a cursor for `after`. A later event has a greater id when you compare them as strings. */
    readonly id: string;
    /** When the event was recorded, in ISO 8601 format. Clocks can be corrected, so order events by `id`. */
    readonly time: string;
    /** Pass it as `atLeast` to a query that must reflect the event. */
    readonly position: string;
    /** The user who acted, or whom a moderator acted on. */
    readonly userId: string;
    /** That user's id in your product, or null if they had none at the time. */
    readonly externalId: string | null;
    /** True if deleted or replaced content has been erased from the event. An empty value may then not be the original one. */
    readonly redacted?: boolean;
  };
}[Type];

/** The response of `GET /events`, and the body of a webhook. */
export interface FeedPage<Type extends FeedEventType = FeedEventType> {
  readonly events: readonly FeedEvent<Type>[];
  /** The `after` of the next request. It advances even if no event matched. */
  readonly next: string;
  /** False if the page reached the end of the log. */
  readonly hasMore: boolean;
}

interface EventData {
  /** The user blocked someone. This also deletes the follows and follow requests between the two, in both directions. It has no effect if the other user is deleted. */
  'block.created': {
    /** The user who is blocked. */
    readonly blockedId: string;
  };
  /** The user unblocked someone. Earlier follows are not restored. */
  'block.deleted': {
    /** The user who was blocked. */
    readonly blockedId: string;
  };
  /** A channel was created, and `channel.updated` follows with its name. In every `channel` event but `channel.joined`, `userId` and `externalId` are those of the channel. */
  'channel.created': {
    /** As in `Channel.access`. A channel that is not `OPEN` is private. */
    readonly access: 'OPEN' | 'APPROVAL' | 'INVITATION';
    /** Who can start a thread. */
    readonly posting: 'MEMBERS' | 'MANAGERS';
  };
  /** A channel was deleted permanently, with its memberships. Only their authors can still see its posts. */
  'channel.deleted': Record<string, never>;
  /** The user joined a channel. In a private channel, this is only a request until `channel.member_accepted`. It has no effect during a ban. */
  'channel.joined': {
    /** The channel. */
    readonly channelId: string;
  };
  /** A user became a manager. */
  'channel.manager_added': {
    /** The user. */
    readonly memberId: string;
  };
  /** A user is no longer a manager. */
  'channel.manager_removed': {
    /** The user. */
    readonly memberId: string;
  };
  /** A request to join was accepted, if there was one. This ends an invitation. */
  'channel.member_accepted': {
    /** The user. */
    readonly memberId: string;
  };
  /** A user was banned. It follows `channel.member_removed`. */
  'channel.member_banned': {
    /** The user. */
    readonly memberId: string;
  };
  /** A user was invited. */
  'channel.member_invited': {
    /** The user. */
    readonly memberId: string;
  };
  /** A user left or was removed. This also ends a request to join, and an invitation. */
  'channel.member_removed': {
    /** The user. */
    readonly memberId: string;
  };
  /** A ban was lifted. The user does not become a member again. */
  'channel.member_unbanned': {
    /** The user. */
    readonly memberId: string;
  };
  /** The suspension of a channel ended. */
  'channel.restored': Record<string, never>;
  /** The rules for joining or posting changed. */
  'channel.rules_changed': {
    /** As in `Channel.access`. A channel that is not `OPEN` is private. */
    readonly access: 'OPEN' | 'APPROVAL' | 'INVITATION';
    /** Who can start a thread. */
    readonly posting: 'MEMBERS' | 'MANAGERS';
  };
  /** Staff suspended a channel. Hide it and its posts, but keep them for `channel.restored`. */
  'channel.suspended': Record<string, never>;
  /** The name, description or picture of a channel changed. A field that is absent is unchanged. */
  'channel.updated': {
    /** The name. */
    readonly name?: string;
    /** The description. */
    readonly description?: string;
    /** The id of the picture, or null if it was removed. */
    readonly pictureId?: string | null;
  };
  /** The user followed someone. If the followee's account is private at this point (`user.privacy_changed`), the follow is only a request until `follower.accepted`, or until the account becomes public. It has no effect if either user blocks the other, or if the followee is deleted. */
  'follow.created': {
    /** The user who is followed. */
    readonly followeeId: string;
    /** When it happened in your product. Present only if you migrated it. */
    readonly originalTime?: string;
  };
  /** The user unfollowed someone, or withdrew a follow request. The follow may already have ended for another reason. */
  'follow.deleted': {
    /** The user who was followed. */
    readonly followeeId: string;
  };
  /** The user accepted a follow request. It has no effect unless the request is pending. */
  'follower.accepted': {
    /** The user who sent the request. */
    readonly followerId: string;
  };
  /** The user removed a follower or declined a follow request, if there was one. */
  'follower.removed': {
    /** The user who followed, or sent the request. */
    readonly followerId: string;
  };
  /** The user liked a post, or changed the emoji of their like. A user has at most one like per post. It has no effect if the post is deleted. */
  'like.created': {
    /** The id of the post. */
    readonly postId: string;
    /** The author of the post. */
    readonly authorId: string;
    /** When it happened in your product. Present only if you migrated it. */
    readonly originalTime?: string;
    /** The channel that the post is in, if any. It is also absent from migrated events, and from those written before the upgrade to 0.6.0. */
    readonly channelId?: string;
    /** The emoji that the user chose. Without it, a new like is ❤️, and an existing one keeps its emoji. */
    readonly emoji?: string;
  };
  /** The user removed their like, if there was one. */
  'like.deleted': {
    /** The id of the post. */
    readonly postId: string;
    /** The author of the post. */
    readonly authorId: string;
  };
  /** The user wrote a post or a reply, or one was imported. Check `visibility` before you show it to anyone. */
  'post.created': {
    /** The id of the post. */
    readonly postId: string;
    /** The text, which can be empty. */
    readonly text: string;
    /** The post's structured data. */
    readonly data: Record<string, unknown> | null;
    /** Who can read the post. Only `post.narrowed` changes it. Treat an unknown value as private. */
    readonly visibility: 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS' | 'CHANNEL';
    /** The channel of a post whose visibility is `CHANNEL`. */
    readonly channelId?: string;
    /** The topics. Absent if there are none. */
    readonly topics?: string[];
    /** The content warning. */
    readonly contentWarning: string | null;
    /** Whether the images are marked as sensitive. */
    readonly sensitive: boolean;
    /** A BCP 47 language tag. */
    readonly language: string | null;
    /** The ids of the images, videos and audio files. Query `Post.media` for their URLs. */
    readonly mediaIds: string[];
    /** The ActivityPub id of a post from another server. Absent for a local post. */
    readonly remoteUri?: string;
    /** The post that it replies to. */
    readonly inReplyToId: string | null;
    /** The post that it quotes. */
    readonly quotedPostId: string | null;
    /** When it was written. For an imported or remote post, this can be long before the event's `time`. */
    readonly createdAt: string;
    /** Null unless the post was edited before it was imported or received. */
    readonly editedAt: string | null;
    /** The id that you gave the post in a migration or in `createPost`. Absent if it has none, or was erased. */
    readonly externalId?: string;
    /** True if you migrated the post as removed. Show it to nobody: `post.deleted` follows at once. */
    readonly removed?: boolean;
  };
  /** One of the user's posts was deleted or removed. This also deletes its likes and reposts. The replies, quotes and records that refer to it remain. */
  'post.deleted': {
    /** The id of the post. */
    readonly postId: string;
    /** Whether a moderator, an operator or a manager of its channel deleted it, rather than the user. */
    readonly byModerator: boolean;
    /** True if the post was removed, so that `post.restored` can follow. Otherwise the deletion is permanent. */
    readonly restorable?: boolean;
  };
  /** The user edited a post. Every field has its new value, whether or not it changed. */
  'post.edited': {
    /** The id of the post. */
    readonly postId: string;
    /** The text, which can be empty. */
    readonly text: string;
    /** The post's structured data. */
    readonly data: Record<string, unknown> | null;
    /** Who can read the post. Only `post.narrowed` changes it. Treat an unknown value as private. */
    readonly visibility: 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS' | 'CHANNEL';
    /** The channel of a post whose visibility is `CHANNEL`. */
    readonly channelId?: string;
    /** The topics. Absent if there are none. */
    readonly topics?: string[];
    /** The content warning. */
    readonly contentWarning: string | null;
    /** Whether the images are marked as sensitive. */
    readonly sensitive: boolean;
    /** A BCP 47 language tag. */
    readonly language: string | null;
    /** The ids of the images, videos and audio files. Query `Post.media` for their URLs. */
    readonly mediaIds: string[];
    /** The ActivityPub id of a post from another server. Absent for a local post. */
    readonly remoteUri?: string;
    /** When it was edited. For an imported or remote edit, this is before the event's `time`. */
    readonly editedAt: string;
    /** True if a migration made the change, which marks the post as edited only if its row has `editedAt`. Otherwise absent. */
    readonly migrated?: boolean;
  };
  /** A migration gave one of the user's posts fewer readers. With `CHANNEL`, its channel has become private. With `FOLLOWERS`, this also deletes its reposts. */
  'post.narrowed': {
    /** The id of the post. */
    readonly postId: string;
    /** Who can read the post. Only `post.narrowed` changes it. Treat an unknown value as private. */
    readonly visibility: 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS' | 'CHANNEL';
    /** The channel of a post whose visibility is `CHANNEL`. */
    readonly channelId?: string;
  };
  /** A post whose `post.deleted` had `restorable` is now deleted permanently. If you only hid your copy, delete it. */
  'post.purged': {
    /** The id of the post. */
    readonly postId: string;
  };
  /** One of the user's posts is back after a `post.deleted` with `restorable`, and so are its likes and reposts. If you deleted your copy, query the post again. */
  'post.restored': {
    /** The id of the post. */
    readonly postId: string;
    /** The channel of the post, if it is in one. */
    readonly channelId?: string;
  };
  /** The user removed their post from a post that quotes it. The quoting post remains, without the quote. */
  'quote.revoked': {
    /** The quoting post. */
    readonly postId: string;
  };
  /** An extension created a record for the user. */
  'record.created': {
    /** The id of the record. A key that is deleted and used again gets a new id. */
    readonly recordId: string;
    /** The collection. */
    readonly collection: string;
    /** The key, which is unique among the user's records in the collection. */
    readonly key: string;
    /** The post that it refers to, which may be deleted or followers-only. */
    readonly postId: string | null;
    /** The channel that the post is in, if any. It is also absent from migrated events, and from those written before the upgrade to 0.6.0. */
    readonly channelId?: string;
    /** The record's structured data. */
    readonly data: Record<string, unknown> | null;
    /** The user in `notify`, if there is one. A block or a mute may hide the notification. */
    readonly notifiedId?: string;
    /** When it happened in your product. Present only if you migrated it. */
    readonly originalTime?: string;
  };
  /** One of the user's records was deleted. Find it by `recordId`, because erasure empties the key. */
  'record.deleted': {
    /** The id of the record. A key that is deleted and used again gets a new id. */
    readonly recordId: string;
    /** The collection. */
    readonly collection: string;
    /** The key, which is unique among the user's records in the collection. */
    readonly key: string;
  };
  /** An operator closed a report that the user had made, without a decision. */
  'report.closed': {
    /** The id of the report. */
    readonly reportId: string;
  };
  /** The user reported a post or an account. A report of a direct message appears as a report of its sender. The reason is omitted, because it can quote direct messages. */
  'report.created': {
    /** The id of the report. */
    readonly reportId: string;
    /** The reported user, or the author of the reported post. */
    readonly reportedUserId: string;
    /** The reported post. */
    readonly postId: string | null;
  };
  /** A moderator decided reports about the user. Effects such as `post.deleted` and `user.suspended` follow as separate events. */
  'report.resolved': {
    /** The reports that the decision closes. */
    readonly reportIds: string[];
    /** Whether the moderator took action. */
    readonly outcome: 'ACTED' | 'DISMISSED';
  };
  /** The user reposted a post. It has no effect if they have already reposted it, or if the post is deleted or followers-only. */
  'repost.created': {
    /** The id of the post. */
    readonly postId: string;
    /** The author of the post. */
    readonly authorId: string;
    /** When it happened in your product. Present only if you migrated it. */
    readonly originalTime?: string;
  };
  /** The user removed their repost, if there was one. */
  'repost.deleted': {
    /** The id of the post. */
    readonly postId: string;
    /** The author of the post. */
    readonly authorId: string;
  };
  /** A thread was locked against replies. This repeats if a higher authority takes the lock over. `userId` and `externalId` are those of its channel, or of the author of one of its posts. */
  'thread.locked': {
    /** The id of the first post, which may have been deleted. */
    readonly threadId: string;
    /** In whose name it was done. In rising rank: `MANAGER`, `SERVER` or `STAFF`. */
    readonly authority: string;
    /** The channel of the thread. */
    readonly channelId: string | null;
  };
  /** A thread was unlocked, unless a higher `authority` has locked it too. `userId` and `externalId` are those of its channel, or of the author of one of its posts. */
  'thread.unlocked': {
    /** The id of the first post, which may have been deleted. */
    readonly threadId: string;
    /** In whose name it was done. In rising rank: `MANAGER`, `SERVER` or `STAFF`. */
    readonly authority: string;
    /** The channel of the thread. */
    readonly channelId: string | null;
  };
  /** The account was created. It is public, and has an empty bio and no images. */
  'user.created': {
    /** The first handle. Empty if it has been forgotten since. */
    readonly handle: string;
    /** The display name. */
    readonly name: string;
  };
  /** The account was deleted permanently. This also deletes the user's posts (as `post.deleted` does), likes, reposts and records, and all follows, follow requests and blocks from or to the user. Reports remain. */
  'user.deleted': {
    /** Whether an operator deleted it, rather than the user. */
    readonly byModerator: boolean;
  };
  /** This site learned of an account on another server. It takes the place of `user.created`, and all later events apply as to a local user. */
  'user.discovered': {
    /** The handle, `name@host`, which never changes. */
    readonly handle: string;
    /** The display name. */
    readonly name: string;
  };
  /** One of the user's former handles must no longer be connected with them. The event does not say which, so delete all former handles and display names that you have stored for this user. Earlier events no longer contain it. */
  'user.handle_forgotten': Record<string, never>;
  /** The user is no longer limited. */
  'user.limit_removed': Record<string, never>;
  /** A moderator limited the user. Only their followers can now read their posts. */
  'user.limited': Record<string, never>;
  /** `linkUser` gave an existing account an external id. It is the `externalId` of this event and of the user's later events. */
  'user.linked': Record<string, never>;
  /** The account became private or public. Its followers remain. Becoming public also accepts all pending requests to follow it. */
  'user.privacy_changed': {
    /** True if the account is private, as in `User.locked`. New follows are then requests. Always true for a remote user, whose server has to accept each follow. */
    readonly locked: boolean;
  };
  /** The user's handle changed. Another user may have had it before, so identify users by `userId`. */
  'user.renamed': {
    /** The new handle. Empty if it has been forgotten since. */
    readonly handle: string;
    /** The handle until now. Empty if it has been forgotten. */
    readonly formerHandle: string;
  };
  /** The suspension ended. Everything that it hid is visible again. */
  'user.restored': Record<string, never>;
  /** A moderator suspended the user. Hide the user and their posts, follows, likes, reposts and records, but keep them for `user.restored`. */
  'user.suspended': Record<string, never>;
  /** The user's profile changed. Absent fields are unchanged. */
  'user.updated': {
    /** The display name. */
    readonly name?: string;
    /** The bio. */
    readonly bio?: string;
    /** All profile fields. */
    readonly fields?: { name: string; value: string }[];
    /** Whether the account is marked as automated. */
    readonly bot?: boolean;
    /** Your product's data, or null if it was removed. */
    readonly data?: Record<string, unknown> | null;
    /** The id of the avatar, or null if it was removed. */
    readonly avatarId?: string | null;
    /** The id of the header image, or null if it was removed. */
    readonly headerId?: string | null;
  };
}
