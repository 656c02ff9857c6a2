import { fc } from '../../../support/fast-check.ts';
import { expect, test } from 'vitest';
import { systemClock } from '../../../../src/platform/clock.ts';
import type { Connection } from '../../../../src/gateway/connections.ts';
import type { Context } from '../../../../src/network/model/context.ts';
import { MutedWords, withoutMutedWords } from '../../../../src/network/graph/filters/muted-words.ts';
import { toPattern, postPattern } from '../../../../src/network/graph/filters/patterns.ts';
import type { PostRow } from '../../../../src/network/model/rows/post-row.ts';
import type { PageRange } from '../../../../src/projections/pages.ts';

const regionFlag = (code: string) => String.fromCodePoint(0x1f3f4, ...Array.from(Buffer.from(code), (byte) => 0xe0000 + byte), 0xe007f);

test.each([
  ['art', 'modern #Art!', 'a party'],
  ['x', 'I left X.', 'next'],
  ['#art', '＃ART', 'art'],
  ['c++', 'in C++17', 'vitamin c'],
  ['world cup', 'World-\nCup', 'cup of the world'],
  ['idiot', 'id\u200biot’s', 'idiotic'],
  ['example.org', 'https://www.example.org/a', 'an example'],
  ['don', "Don's car", 'I don’t know'],
  ["don't", 'I DON’T', 'Don'],
  ['homme', "l'homme", 'hommes'],
  ['🇪🇸', '🇩🇪🇪🇸', '🇩🇪🇸🇪'],
  ['🌈', 'a 🌈', '🏳\ufe0f\u200d🌈'],
  [regionFlag('gbsct'), `go ${regionFlag('gbsct')}`, regionFlag('gbeng')],
  ['👍', 'yes👍🏽', '👎'],
  ['ネタバレ', 'これはねたばれです', 'ネタです'],
  ['猫', '黒猫が', '犬'],
  ['แมว', 'ฉันรักแมวมาก', 'หมา'],
  ['дурак', 'Ты ДУРАК', 'дураки'],
  ['غبي', 'أنت غَبِيّ', 'ذكي'],
])('%s matches %j, but not %j', (word, has, lacks) => {
  expect(postPattern({ text: has })).toContain(toPattern(word));
  expect(postPattern({ text: '', media: [{ description: has }] })).toContain(toPattern(word));
  expect(postPattern({ text: lacks })).not.toContain(toPattern(word));
});

test('pagination in either direction returns each unmuted post once, however long the runs of muted posts are', async () => {
  const runs = fc.array(fc.constantFrom(0, 0, 1, 25, 1_100), { maxLength: 6 });
  const property = fc.property(runs, fc.integer({ min: 1, max: 4 }), fc.boolean(), async (lengths, count, forwards) => {
    const texts = lengths.flatMap((length) => [...Array<string>(length).fill('muted'), 'wanted']);
    const all = texts
      .map((text, commit) => ({ cursor: `${commit}`, node: { id: commit, text, author: {}, position: { commit } } }))
      .toReversed();
    const read = async ({ after, before, count: wanted }: PageRange) => {
      const within = all.filter(({ node: { id } }) => id < (after?.commit ?? Infinity) && id > (before?.commit ?? -1));
      const pageInfo = { [forwards ? 'hasNextPage' : 'hasPreviousPage']: within.length > wanted };
      return { edges: forwards ? within.slice(0, wanted) : within.slice(-wanted), pageInfo } as unknown as Connection<PostRow>;
    };
    const mutedWords = new MutedWords(
      { query: async () => [{ words: [{ pattern: toPattern('muted') }], filters: [] }] } as never,
      systemClock,
    );
    const context = { viewerId: 'ada', services: { mutedWords } } as Context;
    let range: PageRange = { take: forwards ? 'first' : 'last', count };
    const seen: unknown[] = [];
    for (;;) {
      const { edges, pageInfo } = await withoutMutedWords(context, 'home', range, read);
      seen.splice(forwards ? seen.length : 0, 0, ...edges);
      if (!pageInfo.hasNextPage && !pageInfo.hasPreviousPage) break;
      if (!lengths.includes(1_100)) expect(edges).toHaveLength(count);
      range = { ...range, [forwards ? 'after' : 'before']: { commit: Number(forwards ? pageInfo.endCursor : pageInfo.startCursor) } };
    }
    expect(seen).toEqual(all.filter(({ node }) => node.text === 'wanted'));
  });
  await fc.assert(property, { numRuns: 50 });
});
