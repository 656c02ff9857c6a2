import { expect, test } from 'vitest';
import { htmlToText } from '../../../../src/network/model/html-text.ts';

test.each([
  ['<h1>Plan</h1>\n<ol start="3">\n<li>a<ul><li>b</li></ul></li>\n<li><p>c</p></li></ol>', 'Plan\n\n3. a\n  - b\n4. c'],
  ['<blockquote>a<br>b</blockquote>c', '> a\n> b\n\nc'],
  ['<pre>a\n  b</pre><script>c</script>&eacute;', 'a\n  b\n\né'],
  ['<a href="https://example.org/long/path">example.org/lo…</a>', 'https://example.org/long/path'],
  ['<a href="https://example.org/tags/tea">#<span>tea</span></a> <a href="javascript:x">y</a>', '#tea y'],
  ['<a href="https://example.org/?a=1&amp;b" title="a>b">plan</a>', 'plan (https://example.org/?a=1&b)'],
])('%s becomes plain text', (html, text) => {
  expect(htmlToText(html)).toBe(text);
});
