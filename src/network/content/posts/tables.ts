import type { UserId } from '../../../events/ids.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { profileImageKinds } from '../../identity/accounts/events.ts';
import { createdAtOf, editedElsewhereAt } from './history.ts';
import { isPublicOrUnlisted, isPublic, mentionedKeys, isSilent } from './details.ts';
import type { PostContent } from './events.ts';
import { isErasedPreview } from '../link-previews/events.ts';
import { siteImageOwner } from '../../instance/about/events.ts';
import type { EventContext } from '../../../projections/tables/table.ts';
import { changedKeys } from '../edits/events.ts';
import { isRemoteImage, uploadsAmong } from '../../model/values/image.ts';
import { tagKeysOf } from '../../../text/tags.ts';
import { publicTagsOf } from './parts.ts';
import {
  isAuthorsHistory,
  isChannelsHistory,
  isInAuthorsChannels,
  isOnAuthorsTimeline,
  isOnChannelsTimeline,
} from '../../visibility/timelines-sql.ts';

/** An SQL condition on a row of `posts`. */
export const hasMedia = `media <> '[]'`;

/** An SQL condition on a row of `posts`: the opposite of `isReply`. */
export const isTopLevel = 'in_reply_to is null and not parent_unavailable';

/** An SQL expression on a row of `posts`: 1 for a reply, plus 2 for media. One index with this column serves all tabs of a profile. */
export const postKind = `((in_reply_to is not null)::int + 2 * ((${hasMedia}) is true)::int)`;

export const postKindsOf = ({ replies, onlyMedia }: Record<'replies' | 'onlyMedia', boolean>): number[] =>
  [0, 1, 2, 3].filter((kind) => (replies || kind % 2 === 0) && (!onlyMedia || kind >= 2));

/** `externalIdOf` for a row of `posts`. */
export const externalIdSql = 'coalesce(posts.migrated_id, posts.external_id)';

function toTagColumns({ text, details }: Pick<PostContent, 'text' | 'details'>) {
  return { tag_keys: tagKeysOf(text, details?.topics).join(' ') || null, topics: details?.topics?.join(' ') ?? null };
}

/** For work on all posts of an author, whoever may read them. The index by author has this order, and so falls into these parts. */
export const authorIndexOrder = 'in_channel, history, place';
export const authorIndexParts = [isAuthorsHistory, isOnAuthorsTimeline, isChannelsHistory, isOnChannelsTimeline] as const;

/** The current version of every post that has not been deleted or removed. */
export const posts = readModelTable({
  name: 'posts',
  columns: {
    id: 'uuid not null',
    author_id: 'uuid not null',
    place: 'bigint not null',
    // Milliseconds since the epoch.
    created_at: 'bigint not null',
    // Remains set after the parent is deleted.
    in_reply_to: 'uuid',
    parent_author_id: 'uuid',
    text: 'text not null',
    content_warning: 'text',
    sensitive: 'boolean not null',
    language: 'text',
    // Also true for every restricted post.
    unlisted: 'boolean not null',
    // The post is restricted: see `PostRow.restrictedTo`. Use `canViewPost` to check access.
    closed: 'boolean not null',
    // See `PostHistory`.
    history: 'boolean not null',
    parent_unavailable: 'boolean not null',
    // The next six columns contain JSON.
    media: 'text',
    poll: 'text',
    data: 'text',
    link_preview: 'text',
    listed_mentions: 'text',
    resolved_names: 'text',
    remote: 'text',
    quoted_id: 'uuid',
    // Null unless the author has restricted quotes.
    quote_policy: 'text',
    edited_at: 'bigint',
    // 0 for an imported post that was edited only before the import.
    edit_count: 'int',
    reply_count: 'count',
    // The replies at every depth, if the post starts a thread.
    thread_reply_count: 'count',
    repost_count: 'count',
    like_count: 'count',
    quote_count: 'count',
    // The keys of its hashtags and topics, separated by spaces. Unlike the table `hashtags`, it covers every audience and imported posts.
    tag_keys: 'text',
    migrated_id: 'text collate "C"',
    // Separated by spaces.
    topics: 'text',
    channel_id: 'uuid',
    // An index can be ordered by this, whereas `channel_id is null` would lose the order of the columns after it.
    in_channel: 'boolean not null',
    in_open_channel: 'boolean not null',
    external_id: 'text collate "C"',
  },
  key: ['id'],
  // Free space lets an updated count stay on its page, so that the update writes to none of the indexes.
  fillfactor: 85,
  uniqueIndexes: { posts_by_place: '(place)' },
  indexes: {
    // These two indexes set history and channels apart. Otherwise a timeline query would have to skip over such posts row by row.
    posts_by_author: `(author_id, ${authorIndexOrder})`,
    regular_posts_by_place: `(place) where ${isOnAuthorsTimeline} and remote is null`,
    remote_posts_by_place: '(place) where remote is not null',
    local_threads_by_place: `(place) where ${isOnAuthorsTimeline} and remote is null and in_reply_to is null`,
    remote_threads_by_place: '(place) where not history and remote is not null and in_reply_to is null',
    history_by_author: `(author_id, created_at, place) where ${isAuthorsHistory}`,
    // Lists a profile without skipping over its replies to other users.
    profile_posts_by_author: `(author_id, place) where ${isOnAuthorsTimeline} and (in_reply_to is null or parent_author_id = author_id)`,
    // Finds one user's replies to a post without reading the other replies.
    replies_by_parent_and_author: '(in_reply_to, author_id, place) where in_reply_to is not null',
    posts_by_channel: `(channel_id, place) where ${isOnChannelsTimeline}`,
    threads_by_channel: `(channel_id, place) where ${isOnChannelsTimeline} and in_reply_to is null`,
    channel_posts_by_place: `(place) where ${isOnChannelsTimeline}`,
    open_channel_threads_by_place: '(place) where in_open_channel and not history and in_reply_to is null',
    history_by_channel: `(channel_id, created_at, place) where ${isChannelsHistory}`,
    history_threads_by_channel: `(channel_id, created_at, place) where ${isChannelsHistory} and in_reply_to is null`,
    channel_history_by_author: `(author_id, created_at, place) where ${isChannelsHistory}`,
    // For profiles that include channels.
    channel_lists_by_author: `(author_id, in_open_channel, channel_id, ${postKind}, place) where ${isInAuthorsChannels.regular}`,
    history_lists_by_author: `(author_id, in_open_channel, channel_id, ${postKind}, created_at, place) where ${isInAuthorsChannels.history}`,
    posts_by_external_id: `(${externalIdSql}) where ${externalIdSql} is not null`,
    // For filtered timelines. A post without media and hashtags enters none of these.
    tagged_posts_by_author: `(author_id, place) where ${isOnAuthorsTimeline} and tag_keys is not null`,
    media_posts_by_author: `(author_id, place) where ${isOnAuthorsTimeline} and ${hasMedia}`,
    media_posts_by_channel: `(channel_id, place) where ${isOnChannelsTimeline} and ${hasMedia}`,
    media_history_by_channel: `(channel_id, created_at, place) where ${isChannelsHistory} and ${hasMedia}`,
    media_history_by_author: `(author_id, created_at, place) where ${isAuthorsHistory} and ${hasMedia}`,
    local_media_posts_by_place: `(place) where ${isOnAuthorsTimeline} and remote is null and ${hasMedia}`,
    remote_media_posts_by_place: `(place) where not history and remote is not null and ${hasMedia}`,
  },
  addedBy: {
    PostCreated: ({ postId, text, inReplyTo, details, history }, { user, time }) => ({
      id: postId,
      author_id: user,
      created_at: createdAtOf({ postId, details, history }, time),
      in_reply_to: inReplyTo?.postId ?? null,
      parent_author_id: inReplyTo?.authorId ?? null,
      text,
      content_warning: details?.contentWarning ?? null,
      sensitive: details?.sensitive ?? false,
      language: details?.language ?? null,
      unlisted: !isPublic(details),
      closed: !isPublicOrUnlisted(details),
      history: history !== undefined,
      parent_unavailable: history?.parentUnavailable ?? false,
      media: details?.media ? JSON.stringify(details.media) : null,
      poll: details?.poll ? JSON.stringify(details.poll) : null,
      data: details?.data ?? null,
      link_preview: null,
      listed_mentions: details?.mentions ? JSON.stringify(details.mentions) : null,
      resolved_names: details?.resolvedNames ? JSON.stringify(details.resolvedNames) : null,
      remote: details?.remote ? JSON.stringify(details.remote) : null,
      quoted_id: details?.quote?.postId ?? null,
      quote_policy: details?.quotePolicy ?? null,
      edited_at: editedElsewhereAt({ details, history }, time) ?? null,
      edit_count: editedElsewhereAt({ details, history }, time) === undefined ? null : 0,
      ...toTagColumns({ text, details }),
      migrated_id: details?.migratedId ?? null,
      channel_id: details?.channel?.id ?? null,
      in_channel: details?.channel !== undefined,
      in_open_channel: details?.channel?.open ?? false,
      external_id: details?.externalId ?? null,
    }),
  },
  changedBy: {
    // An erased preview stays attached if the system is recovered to a time before its removal.
    LinkPreviewAttached: ({ postId, preview }) => ({ id: postId, link_preview: isErasedPreview(preview) ? null : JSON.stringify(preview) }),
    LinkPreviewRemoved: ({ postId }) => ({ id: postId, link_preview: null }),
    ReplyDetached: ({ postId }) => ({ id: postId, in_reply_to: null, parent_author_id: null }),
    PollRemoved: ({ postId }) => ({ id: postId, poll: null }),
    PostNarrowed: ({ postId, visibility }) => ({
      id: postId,
      unlisted: true,
      ...(visibility !== 'unlisted' && { closed: true, in_open_channel: false }),
    }),
    QuotePolicyChanged: ({ postId, policy }) => ({ id: postId, quote_policy: policy === 'everybody' ? null : policy }),
    PostEdited: ({ postId, number, text, details, history, isCorrection }, { time }) => ({
      id: postId,
      text,
      content_warning: details?.contentWarning ?? null,
      sensitive: details?.sensitive ?? false,
      language: details?.language ?? null,
      media: details?.media ? JSON.stringify(details.media) : null,
      data: details?.data ?? null,
      link_preview: null,
      listed_mentions: details?.mentions ? JSON.stringify(details.mentions) : null,
      resolved_names: details?.resolvedNames ? JSON.stringify(details.resolvedNames) : null,
      remote: details?.remote ? JSON.stringify(details.remote) : null,
      edited_at: editedElsewhereAt({ details, history }, time) ?? (isCorrection ? null : time),
      edit_count: number,
      ...toTagColumns({ text, details }),
      ...(details?.poll && { poll: JSON.stringify(details.poll) }),
    }),
  },
  removedBy: {
    PostDeleted: ({ postId }, { user }) => ({ id: postId, author_id: user }),
  },
  countedIn: { 'users.post_count': { by: 'author_id', where: 'not in_channel' } },
  appendedByReplay: true,
  onPostRemoval: {
    by: 'id',
    alsoWrittenBy: ['ReplyDetached', 'PostNarrowed'],
    indexed: ['place', 'author_id', 'migrated_id', 'external_id'],
  },
  onAccountDeletion: 'in-batches',
});

/** The original date of each imported post, by log position. A row outlives its post, so that cursors stay valid. */
export const historyDates = readModelTable({
  name: 'history_dates',
  columns: { place: 'bigint not null', created_at: 'bigint not null' },
  key: ['place'],
  addedBy: { PostCreated: (post, { time }) => (post.history ? { created_at: createdAtOf(post, time) } : []) },
  appendedByReplay: true,
  onAccountDeletion: { keepBecause: 'it does not identify any user' },
});

const toImageRows = ({ postId, details }: PostContent, { user }: EventContext) =>
  uploadsAmong(details?.media).map(({ id }) => ({
    id,
    ended: null,
    owner: user,
    shown_by: postId,
    purpose: 'post',
    open: isPublicOrUnlisted(details),
  }));

const toSiteImageRows = (image: { readonly id: string } | null, purpose: 'logo' | 'cover') =>
  image ? [{ id: image.id, ended: null, owner: siteImageOwner, shown_by: siteImageOwner, purpose, open: true }] : [];

/** Where each image is or was used. This determines who may download its files, and when they are deleted. */
export const imageUses = readModelTable({
  name: 'picture_uses',
  columns: {
    id: 'text collate "C" not null',
    place: 'bigint not null',
    ended: 'bigint',
    owner: 'uuid not null',
    // The id of the post, the scheduled post, the direct message or, for an avatar or header image, the user.
    shown_by: 'uuid not null',
    purpose: 'text not null',
    open: 'boolean not null',
  },
  key: ['id', 'place'],
  indexes: {
    picture_uses_shown_by: '(shown_by)',
    // The purpose is first, because PostgreSQL could otherwise end the uses of one post by reading all of its author's.
    picture_uses_of: '(purpose, owner)',
    picture_uses_ended: '(owner, ended) where ended is not null',
  },
  readsSystemStreams: true,
  addedBy: {
    SiteLogoChanged: ({ logo }) => toSiteImageRows(logo, 'logo'),
    SiteCoverChanged: ({ cover }) => toSiteImageRows(cover, 'cover'),
    PostCreated: toImageRows,
    PostEdited: toImageRows,
    PostScheduled: ({ scheduleId, details }, { user }) =>
      details?.media?.map(({ id }) => ({ id, ended: null, owner: user, shown_by: scheduleId, purpose: 'scheduled', open: false })) ?? [],
    LinkPreviewAttached: ({ postId, preview: { image }, followersOnly: isRestricted }, { user }) =>
      image && !isRemoteImage(image)
        ? { id: image.id, ended: null, owner: user, shown_by: postId, purpose: 'post', open: !isRestricted }
        : [],
    ProfileChanged: (event, { user }) =>
      profileImageKinds.flatMap((purpose) =>
        event[purpose] && !isRemoteImage(event[purpose])
          ? { id: event[purpose].id, ended: null, owner: user, shown_by: user, purpose, open: true }
          : [],
      ),
    MessageSent: ({ messageId, media = [] }, { user }) =>
      uploadsAmong(media).map(({ id }) => ({ id, ended: null, owner: user, shown_by: messageId, purpose: 'message', open: false })),
  },
  removedBy: {
    PostScheduled: ({ scheduleId }, { user }) => ({ shown_by: scheduleId, owner: user }),
    ScheduledPostCanceled: ({ scheduleId }, { user }) => ({ shown_by: scheduleId, owner: user }),
    ScheduledPostPublished: ({ scheduleId }, { user }) => ({ shown_by: scheduleId, owner: user }),
    SiteLogoChanged: () => ({ shown_by: siteImageOwner, purpose: 'logo' }),
    SiteCoverChanged: () => ({ shown_by: siteImageOwner, purpose: 'cover' }),
    PostEdited: ({ postId }, { user }) => ({ shown_by: postId, owner: user }),
    LinkPreviewRemoved: ({ postId }, { user }) => ({ shown_by: postId, owner: user }),
    PostDeleted: ({ postId }, { user }) => ({ shown_by: postId, owner: user }),
    ProfileChanged: (event, { user }) =>
      profileImageKinds.filter((kind) => event[kind] !== undefined).map((purpose) => ({ shown_by: user, purpose })),
    MessageDeleted: ({ messageId }, { user }) => ({ shown_by: messageId, owner: user }),
    AccountDeleted: (_, { user }) => [{ shown_by: user }, { owner: user, purpose: 'message' }, { owner: user, purpose: 'scheduled' }],
  },
  keepsRemovedIn: 'ended',
  onPostRemoval: { by: 'shown_by' },
  onAccountDeletion: 'by-feature',
});

function toHashtagRows(post: PostContent) {
  const { postId, details } = post;
  const [is_remote, has_media] = [details?.remote !== undefined, Boolean(details?.media?.length)];
  return publicTagsOf(post).map((tag) => ({ tag, post_id: postId, is_remote, has_media }));
}

/** The hashtags and topics of public posts, without history. Unlisted posts appear in no hashtag timeline. */
export const hashtags = readModelTable({
  name: 'hashtags',
  columns: {
    tag: 'text collate "C" not null',
    post_id: 'uuid not null',
    place: 'bigint not null',
    is_remote: 'boolean not null',
    has_media: 'boolean not null',
  },
  key: ['post_id', 'tag'],
  // Local and remote posts are kept apart, so that a timeline of either never skips over the other. See tagged-sql.ts.
  indexes: {
    hashtags_by_tag: '(tag, is_remote, place) include (post_id)',
    media_hashtags_by_tag: '(tag, is_remote, place) include (post_id) where has_media',
  },
  addedBy: { PostCreated: (post) => (post.history ? [] : toHashtagRows(post)), PostEdited: toHashtagRows },
  // The hashtags of an edit get the position of the original post.
  completedBy:
    'select tag, post_id, posts.place, is_remote, has_media from batch join schema.posts on posts.id = post_id where not posts.history',
  completedAfterLoad: 'place in (select place from schema.post_edits)',
  removedBy: {
    PostEdited: ({ postId }) => ({ post_id: postId }),
    PostDeleted: ({ postId }) => ({ post_id: postId }),
    PostNarrowed: ({ postId }) => ({ post_id: postId }),
  },
  appendedByReplay: true,
  onPostRemoval: { by: 'post_id', alsoWrittenBy: ['PostNarrowed'] },
  onAccountDeletion: 'in-batches',
});

const toMentionRows = (post: PostContent) => mentionedKeys(post).map((key, number) => ({ post_id: post.postId, user_key: key, number }));

const toNewMentionRows = (post: PostContent, author: UserId, time: number) =>
  toMentionRows(post).map((mention) => ({ silent: isSilent(post), mentioned_by: author, mentioned_at: time, ...mention }));

/** The keys that each post mentions. A key only counts if its account existed when the mention was written. */
export const mentions = readModelTable({
  name: 'mentions',
  columns: {
    post_id: 'uuid not null',
    user_key: 'text collate "C" not null',
    place: 'bigint not null',
    // The index of the mention within its post.
    number: 'int not null',
    // The mention was imported, so it causes no notification.
    silent: 'boolean not null',
    mentioned_by: 'uuid not null',
    // Milliseconds since the epoch.
    mentioned_at: 'bigint not null',
  },
  key: ['post_id', 'user_key'],
  indexes: { mentions_by_user: '(user_key, place)' },
  addedBy: {
    PostCreated: (post, { user, time }) => toNewMentionRows(post, user, createdAtOf(post, time)),
    // A mention that survives an edit keeps its position, so nobody is notified twice.
    PostEdited: (edit, { user, time }) =>
      toNewMentionRows(edit, user, time).filter(({ user_key }) => !edit.formerHandles?.includes(user_key)),
  },
  changedBy: { PostEdited: toMentionRows },
  unless: 'not exists (select from schema.users where users.user_key = new.user_key and users.place < new.place)',
  removedBy: {
    PostEdited: (edit) => changedKeys(edit).map((key) => ({ post_id: edit.postId, user_key: key })),
    PostDeleted: ({ postId }) => ({ post_id: postId }),
  },
  appendedByReplay: true,
  onPostRemoval: { by: 'post_id' },
  onAccountDeletion: 'in-batches',
});
