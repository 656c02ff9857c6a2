import { searchSchema } from '../../network/feeds/search/projection.ts';
import { postTermsSql, userWordsSql } from '../../network/feeds/search/tables.ts';
import { live as networkSchema } from '../../network/model/sql/live-schema.ts';
import type { Projection } from '../../projections/projection.ts';
import type { Comparison } from './compare-tables.ts';

/** The number of words sampled from each search index. */
const wordsSearched = 100;

const postIndex = { schema: searchSchema, words: 'words || poll_words || card_words', matches: `${postTermsSql} @> $1::text[]` };

const indexes = [
  { label: 'posts', table: 'post_words', ...postIndex },
  { label: 'imported posts', table: 'history_words', ...postIndex },
  { label: 'posts in channels', table: 'channel_words', ...postIndex },
  { label: 'history in channels', table: 'channel_history_words', ...postIndex },
  {
    label: 'people',
    table: 'user_words',
    schema: networkSchema,
    words: 'handle_words || name_words',
    matches: `${userWordsSql} @@ array_to_tsvector($1::text[])::text::tsquery`,
  },
];

/** Looks up a sample of words in a projection's search indexes. Correct rows can still yield wrong results if an index is corrupt. */
export async function compareSearch({ live, rebuilt, findings }: Comparison, { schema }: Projection): Promise<void> {
  for (const { label, table, words, matches } of indexes.filter((index) => index.schema === schema)) {
    const sample = await rebuilt.query<{ word: string; expected: number }>({
      text: `select word, count(distinct place)::int as expected from (select place, unnest(${words}) as word from ${schema}.${table}) words
        group by word order by hashtext(word) limit ${wordsSearched}`,
    });
    const text = `select count(*)::int from ${schema}.${table} where ${matches}`;
    for (const { word, expected } of sample) {
      const [found] = await live.query<{ count: number }>({ text, values: [[word]] });
      // The word is user content, so the report omits it.
      if (found!.count !== expected)
        findings.addFault('search', `${label}: a search for one word found ${found!.count}, expected ${expected}`);
    }
    findings.addChecked('read models', 'words searched', sample.length);
  }
}
