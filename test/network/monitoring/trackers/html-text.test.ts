import { expect, test } from 'vitest';
import { htmlToText } from '../../../../src/network/model/html/html-text.ts';

test.each([
  ['<h1>Plan</h1>\n<ol start="3">\n<li>a<ul><li>b</li></ul></li>\n<li><p>c</p></li></ol>', 'Plan\n\n3. a\n  - b\n4. c'],
  ['<blockquote>a<br>b</blockquote>c', '> a\n> b\n\nc'],
  ['<pre>a\n  b</pre><script>c</script>&eacute;', 'a\n  b\n\né'],
  ['<a href="https://example.org/long/path">example.org/lo…</a>', 'https://example.org/long/path'],
  ['<a href="https://example.org/tags/tea">#<span>tea</span></a> <a href="javascript:x">y</a>', '#tea y'],
  ['<a href="https://example.org/?a=1&amp;b" title="a>b">plan</a>', 'plan (https://example.org/?a=1&b)'],
  ['This is <del>safe </del>dangerous, <s>https://a.example/</s>', 'This is ~~safe~~ dangerous, ~~ https://a.example/ ~~'],
  ['10<sup>-3</sup> H<sub>2</sub>O x<sup>n</sup>', '10⁻³ H₂O x^(n)'],
  [
    '<img src="https://a.example/1.png" alt="A feeder"> <img class="emoji" src="https://a.example/2" alt="🐦">',
    'A feeder (https://a.example/1.png) 🐦',
  ],
  ['<a href="https://a.example/"><img src="https://a.example/1.png" alt="Home"></a>', 'Home (https://a.example/)'],
  ['<a href="mailto:a@b.example">Write</a> <a href="mailto:a@b.example">a@b.example</a>', 'Write (mailto:a@b.example) a@b.example'],
  ['<a href="gemini://a.example/">My capsule</a>', 'My capsule (gemini://a.example/)'],
  ['#<a rel="tag" href="https://a.example/search?tag=tea">tea</a>', '#tea'],
  ['<p>a </p> <ul> <li>b</li> <li>c<br>\nd<br>  e</li> </ul> <p>&nbsp;</p> <p>f</p>', 'a\n\n- b\n- c\nd\n  e\n\nf'],
  [
    '<table>\n<thead>\n<tr>\n<th>Day</th>\n<th>Hour</th>\n</tr>\n</thead>\n<tbody>\n<tr>\n<td>Mon</td>\n<td>9</td>\n</tr>\n</tbody>\n</table>\nEnd',
    'Day | Hour\nMon | 9\n\nEnd',
  ],
  ['<blockquote><table><tr><td></td><td><p>a</p><p>b<br>c</p></td><td><p>d</p></td><tr><td>e</table></blockquote>', '> | a b c | d\n> e'],
])('%s becomes plain text', (html, text) => {
  expect(htmlToText(html)).toBe(text);
});
