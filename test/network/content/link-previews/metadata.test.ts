import { expect, test } from 'vitest';
import { findPreviewLink } from '../../../../src/network/content/link-previews/link.ts';
import { decodeHtml } from '../../../../src/network/content/link-previews/page/decode.ts';
import { parsePage } from '../../../../src/network/content/link-previews/page/metadata.ts';

const parse = (html: string) => parsePage(html, new URL('https://news.example/2026/story'));

test.each([
  ['Open Graph first', '<title>C</title><meta name="twitter:title" content="B"><META PROPERTY="OG:title" content=A>', 'A'],
  ['a Twitter card next', '<title>C</title><meta property="og:title" content=" "><meta name="twitter:title" content="B">', 'B'],
  ['entities and white space', '<title>\n Fish &amp;\tchips&#0;\0\u202e </title>', 'Fish & chips\ufffd'],
  ['markup as text', '<title>The <b> element</title>', 'The <b> element'],
  ['nothing from scripts, comments or icons', '<script>"<title>A</title>"</script><!--<title>B</title>--><svg><title>C</title></svg>', ''],
  ['whole characters', `<title>${'🐦'.repeat(500)}</title>`, `${'🐦'.repeat(99)}…`],
  ['nothing after deep nesting', `<title>A</title>${'<i>'.repeat(300_000)}<meta property="og:title" content="B">`, 'A'],
])('the title has %s', (_, html, title) => expect(parse(html).metadata.title).toBe(title));

test('resolves an image against the page', () => {
  expect(parse('<title>A</title><meta name="twitter:image" content="../a.png?x=1&amp;y=2">').metadata.imageUrl?.href).toBe(
    'https://news.example/a.png?x=1&y=2',
  );
});

test.each([
  ['<meta http-equiv=Refresh content="0; URL=\'/next\'">', '/next'],
  ['<noscript><meta http-equiv=refresh content="0;url=/next"></noscript><title>https://news.example/next</title>', '/next'],
  ['<noscript><meta http-equiv=refresh content="0;url=/no-script"></noscript><title>A story</title>', undefined],
  ['<meta http-equiv=refresh content="0;url=/app"><meta property="og:title" content="A story">', undefined],
  ['<meta http-equiv=refresh content="300;url=/logged-out">', undefined],
  ['<meta http-equiv=refresh content="5;url=story#top">', undefined],
])('%s leads to %s', (html, path) => expect(parse(html).refreshUrl?.pathname).toBe(path));

test.each([
  ['text/html; charset=euc-kr', '\x8c\x63', '똠'],
  ['text/html', '<meta charset=KS_C_5601-1987>\x8c\x63', '똠'],
  ['text/html; charset=big5', '\x9d\xef', '嘅'],
  ['text/html; charset=gb2312', '\xa2\xe3\x94\x39\xfc\x36', '€😀'],
  ['text/html; charset=ISO-8859-16', '\xba', 'ș'],
  ['text/html; charset=koi8-u', '\xae\xa4', 'ўє'],
  ['text/html; charset=Shift_JIS', '<meta charset=utf-8>\x93\xfa\x96\x7b', '日本'],
  ['text/html', '<meta http-equiv="Content-Type" content="text/html; charset=windows-1251">\xcc\xe8\xf0', 'Мир'],
  ['text/html; charset="ISO-8859-1"', '\x93caf\xe9\x94', '“café”'],
  ['text/html', `<!--${' '.repeat(2_000)}--><meta charset=latin1>caf\xe9`, 'café'],
  ['text/html', '<meta charset=utf-16>caf\xc3\xa9', 'café'],
  ['text/html; charset=unknown', 'caf\xc3\xa9', 'café'],
  ['text/html; charset=latin1', '\xff\xfeA\0B\0', 'AB'],
  ['text/html', 'caf\xc3\xa9\xe2\x80', 'café\ufffd'],
])('decodes %s (%#)', (contentType, bytes, text) => {
  expect(decodeHtml(Buffer.from(bytes, 'latin1'), contentType).replace(/<.*>/, '')).toBe(text);
});

test('chooses the first link outside the site, which may be under a path', () => {
  const text = 'http://club.example/social/@ann https://club.example/socialize, www.other.example';
  expect(findPreviewLink({ text }, 'https://club.example/social')?.href).toBe('https://club.example/socialize');
  expect(findPreviewLink({ text }, 'https://club.example')?.href).toBe('https://www.other.example/');
});
