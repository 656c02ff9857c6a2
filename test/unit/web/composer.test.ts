import { expect, test } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { completionTokenAt, withTypedCapitals } from '../../../web/site/content/posts/composer/completion-token.ts';
import { overflowIndex, graphemesLeft, splitIntoPosts } from '../../../web/site/content/posts/composer/post-length.ts';
import { postTextRejection } from '../../../src/network/content/posts/text-rules.ts';

test.each([
  ['Hello @ad|', '@ad'],
  ['(@a|da) and', '@ada'],
  ['今日は＠ad|さん', '＠ad'],
  ['Hi @bob.b@so|cial.example.', '@bob.b@social.example'],
  ['Hi @ann.s|mith.', '@ann.smith'],
  ['Hi @a|nn.smith. Bye', '@ann.smith'],
  ['#Straß|', '#Straß'],
  ['Yes :+1|', ':+1'],
  ...[
    'ada@exa|',
    'https://example.org/#to|',
    'https://example.org/@ad|',
    'At 12:30|',
    ':D|',
    ':-D|',
    '@ada |',
    'Thanks, @ada.|',
    'ada@example.o|',
  ].map((text) => [text, undefined]),
])('in "%s", the token to complete is %s', (typed, replaced) => {
  const text = typed!.replace('|', '');
  const token = completionTokenAt(text, typed!.indexOf('|'));
  expect(token && text.slice(token.from, token.to)).toBe(replaced);
});

test('counts post length as the server does', () => {
  const full = ` ${'👩‍👧'.repeat(limits.postGraphemesMax)}`;
  expect([overflowIndex(`${full}\n`, 500), graphemesLeft(full, 500), overflowIndex(`${full}x`, 500)]).toEqual([undefined, 0, full.length]);
  for (const text of ['李'.repeat(5_000), '李'.repeat(5_001), full.trim().repeat(7), full.trim().repeat(8)])
    expect(overflowIndex(text, 5_000) === undefined).toBe(postTextRejection(text, 5_000) === undefined);
});

test.each([
  ['a paragraph', '\n\n', ['Low tide. '.repeat(20).trim(), 'High tide. '.repeat(40).trim()]],
  ['a sentence', ' ', [`${'Low tide '.repeat(50)}ends.`, 'High tide '.repeat(20).trim()]],
  ['a Japanese sentence', '', ['港に船が来た。'.repeat(71), '港に船が来た。']],
  ['a character', '', ['e\u0301'.repeat(500), 'e\u0301']],
  ['the start of a link', ' ', ['x'.repeat(490), `https://example.org/${'a-b/'.repeat(120)}`]],
  ['the start of a mention', '', ['港'.repeat(499), '@ada']],
])('a long text is cut at %s', (_, gap, posts) => {
  expect(splitIntoPosts(posts.join(gap), 500)).toEqual(posts);
});

test('a link that is longer than a post is not cut', () => {
  expect(splitIntoPosts(`See https://example.org/${'a/'.repeat(limits.postBytesMax / 2)}`, 500)).toBeUndefined();
});

test.for([
  ['HillRoad', 'hillr', 'HillRoad'],
  ['hillroad', 'HillR', 'HillRoad'],
  ['école', 'Éc', 'École'],
  ['straße', 'STRASS', 'STRAße'],
] as const)('the suggestion #%s after #%s inserts #%s', ([suggestion, typed, inserted]) => {
  expect(withTypedCapitals(suggestion, typed)).toBe(inserted);
});
