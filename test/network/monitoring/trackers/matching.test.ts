import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { openTrackFile } from '../../../../src/cli/output/track-file.ts';
import { Matcher, parseKeywords } from '../../../../src/network/monitoring/trackers/matcher.ts';
import { htmlToText } from '../../../../src/network/model/html/html-text.ts';
import { parseExternalSources } from '../../../../src/config/addresses/sources.ts';
import { canForwardToken } from '../../../../src/network/monitoring/trackers/sources/web-socket.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { csvLine } from '../../../../src/network/model/export/csv.ts';

describe('keywords', () => {
  test.each([
    ['moth', 'A MOTH in the relay', true],
    ['moth', 'mothers', false],
    ['zoë', 'Zoe was here', true],
    ['hello world', 'He said: Hello, world!', true],
    ['hello world', 'hello small world', false],
    ['#cats', 'I like #Cats', true],
    ['#cats', 'I like cats', false],
    ['cats', 'I like #cats', true],
    ['静か', '今日の海は静かです。', true],
    ['海静', '今日の海は静かです。', false],
    ['пиво', 'Пиво!', true],
    ['example', 'see https://example.org/', false],
  ])('%s in "%s": %s', (keyword, text, isFound) => {
    const matcher = new Matcher([{ id: 'one', track: [keyword] }]);
    expect([...matcher.match({ text })]).toEqual(isFound ? ['one'] : []);
  });

  test('match every applicable tracker exactly once', () => {
    const matcher = new Matcher([
      { id: 'one', track: ['a b', 'a', '#tag'] },
      { id: 'two', track: ['a b'] },
      { id: 'three', track: ['c'] },
    ]);
    expect([...matcher.match({ text: 'a b a b #tag' })].toSorted()).toEqual(['one', 'two']);
  });

  test('are rejected if they have no letter, are too long, or number zero or too many', () => {
    expect(parseKeywords(['  two   words ', 'two words', '#Tag'])).toEqual(['two words', '#Tag']);
    for (const bad of [[], ['!?'], [''], ['#'], ['x'.repeat(101)], Array.from({ length: 101 }, (_, index) => `w${index}`)])
      expect(parseKeywords(bad)).toBeUndefined();
  });
});

test('parses named sources, and infers each type from its URL or path', () => {
  expect(
    parseExternalSources('sky=wss://a.example/subscribe|wss://b.example/subscribe, toot=https://token@m.example, log=/var/log/x.ndjson'),
  ).toEqual([
    { name: 'sky', type: 'BLUESKY_JETSTREAM', addresses: ['wss://a.example/subscribe', 'wss://b.example/subscribe'] },
    { name: 'toot', type: 'MASTODON_STREAMING', addresses: ['https://token@m.example'] },
    { name: 'log', type: 'NDJSON_FILE', addresses: ['/var/log/x.ndjson'] },
  ]);
  expect(() => parseExternalSources('wss://a.example')).toThrow('must have the form NAME=ADDRESS');
});

test('converts Mastodon HTML to plain text', () => {
  const html = '<p>One &amp; <a href="https://x.example">two</a><br />three</p><p>&lt;script&gt; &#39;</p>';
  expect(htmlToText(html)).toBe("One & two (https://x.example)\nthree\n\n<script> '");
});

test.each([
  ['wss://m.example/a', 'wss://m.example/b', true],
  ['wss://m.example', 'wss://streaming.m.example', true],
  ['wss://m.example', 'ws://streaming.m.example', false],
  ['wss://m.example', 'wss://them.example', false],
  ['wss://m.example', 'wss://m.example.org', false],
  ['wss://m.example', 'wss://m.example:8443', false],
])('a token for %s can be forwarded to %s: %s', (from, to, isAllowed) => {
  expect(canForwardToken(new URL(from), new URL(to))).toBe(isAllowed);
});

describe('the output file of tracked messages', () => {
  test.each([
    ['=3*7', "'=3*7"],
    ['a price\n=3*7;a', "a price\n'=3*7;a"],
    ['a;=3*7', "a;'=3*7"],
    ['a\t＠sum', "a\t'＠sum"],
    [' -1\r\n@b', "' -1\r\n'@b"],
    ['a;"=3*7&"', `a;'""=3*7&""`],
    ['1 = 1, see you ;-)', '1 = 1, see you ;-)'],
  ])('escapes spreadsheet formulas in %j', (text, cell) => {
    expect(csvLine([text])).toBe(`"${cell}"\r\n`);
  });

  const message = (text: string) => ({ id: '1', authorId: 'eve', authorName: 'eve', text, createdAt: 0 });

  test.each(['kept.csv', 'kept.ndjson'])('%s is appended to by a later run', async (name) => {
    const path = join(await tempDir(), name);
    for (const text of ['one', 'two \u202e']) {
      const file = await openTrackFile(path);
      await file.write([message(text)]);
      await file.close();
    }
    const time = '1970-01-01T00:00:00.000Z';
    expect(await readFile(path, 'utf8')).toBe(
      name.endsWith('csv')
        ? `\uFEFF"time","author","text","id"\r\n"${time}","eve","one","1"\r\n"${time}","eve","two \u202e","1"\r\n`
        : `{"time":"${time}","author":"eve","text":"one","id":"1"}\n{"time":"${time}","author":"eve","text":"two \\u202e","id":"1"}\n`,
    );
  });

  test('is rejected if it has unrelated content or an invalid path', async () => {
    const path = join(await tempDir(), 'kept.csv');
    await writeFile(path, 'time;author;text;id\n');
    await expect(openTrackFile(path)).rejects.toThrow('was not written by this command');
    await expect(openTrackFile(join(path, 'below.csv'))).rejects.toThrow('--out: ENOTDIR');
    expect(await readFile(path, 'utf8')).toBe('time;author;text;id\n');
  });
});
