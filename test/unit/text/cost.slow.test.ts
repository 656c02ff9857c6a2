import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { describeDevice } from '../../../src/gateway/sessions/device.ts';
import { findFirstRow } from '../../../src/import/text/layout.ts';
import { parseEndpoint } from '../../../src/network/feeds/web-push/endpoint.ts';
import { toPattern } from '../../../src/network/graph/filters/patterns.ts';
import { htmlToText } from '../../../src/network/model/html/html-text.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { seed } from '../../support/seeds.ts';

// Ten times the text costs a linear function ten times the CPU time, and a quadratic one a hundred times. No absolute speed is asserted.

const [small, large, ratioMax] = [3_000, 30_000, 40];
/** Shorter measurements are mostly noise. */
const significantMs = 30;

const repeated =
  (unit: string, prefix = 'a') =>
  (length: number) =>
    `${prefix}${unit.repeat(length / unit.length)}\u0001!`;
const distinct = (length: number) => Array.from({ length }, (_, index) => String.fromCodePoint(0x4e00 + (index % 20_000))).join('');
const units = [' ', '\n', 'a', '.', '-', '/', '@a', '#', '(', '\u200d', '\u0301', '\u0316', '\uff9e', 'ﷺ', '🇩', '<b>', 'http://', 'www.'];
const random = seededRandom(seed);
const pick = () => units[Math.floor(random.float() * units.length)]!;

const inputs: ((length: number) => string)[] = [
  (length) => `a${'\u0301'.repeat(length / 2)}${'\u0316'.repeat(length / 2)}`,
  (length) => `https://${distinct(length)}.example/`,
  (length) => `<a href="http://${distinct(length)}.example/">link</a>`,
  (length) => '<b>'.repeat(length / 3) + '</i>'.repeat(length / 4),
  repeated('\u0301\uff9e'),
  repeated('Macintosh '),
  repeated(' ', 'name\n'),
  repeated('(', 'http://a.example/'),
  ...Array.from({ length: 6 }, () => repeated(pick() + pick(), pick())),
];

type Parse = (text: string, ...others: never[]) => unknown;

/** The further arguments. Other functions that need any do not take users' text. */
const others: Readonly<Record<string, unknown[]>> = {
  hasMoreGraphemes: [large],
  isLongerThan: [small / 2],
  normalize: ['NFKC'],
  overflowOffset: [small / 2],
  parseEndpoint: [[]],
  resembles: ['Some other text'],
  shorten: [large, Infinity],
  shortenLocalMentions: ['https://a.example'],
  htmlToText: [{}],
  parseUrl: [undefined],
  findFirstRow: [() => false],
};

const takesNoText = ['decodeFile', 'encodingOf', 'formatMinute'];
const files = readdirSync('src/text');
const modules = await Promise.all(files.map((file) => import(`../../../src/text/${file.replace('.ts', '')}.ts`)));
const functions = [...modules, { describeDevice, findFirstRow, htmlToText, parseEndpoint, toPattern }]
  .flatMap((module: object) => Object.entries(module))
  .filter(([name]) => !takesNoText.includes(name))
  .filter((entry): entry is [string, Parse] => typeof entry[1] === 'function' && entry[1].length <= 1 + (others[entry[0]]?.length ?? 0));

function cpuMs(work: () => unknown): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000;
}

test.for(functions)(`%s takes linear time (seed ${seed})`, ([name, parse]) => {
  const measure = (text: string) => cpuMs(() => parse(text, ...((others[name] ?? []) as never[])));
  // Compilation and garbage collection can inflate a measurement, so only one that repeats counts.
  const isSuperlinear = (create: (length: number) => string) =>
    [1, 2, 3].every(() => {
      const ms = measure(create(large));
      return ms > significantMs && ms > ratioMax * measure(create(small));
    });
  expect(inputs.filter(isSuperlinear).map((create) => create(12))).toEqual([]);
});
