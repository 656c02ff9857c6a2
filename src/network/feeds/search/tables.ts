import { readModelTable } from '../../model/table.ts';
import type { EventAbout } from '../../../projections/tables/table.ts';
import { createdAtOf } from '../../content/posts/history.ts';
import { isPublic } from '../../content/posts/details.ts';
import { timeOfPost } from '../../model/post-id.ts';
import type { PostContent, PostCreated } from '../../content/posts/events.ts';
import { wordsOf } from '../../../text/search-words.ts';
import { authorWord, dateTerms, propertyTerms } from './terms.ts';

// The words by which posts and people are found. All of one post stand in one row: a row for each word took three times as long to write, and four times
// the space.

/** New words wait in a list of this many kilobytes, which each search reads to its end. */
const pendingWords = 'with (gin_pending_list_limit = 256)';

/** The log is cut into spans of 16,384 commits, and into long ones of 32 of those: so many low bits of a place do not count. */
export const spanBits = { short: 24, long: 29 } as const;

/** SQL of the two spans of a post, by which the index gives the posts of one time alone. The number of the long one is inverted. */
export const spansOfPost = `(array[place >> ${spanBits.short}, ~(place >> ${spanBits.long})])`;

const termColumns = {
  words: 'text[] collate "C" not null',
  poll_words: 'text[] collate "C" not null',
  // What no edit changes, such as the date.
  fixed_terms: 'text[] collate "C" not null',
} as const;

/** SQL of everything by which a post is found. */
export const termsOfPost = '(words || poll_words || fixed_terms)';

/** Public posts. An unlisted one is not found. */
export const postWords = readModelTable({
  name: 'post_words',
  columns: {
    post_id: 'uuid not null',
    place: 'bigint not null',
    ...termColumns,
  },
  key: ['post_id'],
  indexes: { post_words_by_word: `using gin (${termsOfPost}, ${spansOfPost}) ${pendingWords}` },
  addedBy: { PostCreated: (post, about) => (post.history ? [] : wordsOfPost(post, about)) },
  changedBy: { PostEdited: editableWords },
  removedBy: { PostDeleted: ({ postId }) => ({ post_id: postId }) },
  appendedByReplay: true,
  onAccountDeletion: 'in-batches',
});

/** The same for imported history, which is found after all other posts and ordered by the time it was written. */
export const historyWords = readModelTable({
  name: 'history_words',
  columns: { post_id: 'uuid not null', place: 'bigint not null', created_at: 'bigint not null', ...termColumns },
  key: ['post_id'],
  indexes: { history_words_by_word: `using gin (${termsOfPost}) ${pendingWords}`, history_words_by_date: '(created_at, place)' },
  addedBy: {
    PostCreated(post, about) {
      const rows = post.history ? wordsOfPost(post, about) : [];
      return rows.map((row) => ({ created_at: createdAtOf(post.postId, post.history, about.time), ...row }));
    },
  },
  changedBy: { PostEdited: editableWords },
  removedBy: { PostDeleted: ({ postId }) => ({ post_id: postId }) },
  appendedByReplay: true,
  onAccountDeletion: 'in-batches',
});

/** SQL of what to match with the beginnings of words. PostgreSQL adds nothing of a language to it. */
export const wordsOfUser = 'array_to_tsvector(handle_words || name_words)';

/** SQL of the first one and two letters of each word. Too many words begin so to read them all. */
export const initialsOfUser = '((handle_words || name_words)::varchar(1)[]::text[] || (handle_words || name_words)::varchar(2)[]::text[])';

export const userWords = readModelTable({
  name: 'user_words',
  columns: {
    user_id: 'uuid not null',
    place: 'bigint not null',
    handle_words: 'text[] collate "C" not null',
    name_words: 'text[] collate "C" not null',
  },
  key: ['user_id'],
  indexes: { user_words_by_word: `using gin (${wordsOfUser}, ${initialsOfUser}) ${pendingWords}` },
  addedBy: {
    UserRegistered: ({ handle, name }, { user }) => ({
      user_id: user,
      handle_words: partsOfName(handle).join(' '),
      name_words: partsOfName(name).join(' '),
    }),
  },
  removedBy: { AccountDeleted: (_, { user }) => ({ user_id: user }) },
  changedBy: {
    AccountDeleted: (_, { user }) => ({ user_id: user, name_words: '' }),
    ProfileChanged: ({ name }, { user }) => (name === undefined ? [] : { user_id: user, name_words: partsOfName(name).join(' ') }),
  },
  onAccountDeletion: 'by-feature',
});

/** The columns that an edit changes. It has the poll only if that has changed. */
function editableWords({ postId, text, details }: PostContent, { user }: EventAbout) {
  if (!isPublic(details)) return [];
  const words = [authorWord(user), ...wordsOf(visibleText(text, details)), ...propertyTerms({ ...details, text })].join(' ');
  return [{ post_id: postId, words, ...(details?.poll && { poll_words: wordsOf(details.poll.options.join(' ')).join(' ') }) }];
}

function wordsOfPost(post: PostCreated, about: EventAbout) {
  const { postId, inReplyTo, details, history } = post;
  const isReply = Boolean(inReplyTo ?? history?.parentUnavailable);
  const properties = propertyTerms({ isReply, hasPoll: Boolean(details?.poll), hasQuote: Boolean(details?.quote) });
  const fixed = [...dateTerms(timeOfPost(postId, createdAtOf(postId, history, about.time))), ...properties].join(' ');
  return editableWords(post, about).map((row) => ({ fixed_terms: fixed, poll_words: '', ...row }));
}

function visibleText(text: string, details: { readonly contentWarning?: string } | undefined): string {
  return details?.contentWarning === undefined ? text : `${details.contentWarning} ${text}`;
}

/** "june_moves" is found by "june_m", and by "moves" too. */
export function partsOfName(name: string): string[] {
  return wordsOf(`${name} ${name.replaceAll('_', ' ')}`);
}
