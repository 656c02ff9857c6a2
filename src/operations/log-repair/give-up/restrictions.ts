import type { EventType } from '../../../events/event-types.ts';
import { holdsStream } from '../../../network/integration/migration/holds/events.ts';
import { hasCustomAudience, restrictedToSql } from '../../../network/model/values/audience.ts';

/**
 * Recreates lost events from the difference between two sets of tables: `live`, which applied them, and `rebuilt`, which did not.
 * An event that is neither harmless to lose nor listed here suspends its account, so a new feature is safe without an entry.
 */
export interface Restriction {
  readonly type: EventType;
  /** Selects the `owner` of the stream, or else its name as `stream`, and the event's fields. Null fields are omitted. */
  readonly sql: string;
  /** Fields whose null is a value. */
  readonly nullable?: readonly string[];
}

const difference =
  (one: string, other: string) =>
  (type: EventType, table: string, columns: string, where = 'true') => ({
    type,
    sql: `select ${columns} from ${one}.${table} where ${where} except select ${columns} from ${other}.${table} where ${where}`,
  });

/** The lost event added or changed these rows. */
const added = difference('live', 'rebuilt');
const removed = difference('rebuilt', 'live');

const user = 'user_id as owner';

/** `PostDetails.visibility` for a row of `posts`. */
const visibilityOf = (post: string): string => `coalesce(${restrictedToSql(post)}, case when ${post}.unlisted then 'unlisted' end)`;

const audiencesIn = (schema: string): string =>
  ['posts', 'hidden_posts']
    .map((table) => `select id, author_id, channel_id, unlisted, closed, in_open_channel from ${schema}.${table}`)
    .join(' union all ');

/** In the order in which the events are appended. */
export const restrictions: readonly Restriction[] = [
  added('AccountDeleted', 'absences', user, `state <> 'suspended'`),
  added('AccountSuspended', 'absences', user, `state = 'suspended'`),
  added('AccountLimited', 'limitations', user),
  added('AccountLocked', 'locks', user, 'ended is null'),
  added('PrivacyChosen', 'privacy', `${user}, choice, true as "on"`),
  removed('PrivacyChosen', 'privacy', `${user}, choice, false as "on"`),
  removed('RoleTaken', 'moderators', `${user}, user_id as "by"`),

  added('PasswordChanged', 'users', 'id as owner, password_hash as "passwordHash"'),
  {
    type: 'SessionsEnded',
    sql: 'select id as owner from live.users a join rebuilt.users b using (id, password_hash) where a.sessions_from > b.sessions_from',
  },
  removed('RecoveryCodeUsed', 'recovery_codes', user),
  added('RecoveryCodeMade', 'recovery_codes', `${user}, code_hash as "codeHash"`),
  removed('PasskeyRemoved', 'passkeys', `${user}, key_id as "keyId"`),
  removed('IdentityUnlinked', 'identities', user),
  added('IdentityLinked', 'identities', `${user}, identity`),
  added('ExternalIdLinked', 'external_users', `${user}, external_id as "externalId"`, 'external_id is not null'),
  added('EmailAddressRemoved', 'email_addresses', `${user}, revision`, `address = ''`),
  added('EmailAddressSet', 'email_addresses', `${user}, revision, address, language, trusted_since as "trustedSince"`, `address <> ''`),
  added('InvitationEnded', 'ended_invitations', `'invitation-' || id as stream, id as "invitationId"`),
  added(
    'InvitationUsed',
    'invitation_uses',
    `'invitation-' || invitation_id as stream, invitation_id as "invitationId", array[user_id] as "userIds"`,
    'invitation_id in (select id from rebuilt.invitations)',
  ),

  added('UserBlocked', 'blocks', 'blocker as owner, blocked as "blockedId"'),
  added('UserMuted', 'mutes', 'muter as owner, muted as "mutedId"'),
  { ...added('WordMuted', 'muted_words', `${user}, word, until`), nullable: ['until'] },
  added('DomainBlocked', 'domain_blocks', `${user}, domain`),
  removed('FollowerRemoved', 'follows', 'followee as owner, follower as "followerId"'),
  {
    // An invitation that was withdrawn, declined or used must not admit anyone.
    type: 'FollowerRemoved',
    sql: `${removed('FollowerRemoved', 'channel_invitations', 'channel_id as owner, user_id as "followerId"').sql}
      except select followee, follower from live.follows`,
  },
  added('ChannelRulesChanged', 'channels', 'id as owner, access, posting'),
  removed('ChannelManagerRemoved', 'channel_managers', 'channel_id as owner, user_id as "userId"'),
  added('ChannelManagerAdded', 'channel_managers', 'channel_id as owner, user_id as "userId"'),
  added('ChannelOwnerChanged', 'channel_owners', 'channel_id as owner, user_id as "userId"'),
  {
    // Otherwise a channel whose creation was lost would have a manager who is no member.
    type: 'FollowerAccepted',
    sql: `${added('FollowerAccepted', 'follows', 'followee as owner, follower as "followerId"').sql}
      except (select followee, follower from live.follows except select followee, follower from rebuilt.follow_requests)`,
  },
  removed('ChannelLinkEnded', 'channel_links', 'channel_id as owner, code'),
  added(
    'ChannelLinkUsed',
    'channel_link_uses use join rebuilt.channel_links link on link.id = link_id',
    'link.channel_id as owner, code, user_id as "userId", use.creator_id as "creatorId"',
  ),
  removed('GroupRejoinForbidden', 'rejoin_permissions', `${user}, conversation as "conversationId"`),
  {
    type: 'MessageSent',
    sql: `with departed as (
        select * from (select distinct on (conversation, user_id) * from live.group_members order by conversation, user_id, place desc) a
        where not is_member and not exists (select from rebuilt.group_members b
          where (b.conversation, b.user_id) = (a.conversation, a.user_id) and b.place >= a.place and not b.is_member))
      select user_id as owner, overlay(gen_random_uuid()::text placing left(message_id::text, 15) from 1) as "messageId", '' as text,
        conversation as "conversationId", '{"kind": "leave"}'::json as change,
        (select array_remove(people, user_id::text) from live.sent_messages where id = message_id) as "to"
      from departed`,
  },

  {
    ...added(
      'ProfileChanged',
      'users',
      `id as owner, name, bio, avatar::jsonb, header::jsonb, coalesce(profile_fields, '[]')::jsonb as fields, bot, user_data as data`,
    ),
    nullable: ['avatar', 'header', 'data'],
  },
  { ...added('ProfileChanged', 'channels', 'id as owner, name, description as bio, picture::jsonb as avatar'), nullable: ['avatar'] },
  added(
    'PostRemoved',
    'post_removals',
    `author_id as owner, post_id as "postId", authority, channel_id as "channelId", by_id as "by",
      (select reason from live.removal_reasons where removal_reasons.post_id = post_removals.post_id) as reason`,
    '(post_id in (select id from rebuilt.hidden_posts) or post_id in (select id from rebuilt.posts))',
  ),
  {
    // The next entry finds these posts too, but only a post's first deletion is appended.
    type: 'PostDeleted',
    sql: `select author_id as owner, post_id as "postId", true as "byOperator", true as restorable
      from live.post_removals where post_id in (select id from rebuilt.posts)`,
  },
  removed('PostDeleted', 'posts', 'author_id as owner, id as "postId"'),
  // The post itself is lost. Its deletion tells other servers, and lets an erasure reach its edits.
  added('PostDeleted', 'posts', 'author_id as owner, id as "postId"', 'id not in (select id from rebuilt.hidden_posts)'),
  // A post whose restoration is lost stays removed, and can be restored again.
  removed(
    'PostPurged',
    'hidden_post_ids',
    'author_id as owner, id as "postId"',
    'not exists (select from live.posts where id = hidden_post_ids.id)',
  ),
  {
    type: 'PostEdited',
    sql: `select a.author_id as owner, id as "postId", a.edit_count as number, a.text,
        array(select handle from rebuilt.mentions where post_id = id) as "formerHandles",
        (select jsonb_object_agg(key, value) from jsonb_each(jsonb_build_object(
          'contentWarning', a.content_warning, 'sensitive', nullif(a.sensitive, false), 'language', a.language, 'media', a.media::jsonb,
          'data', a.data, 'mentions', a.listed_mentions::jsonb, 'remote', a.remote::jsonb, 'topics', string_to_array(a.topics, ' '),
          'visibility', ${visibilityOf('b')},
          'channel', case when ${hasCustomAudience('b')} then jsonb_strip_nulls(jsonb_build_object('id', b.channel_id, 'open', nullif(b.in_open_channel, false))) end,
          'poll', nullif(a.poll, b.poll)::jsonb)) where value <> 'null') as details
      from live.posts a join rebuilt.posts b using (id) where a.edit_count > coalesce(b.edit_count, 0) or a.poll <> b.poll`,
  },
  {
    type: 'PostNarrowed',
    sql: `select a.author_id as owner, id as "postId", a.channel_id as "channelId", ${visibilityOf('a')} as visibility
      from (${audiencesIn('live')}) a join (${audiencesIn('rebuilt')}) b using (id)
      where (a.unlisted, a.closed, a.in_open_channel) <> (b.unlisted, b.closed, b.in_open_channel)`,
  },
  added('MigrationHoldsChanged', 'migration_holds', `'${holdsStream}' as stream, kind, array[subject] as subjects, true as "isHeld"`),
  {
    type: 'AnswerRuleChanged',
    sql: `select starter as owner, thread_id as "postId", rule
      from (select distinct on (thread_id) * from live.answer_rules order by thread_id, place desc) a
      where exists (select from rebuilt.posts where id = a.thread_id)
        and not exists (select from rebuilt.answer_rules b where (b.thread_id, b.place) = (a.thread_id, a.place))`,
  },
  added(
    'ThreadLocked',
    'thread_locks join rebuilt.entries on post_id = thread_id and not reposted',
    'coalesce(channel_id, owner_id) as owner, thread_id as "threadId", authority, channel_id as "channelId"',
    'locked',
  ),
  {
    type: 'QuotePolicyChanged',
    sql: `select a.author_id as owner, id as "postId", coalesce(a.quote_policy, 'everybody') as policy
      from live.posts a join rebuilt.posts b using (id) where a.quote_policy is distinct from b.quote_policy`,
  },
  added('LinkPreviewRemoved', 'removed_previews', 'author_id as owner, post_id as "postId"'),
  added('AnswerHidden', 'hidden_answers', `${user}, post_id as "postId"`, 'hides'),
  removed('RepostUndone', 'reposts join rebuilt.posts on id = post_id', `${user}, post_id as "postId", author_id as "authorId"`),
  removed('PostUnliked', 'likes join rebuilt.posts on id = post_id', `${user}, post_id as "postId", author_id as "authorId"`),
  removed('MessageDeleted', 'messages', 'sender as owner, id as "messageId"'),
  removed('RecordDeleted', 'records', `${user}, id as "recordId", collection, key`),
  removed('ScheduledPostCanceled', 'scheduled_posts', 'author_id as owner, id as "scheduleId", revision'),
];

/** A recovery has rules for these events, but losing one exposes nobody, or has an effect that an entry above detects. */
export const typesWithoutRisk: readonly EventType[] = [
  'AccountRestored',
  'AccountUnlimited',
  'AccountUnlocked',
  'AnnouncementSaved',
  'AnswerUnhidden',
  'AppealAnswered',
  'AppealMade',
  'BookmarkRemoved',
  'ChannelModerated',
  'DeletionCanceled',
  'DomainMeasureApplied',
  'DomainUnblocked',
  'FilterDeleted',
  'FilterKeywordRemoved',
  'GroupRejoinAllowed',
  'IdentityLinked',
  'ListDeleted',
  'ListMemberRemoved',
  'MeasuresEnded',
  'MessageUnliked',
  'ModerationDecided',
  'MuteTimed',
  'PasskeyAdded',
  'PollOpened',
  'PollRemoved',
  'PostExpired',
  'PostRestored',
  'PostScheduled',
  'PostUnliked',
  'PostUnpinned',
  'PrivateNoteCleared',
  'RemoteActorChanged',
  'RemoteActorSuspended',
  'ReportClosed',
  'ReportMade',
  'ReportPurged',
  'RoleGiven',
  'RowMigrated',
  'ScheduledPostPublished',
  'SessionEnded',
  'TagUnfollowed',
  'ThreadUnlocked',
  'UserUnblocked',
  'UserUnfollowed',
  'UserUnmuted',
  'WordUnmuted',
];
