import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createLivedInData } from '../support/lived-in/lived-in-data.ts';
import { gql } from '../support/graphql-client.ts';
import { readPage } from '../support/page-links.ts';
import { endOrphans, runStarling, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

let directory: TempDir;
let starling: StarlingProcess;
let dataDirectory: string;
beforeAll(async () => {
  directory = await createTempDir('load');
  dataDirectory = await createLivedInData(join(directory.path, 'data'));
  starling = await startStarling({ dataDirectory });
});
afterAll(async () => {
  await starling?.stop();
  await endOrphans(directory.path);
  await directory.remove();
});

const load = (...args: string[]) =>
  runStarling(['load', '--url', starling.url, '--users', '10', '--duration', '2', '--ramp', '0', ...args]);
const inFolder = (name: string) => join(directory.path, name);

test('reconnecting subscribers receive exactly their timelines', async () => {
  const { exitCode, output } = await load(
    '--scenario',
    'reconnect',
    '--rate',
    '30',
    '--records',
    inFolder('records'),
    '--out',
    inFolder('r.json'),
  );
  expect(exitCode, output).toBe(0);
  const { whole, perSecond, pushesMissing } = JSON.parse(await readFile(inFolder('r.json'), 'utf8'));
  expect(whole).toMatchObject({ errors: {}, refusals: {} });
  expect(whole.operations.post.count).toBeGreaterThan(10);
  expect(whole.pushes.count).toBeGreaterThan(10);
  expect([perSecond.length, pushesMissing]).toEqual([expect.any(Number), 0]);

  const records = ['--acknowledged', inFolder('records/acknowledged.ndjson'), '--pushes', inFolder('records/pushes.ndjson')];
  const verified = await runStarling(['verify', '--json', '--data', dataDirectory, ...records]);
  expect(verified.exitCode, verified.output).toBe(0);
});

test('the replay scenario uses the given follows and posts', async () => {
  const files = ['--follows', join(root, 'examples/follows.csv'), '--posts', join(root, 'examples/posts.csv')];
  const { exitCode, output } = await load('--json', '--seed', '3', '--rate', '20', '--scenario', 'replay', ...files);
  expect(exitCode, output).toBe(0);
  const { beginning, whole } = JSON.parse(output.slice(output.indexOf('{')));
  expect(beginning.operations.follow.count).toBeGreaterThan(10);
  expect(whole.operations.post.count).toBeGreaterThan(5);
});

describe('a custom scenario', () => {
  const runFile = async (name: string, text: string, ...args: string[]) => {
    await writeFile(inFolder(name), text);
    return load('--json', '--seed', '2', '--scenario', inFolder(name), ...args);
  };

  test('from docs/lab/load-testing.md runs, and its users reply to each other', async () => {
    const [, text] = /```ts\n([\s\S]+?)```/.exec(readPage('docs/lab/load-testing.md'))!;
    const { exitCode, output } = await runFile('mine.ts', text!, '--rate', '50');
    expect(exitCode, output).toBe(0);
    const { publicTimeline } = await gql<{ publicTimeline: { edges: { node: { text: string; author: { handle: string } } }[] } }>(
      starling.url,
      '{ publicTimeline(first: 100) { edges { node { text author { handle } } } } }',
    );
    const replies = publicTimeline.edges.map(({ node }) => node).filter(({ text: message }) => message.startsWith('I agree with'));
    expect(replies.length).toBeGreaterThan(0);
    expect(replies.filter(({ text: message, author }) => message.endsWith(` ${author.handle}`))).toEqual([]);
  });

  test('warms up without measuring, and skips actions while too many are in flight', async () => {
    const text = `let inFlight = 0;
      export async function act(user) {
        if (++inFlight > 2) throw new Error('too many actions');
        await user.ask('ping', '{ __typename }');
        inFlight--;
      }`;
    const limits = ['--rate', '5000', '--in-flight', '2', '--warm-up', '30', '--duration', '1'];
    const { exitCode, output } = await runFile('limited.js', text, ...limits);
    expect(exitCode, output).toBe(0);
    const { beginning, leftOut } = JSON.parse(output.slice(output.indexOf('{')));
    expect(beginning.operations.ping.count).toBe(30);
    expect(leftOut).toBeGreaterThan(0);
  });

  test.each([
    ['wrong.js', 'export const act = async (user) => {\n  await user.pots();\n};', /pots is not a function.*wrong\.js:2/],
    ['wrong.ts', 'const one: number = 1;\nexport const act = async () => {\n  nothing(one);\n};', /nothing is not defined.*wrong\.ts:3/],
    ['half.js', 'export const act = async (user) => {\n', /half\.js:2/],
    ['empty.js', 'export const other = 1;\n', /neither a function "begin" nor/],
  ])('reports where an error is: %s', async (name, text, message) => {
    const { exitCode, output } = await runFile(name, text);
    expect(exitCode).toBeGreaterThan(0);
    expect(output).toMatch(message);
  });
});

test('reports an unreachable gateway or unknown scenario before starting', async () => {
  const nowhere = await runStarling(['load', '--url', 'http://127.0.0.1:1']);
  expect(nowhere).toMatchObject({
    exitCode: 1,
    output: expect.stringContaining('no Starling gateway responds at http://127.0.0.1:1 (ECONNREFUSED)'),
  });
  expect(await load('--scenario', 'mux')).toMatchObject({ exitCode: 2, output: expect.stringContaining('did you mean mix?') });
});
