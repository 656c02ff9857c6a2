import { live } from '../../../src/network/model/sql/live-schema.ts';
import { crc32 } from 'node:zlib';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import type { UserId } from '../../../src/events/ids.ts';
import { splitName } from '../../../src/network/feeds/search/name-words.ts';
import { userWordsSql } from '../../../src/network/feeds/search/tables.ts';
import { authorWord } from '../../../src/network/feeds/search/terms.ts';
import { textArray } from '../../../src/projections/postgres/database.ts';
import { tokenizeForIndex } from '../../../src/text/search-words.ts';
import { rowsOf, type CompareContext } from './compare-rows.ts';

/** The number of sampled words, for posts and for users. */
const wordsCounted = 100;

/** Compares the search index's hit counts with word counts from the texts, which have already been checked against the log. */
export async function compareSearch({ session, findings, signal }: CompareContext): Promise<void> {
  const postWords = createWordSample();
  const postColumns = 'id, author_id, text, content_warning, media, unlisted';
  for await (const row of rowsOf<PostTexts, 'id'>(session, 'posts', postColumns, ['id'], signal))
    if (!row.unlisted)
      postWords.add([authorWord(row.author_id), ...tokenizeForIndex(`${row.content_warning ?? ''} ${row.text} ${altTextOf(row)}`)]);
  const userWords = createWordSample();
  for await (const { handle, name } of rowsOf<UserTexts, 'id'>(session, 'users', 'id, handle, name', ['id'], signal))
    // A deleted account has no name any more.
    if (name !== '') userWords.add(new Set([...splitName(handle), ...splitName(name)]));

  const compare = async (what: string, { counts }: WordSample, found: string) => {
    for (const [word, count] of counts) {
      const [row] = await session.query<{ count: string }>({ text: `select count(*) from ${found}`, values: [textArray([word])] });
      // The word is user content, so it is left out of the message.
      if (Number(row!.count) !== count) findings.addFault('search', `${what}: a word has ${row!.count} hits instead of ${count}`);
    }
  };
  await compare('posts', postWords, 'search5.post_words where words @> $1::text[]');
  await compare('people', userWords, `${live}.user_words where ${userWordsSql} @@ array_to_tsvector($1::text[])::text::tsquery`);
  findings.markChecked('read models', { 'words searched': postWords.counts.size + userWords.counts.size });
}

interface WordSample {
  readonly counts: ReadonlyMap<string, number>;
  /** The words of one post or user, each once. */
  add(words: Iterable<string>): void;
}

/**
 * Samples the words with the lowest checksums. The threshold only decreases, so each sampled word has been counted since its first
 * occurrence.
 */
function createWordSample(): WordSample {
  const counts = new Map<string, number>();
  let bound = Infinity;
  return {
    counts,
    add(words) {
      for (const word of words) {
        const count = counts.get(word);
        if (count === undefined && crc32(word) >= bound) continue;
        counts.set(word, (count ?? 0) + 1);
        if (counts.size <= wordsCounted) continue;
        const highest = [...counts.keys()].reduce((one, other) => (crc32(one) > crc32(other) ? one : other));
        bound = crc32(highest);
        counts.delete(highest);
      }
    },
  };
}

interface PostTexts {
  readonly id: PostId;
  readonly author_id: UserId;
  readonly text: string;
  readonly content_warning: string | null;
  readonly media: string | null;
  readonly unlisted: boolean;
}

const altTextOf = ({ media }: PostTexts): string =>
  (JSON.parse(media ?? '[]') as { description?: string | null }[]).map(({ description }) => description ?? '').join(' ');

interface UserTexts {
  readonly id: UserId;
  readonly handle: string;
  readonly name: string;
}
