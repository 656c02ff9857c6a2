import { readModelTable } from '../../model/declarations/table.ts';
import { table, type EventContext } from '../../../projections/tables/table.ts';
import { createdAtOf } from '../../content/posts/history.ts';
import { isPublic } from '../../content/posts/details.ts';
import { postTime, type PostId } from '../../model/values/post-id.ts';
import type { PostContent, PostCreated } from '../../content/posts/events.ts';
import { tokenizeForIndex } from '../../../text/search-words.ts';
import { splitName } from './name-words.ts';
import { authorWord, dateTerms, propertyTerms, textTerms } from './terms.ts';
import type { PostEdited } from '../../content/edits/events.ts';
import { isChannelId } from '../../model/values/channel.ts';
import { accessKeyOf } from '../timelines/access-keys.ts';
import type { LinkPreview } from '../../model/values/link-preview.ts';
import { withRemovalPolicy } from '../../model/declarations/post-removal.ts';
import type { PostNarrowed } from '../../content/narrowing/events.ts';

// The search index for posts, users and channels. Each post has one row with all its words. One row per word would take three times as long to write,
// and four times the space.

/** Limits the GIN pending list, in kilobytes, because every search scans all of it. */
const pendingListLimit = 'with (gin_pending_list_limit = 256)';

/**
 * The log is divided into short spans of 16,384 commits, and long spans of 32 short ones. Shifting a position by these bits gives its span.
 */
export const spanBits = { short: 24, long: 29 } as const;

/**
 * A post's two span numbers, indexed so that a search can read one period at a time. The long span's bits are inverted to keep the two
 * distinct.
 */
export const postSpansSql = `(array[place >> ${spanBits.short}, ~(place >> ${spanBits.long})])`;

const termColumns = {
  words: 'text[] collate "C" not null',
  poll_words: 'text[] collate "C" not null',
  // The title of the link preview, which arrives later and is fetched again after an edit.
  card_words: 'text[] collate "C" not null',
  // Terms that edits cannot change, such as the date.
  fixed_terms: 'text[] collate "C" not null',
  // The version of the post that these terms come from.
  edit_count: 'int not null',
} as const;

/** An SQL expression for all of a post's search terms. */
export const postTermsSql = '(words || poll_words || card_words || fixed_terms)';

const wordChanges = (isIndexed: (details: PostContent['details']) => boolean) => ({
  PostEdited: (edit: PostEdited, eventContext: EventContext) =>
    isIndexed(edit.details) ? editableWords(edit, edit.number, eventContext) : [],
  LinkPreviewAttached: ({ postId, preview }: { readonly postId: PostId; readonly preview: LinkPreview }) => ({
    post_id: postId,
    card_words: textTerms(preview.title).join(' '),
  }),
  LinkPreviewRemoved: ({ postId }: { readonly postId: PostId }) => ({ post_id: postId, card_words: '' }),
});

const channelWordChanges = {
  ...wordChanges((details) => details?.channel !== undefined),
  PostNarrowed: ({ postId, channelId }: PostNarrowed) => (channelId ? { post_id: postId, access_key: accessKeyOf({ id: channelId }) } : []),
};

const matchPost = ({ postId }: { readonly postId: PostId }) => ({ post_id: postId });

/** Public posts. */
export const postWords = table({
  name: 'post_words',
  columns: {
    post_id: 'uuid not null',
    place: 'bigint not null',
    ...termColumns,
  },
  key: ['post_id'],
  indexes: { post_words_by_word: `using gin (${postTermsSql}, ${postSpansSql}) ${pendingListLimit}` },
  addedBy: { PostCreated: (post, eventContext) => (isPublic(post.details) && !post.history ? toWordRow(post, eventContext) : []) },
  changedBy: wordChanges(isPublic),
  removedBy: { PostDeleted: matchPost, PostNarrowed: matchPost },
  appendedByReplay: true,
});

/** Like `postWords`, for imported history. It is listed after all other results, ordered by its original date. */
const historyWords = table({
  name: 'history_words',
  columns: { post_id: 'uuid not null', place: 'bigint not null', created_at: 'bigint not null', ...termColumns },
  key: ['post_id'],
  indexes: { history_words_by_word: `using gin (${postTermsSql}) ${pendingListLimit}`, history_words_by_date: '(created_at, place)' },
  addedBy: {
    PostCreated: (post, eventContext) =>
      isPublic(post.details) && post.history ? { created_at: createdAtOf(post, eventContext.time), ...toWordRow(post, eventContext) } : [],
  },
  changedBy: wordChanges(isPublic),
  removedBy: { PostDeleted: matchPost, PostNarrowed: matchPost },
  appendedByReplay: true,
});

/** An SQL array of the keys that narrow a search to one channel, or to all that a viewer can read. */
export const channelKeysSql = '(array[channel_id, access_key])';

/** Like `postWords`, for posts in channels. A search that leaves out channels never reads this table. */
const channelWords = table({
  name: 'channel_words',
  columns: { post_id: 'uuid not null', place: 'bigint not null', channel_id: 'uuid not null', access_key: 'uuid not null', ...termColumns },
  key: ['post_id'],
  indexes: { channel_words_by_word: `using gin (${postTermsSql}, ${postSpansSql}, ${channelKeysSql}) ${pendingListLimit}` },
  addedBy: {
    PostCreated(post, eventContext) {
      const channel = post.details?.channel;
      return channel && !post.history ? { channel_id: channel.id, access_key: accessKeyOf(channel), ...toWordRow(post, eventContext) } : [];
    },
  },
  changedBy: channelWordChanges,
  removedBy: { PostDeleted: matchPost },
  appendedByReplay: true,
});

/** Like `historyWords`, for history in channels. */
const channelHistoryWords = table({
  name: 'channel_history_words',
  columns: {
    post_id: 'uuid not null',
    place: 'bigint not null',
    created_at: 'bigint not null',
    channel_id: 'uuid not null',
    access_key: 'uuid not null',
    ...termColumns,
  },
  key: ['post_id'],
  indexes: {
    channel_history_words_by_word: `using gin (${postTermsSql}, ${channelKeysSql}) ${pendingListLimit}`,
    channel_history_words_by_date: '(created_at, place)',
    channel_history_words_by_channel: '(channel_id, created_at, place)',
  },
  addedBy: {
    PostCreated(post, eventContext) {
      const channel = post.details?.channel;
      if (!channel || !post.history) return [];
      const created_at = createdAtOf(post, eventContext.time);
      return { created_at, channel_id: channel.id, access_key: accessKeyOf(channel), ...toWordRow(post, eventContext) };
    },
  },
  changedBy: channelWordChanges,
  removedBy: { PostDeleted: matchPost },
  appendedByReplay: true,
});

/** Every post that can be found is in one of these. */
export const wordTables = [postWords, historyWords, channelWords, channelHistoryWords].map((each) =>
  withRemovalPolicy(each, { by: 'post_id', alsoWrittenBy: ['PostNarrowed'] }),
);

/** An SQL expression for all the words by which a user is found. */
export const allUserWordsSql = '(handle_words || address_words || name_words)';

/** The tsvector for prefix matches. `array_to_tsvector` applies no language rules, such as stemming. */
export const userWordsSql = `array_to_tsvector(${allUserWordsSql})`;

/** The one- and two-letter prefixes of each word. They are indexed separately, because a prefix scan for them would read too many words. */
export const userInitialsSql = `(${allUserWordsSql}::varchar(1)[]::text[] || ${allUserWordsSql}::varchar(2)[]::text[])`;

/** Like `userWordsSql`, for the bio and the profile fields. */
export const profileWordsSql = 'array_to_tsvector(bio_words || field_words)';
export const hasProfileWords = 'cardinality(bio_words || field_words) > 0';

export const userWords = readModelTable({
  name: 'user_words',
  columns: {
    user_id: 'uuid not null',
    place: 'bigint not null',
    handle_words: 'text[] collate "C" not null',
    // The new address of a remote user who has been renamed.
    address_words: 'text[] collate "C" not null',
    name_words: 'text[] collate "C" not null',
    bio_words: 'text[] collate "C" not null',
    field_words: 'text[] collate "C" not null',
  },
  key: ['user_id'],
  indexes: {
    user_words_by_word: `using gin (${userWordsSql}, ${userInitialsSql}) ${pendingListLimit}`,
    user_words_by_profile: `using gin (${profileWordsSql}) ${pendingListLimit} where ${hasProfileWords}`,
  },
  addedBy: {
    UserRegistered: ({ handle, name }, { user }) => ({
      user_id: user,
      handle_words: splitName(handle).join(' '),
      address_words: '',
      bio_words: '',
      field_words: '',
      name_words: splitName(name).join(' '),
    }),
  },
  removedBy: { AccountDeleted: (_, { user }) => ({ user_id: user }) },
  changedBy: {
    AccountDeleted: (_, { user }) => ({ user_id: user, name_words: '', bio_words: '', field_words: '' }),
    HandleChanged: ({ handle }, { user }) => (handle ? { user_id: user, handle_words: splitName(handle).join(' ') } : []),
    RemoteActorChanged: ({ actor }, { user }) => ({ user_id: user, address_words: splitName(actor?.shown.address ?? '').join(' ') }),
    ProfileChanged: ({ name, bio, fields }, { user }) =>
      (name ?? bio ?? fields) === undefined
        ? []
        : {
            user_id: user,
            ...(name !== undefined && { name_words: splitName(name).join(' ') }),
            ...(bio !== undefined && { bio_words: tokenizeForIndex(bio).join(' ') }),
            ...(fields && { field_words: tokenizeForIndex(fields.map((each) => `${each.name} ${each.value}`).join(' ')).join(' ') }),
          },
  },
  onAccountDeletion: 'by-feature',
});

export const channelNameWordsSql = 'array_to_tsvector(name_words)';

export const channelNames = readModelTable({
  name: 'channel_names',
  columns: { channel_id: 'uuid not null', place: 'bigint not null', name_words: 'text[] collate "C" not null' },
  key: ['channel_id'],
  indexes: { channel_names_by_word: `using gin (${channelNameWordsSql}) ${pendingListLimit}` },
  addedBy: { ChannelCreated: (_, { user }) => ({ channel_id: user, name_words: '' }) },
  changedBy: {
    ProfileChanged: ({ name }, { user }) =>
      isChannelId(user) && name !== undefined ? { channel_id: user, name_words: splitName(name).join(' ') } : [],
  },
  onAccountDeletion: { deleteBy: ['channel_id'] },
});

/** The columns that an edit changes. An edit only includes the poll if it changed. */
function editableWords({ postId, text, details }: PostContent, editCount: number, { user }: EventContext) {
  const words = [authorWord(user), ...textTerms(searchedText(text, details)), ...propertyTerms({ ...details, text })].join(' ');
  return {
    post_id: postId,
    words,
    card_words: '',
    edit_count: editCount,
    ...(details?.poll && { poll_words: textTerms(details.poll.options.join(' ')).join(' ') }),
  };
}

function toWordRow(post: PostCreated, eventContext: EventContext) {
  const { postId, inReplyTo, details, history } = post;
  const isReply = Boolean(inReplyTo ?? history?.parentUnavailable);
  const properties = propertyTerms({ isReply, hasPoll: Boolean(details?.poll), hasQuote: Boolean(details?.quote) });
  const fixed = [...dateTerms(postTime(postId, createdAtOf(post, eventContext.time), details?.migratedId)), ...properties].join(' ');
  return { fixed_terms: fixed, poll_words: '', ...editableWords(post, 0, eventContext) };
}

function searchedText(text: string, details: PostContent['details']): string {
  if (details === undefined) return text;
  return [details.contentWarning, text, ...(details.media ?? []).map(({ description }) => description)].filter(Boolean).join(' ');
}
