import { fc } from '../../support/fast-check.ts';
import { describe, expect, test } from 'vitest';
import { textParts } from '../../../src/text/text-parts.ts';
import { shortLink } from '../../../web/site/components/short-link.ts';

test('splits a text into links, mentions, hashtags and plain text', () => {
  expect(textParts('Hi @Ada, see https://example.org/a_(b). #Birds!')).toEqual([
    { type: 'text', text: 'Hi ' },
    { type: 'mention', text: '@Ada', handle: 'ada' },
    { type: 'text', text: ', see ' },
    { type: 'link', text: 'https://example.org/a_(b)', href: 'https://example.org/a_(b)' },
    { type: 'text', text: '. ' },
    { type: 'hashtag', text: '#Birds', tag: 'birds' },
    { type: 'text', text: '!' },
  ]);
});

const linksOf = (text: string) => textParts(text).flatMap((part) => (part.type === 'link' ? part.text : []));

test('recognizes a URL with a non-ASCII host consistently over many calls', () => {
  const url = 'https://müller.example';
  const results = Array.from({ length: 10_000 }, () => linksOf(url)[0]);
  expect(results.every((found) => found === url)).toBe(true);
});

describe('a link excludes surrounding punctuation and text', () => {
  test.for([
    ['"https://example.org/a"', 'https://example.org/a'],
    ['<https://example.org/a>', 'https://example.org/a'],
    ['[https://example.org/a], *https://example.org/b*', 'https://example.org/a https://example.org/b'],
    ['「https://example.org/a」', 'https://example.org/a'],
    ['（https://example.org/a）', 'https://example.org/a'],
    ['“https://example.org/a” «https://example.org/b»…', 'https://example.org/a https://example.org/b'],
    ['Do you know https://example.org? It is (https://example.org/a(b)[c]).', 'https://example.org https://example.org/a(b)[c]'],
    ['https://example.org:) https://example.org:8080: yes', 'https://example.org https://example.org:8080'],
    ['公演の詳細はhttps://example.com/を見てください。', 'https://example.com/'],
    ['詳細はwww.example.jpで', 'www.example.jp'],
    ['https://example.com에서 봐요', 'https://example.com'],
    ['https://example.com/watch?v=abcを見て', 'https://example.com/watch?v=abc'],
    ['https://example.org/🎂', 'https://example.org/'],
    [
      '‘https://example.org/a’ {https://example.org/b} https://example.org/c^^',
      'https://example.org/a https://example.org/b https://example.org/c',
    ],
    ['https://example.com/は1/15まで', 'https://example.com/'],
    ['➡️www.example.org/menu ada@www.example.org', 'www.example.org/menu'],
  ] as const)('%s', ([text, links]) => {
    expect(linksOf(text).join(' ')).toBe(links);
  });
});

test.for([
  ['Https://Example.org HTTP://example.org/', 'Https://Example.org HTTP://example.org/'],
  ['https://fa.wikipedia.org/wiki/می\u200cخواهم', 'https://fa.wikipedia.org/wiki/می\u200cخواهم'],
  ['https://ja.wikipedia.org/wiki/ジョン・レノン', 'https://ja.wikipedia.org/wiki/ジョン・レノン'],
  ['Www.example.org', 'Www.example.org'],
  ['Awww...thank you, Viewwwww.....', ''],
  ['https://例え.jp/ http://例子.中国/ https://пример.рф/путь?a=б', 'https://例え.jp/ http://例子.中国/ https://пример.рф/путь?a=б'],
  ['https://de.wikipedia.org/wiki/Münster_(Westfalen)', 'https://de.wikipedia.org/wiki/Münster_(Westfalen)'],
  ['https://ja.wikipedia.org/wiki/東京_(曖昧さ回避)。', 'https://ja.wikipedia.org/wiki/東京_(曖昧さ回避)'],
  [
    'https://example.org/?q=東京 http://localhost:8080/x http://[::1]:80/',
    'https://example.org/?q=東京 http://localhost:8080/x http://[::1]:80/',
  ],
  ['https://bank.example@evil.example/ leads elsewhere than it reads', ''],
] as const)('finds the links in %s', ([text, links]) => {
  expect(linksOf(text).join(' ')).toBe(links);
});

test.for([
  ['#', 'https://example.org/page'],
  ['#', 'www.example.org'],
  ['@', 'https://example.org/x'],
  ['@ada', 'https://example.org/x'],
  ['@', 'www.example.org'],
  ['See ', 'https://example.org/a?q={x}&b=1&s=^GSPC'],
  ['See ', 'https://example.org/l’été'],
  ['See ', 'https://example.org/item/北京/123'],
  ['See ', 'https://example.org/文書/報告.pdf'],
  ['See ', 'https://example.org/検索?page=2'],
] as const)('%s%s has the whole address as a link, and nothing else', ([before, url]) => {
  expect(textParts(before + url)).toMatchObject([
    { type: 'text', text: before },
    { type: 'link', text: url },
  ]);
});

test.for([
  'javascript:alert(1)',
  'data:text/html,<script>alert(1)</script>',
  '<a href="javascript:alert(1)">x</a>',
  'JAVASCRIPT://example.org/%0aalert(1)',
  'file:///etc/passwd',
  'https://',
  'httpſ://example.org',
])('does not treat %s as a link', (text) => {
  expect(textParts(text)).toEqual([{ type: 'text', text }]);
});

test('preserves all text, and creates only HTTP and HTTPS links', async () => {
  const fragment = fc.constantFrom(
    ...[
      'https://',
      'http://',
      'www.',
      'javascript:',
      ' ',
      '"',
      "'",
      '<',
      '>',
      '(',
      ')',
      '.',
      '@',
      '#',
      'ada',
      'ä',
      '\u202e',
      '\n',
      '/',
      '見',
      '=',
    ],
  );
  await fc.assert(
    fc.property(fc.array(fragment, { maxLength: 12 }), (fragments) => {
      const text = fragments.join('');
      const parts = textParts(text);
      expect(parts.map((part) => part.text).join('')).toBe(text);
      for (const part of parts) if (part.type === 'link') expect(new URL(part.href).protocol).toMatch(/^https?:$/);
    }),
    { numRuns: 1_000 },
  );
});

test('shortens a link for display', () => {
  expect(shortLink('https://www.example.org/')).toBe('example.org');
  expect(shortLink(`https://example.org/${'a'.repeat(80)}`)).toHaveLength(39);
});
