import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { buildClientSchema, buildSchema, findBreakingChanges, getIntrospectionQuery } from 'graphql';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { commands } from '../../src/cli/command-line.ts';
import { helpText } from '../../src/cli/terminal/arguments.ts';
import { removed } from '../released/changes.mjs';
import { readReleased, releasedPath, releasedSets } from '../released/sets.ts';
import { outbox } from '../support/archives.ts';
import { gql, gqlResponse } from '../support/graphql-client.ts';
import { createLivedInData } from '../support/lived-in/lived-in-data.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { download } from '../support/images.ts';
import { runStarling, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';

// The public interface of the latest release can be extended, but only what changes.mjs declares may be removed. See test/released/README.md.

interface Contract {
  /** `MISSING` is replaced with a path that does not exist. */
  readonly exitCodes: readonly (readonly [commandLine: string, exitCode: number])[];
  readonly routes: Readonly<Record<string, string>>;
  /** The name and type of each metric of the process, which `offered-*.txt` lacks. */
  readonly metrics: readonly string[];
  readonly errors: readonly (readonly [query: string, code: string])[];
  /** These mutations are sent as the user "ada". */
  readonly userErrors: readonly (readonly [mutation: string, input: object, code: string])[];
}

const contract = JSON.parse(readReleased('contract.json')) as Contract;

let folder: TempDir;
let node: StarlingProcess;
let token: string;
beforeAll(async () => {
  folder = await createTempDir('contract');
  node = await startStarling({ dataDirectory: await createLivedInData(join(folder.path, 'data')) });
  token = await tokenOf(node.url, 'ada');
});
afterAll(async () => {
  await node?.stop();
  await folder.remove();
});

const latest = releasedSets.at(-1)!.name;
const offered = readReleased(`offered-${latest}.txt`).split('\n');

/** Returns the lines of `offered-*.txt` with this prefix, without the prefix. */
function offeredAs(kind: string): string[] {
  const lines = offered.filter((line) => line.startsWith(`${kind} `));
  expect(lines).not.toEqual([]);
  return lines.map((line) => line.slice(kind.length + 1));
}

/** Returns what `starling COMMAND --help` prints, without starting a process for each of some 50 commands. */
async function readHelp(command: string): Promise<string> {
  const [name, action] = command.split(' ');
  const module = await commands[name!]!.load();
  return helpText(('actions' in module ? module.actions[action ?? module.originalAction!]! : module).spec);
}

describe('the public interface of the latest release is preserved', () => {
  test('flags and variables', async () => {
    const helps = new Map<string, string>();
    for (const line of offeredAs('starling')) {
      const [command, flag] = line.split(/ (?=--)/) as [string, string];
      if (!helps.has(command)) helps.set(command, await readHelp(command));
      expect(helps.get(command)).toMatch(new RegExp(`^ +${flag.replace('=', ' [A-Z]+')}  `, 'm'));
    }
    expect([...helps.values()].join().match(/\w+/g)).toEqual(expect.arrayContaining(offeredAs('variable')));
  });

  test('metrics, REST routes and pages', async () => {
    const text = async (path: string) => (await download(node.url + path)).bytes.toString();
    expect((await text('/metrics')).match(/(?<=^# TYPE ).+/gm)).toEqual(
      expect.arrayContaining([...offeredAs('metric'), ...contract.metrics]),
    );
    const { paths } = JSON.parse(await text('/rest/openapi.json'));
    for (const route of offeredAs('rest')) expect(paths).toHaveProperty(route.split(' ').toReversed());
    for (const [path, type] of offeredAs('page').map((page) => page.split(' ')))
      expect(await download(node.url + path!), path).toMatchObject({
        status: 200,
        headers: { 'content-type': expect.stringContaining(type!) },
      });
  });

  test('the entry points and exports of both packages, the methods of the client, and the options of startStarling', async () => {
    const [entries, exports]: [string[], string[]] = [[], []];
    for (const manifest of ['package.json', 'client/package.json']) {
      const { name, exports: paths } = JSON.parse(await readFile(manifest, 'utf8'));
      entries.push(...Object.keys(paths).map((path) => `${name} ${path}`));
      const loaded = await import(createRequire(resolve(manifest)).resolve(name));
      exports.push(...Object.keys(loaded).map((key) => `${name} ${key}`));
      if (name !== 'starling-client') continue;
      const client = loaded.createClient({ url: node.url, serverKey: 'unused' });
      expect(offeredAs('client').filter((member) => !(member in client))).toEqual([]);
    }
    expect(entries).toEqual(expect.arrayContaining(offeredAs('entry')));
    expect(exports).toEqual(expect.arrayContaining(offeredAs('export')));
    const settings = await readFile('bin/settings.generated.d.ts', 'utf8');
    expect(settings.match(/(?<=^ +readonly )\w+(?=\?:)/gm)).toEqual(expect.arrayContaining(offeredAs('option')));
  });

  test('a program that was written for it runs unchanged, and prints the same', async () => {
    const args = [releasedPath(`program-${latest}.mjs`), join(folder.path, 'program'), '0'];
    const { stdout } = await promisify(execFile)(process.execPath, args, { timeout: 120_000 });
    expect(JSON.parse(stdout)).toMatchObject(JSON.parse(readReleased(`expected-${latest}.json`)).program);
  });
});

describe('the command line', () => {
  test.each(contract.exitCodes)('"starling %s" exits with %i', async (commandLine, exitCode) => {
    const args = commandLine.replaceAll('MISSING', join(folder.path, 'missing')).split(' ').filter(Boolean);
    expect(await runStarling(args)).toMatchObject({ exitCode });
  });
});

describe('the gateway', () => {
  test('has every type, field and argument of the latest release, except those that were removed on purpose', async () => {
    const schema = buildClientSchema(await gql(node.url, getIntrospectionQuery()));
    const changes = findBreakingChanges(buildSchema(readReleased(`schema-${latest}.graphql`)), schema);
    expect(changes.map(({ description }) => description.replace(/^(\w+) was removed\.$/, '$1')).toSorted()).toEqual(removed.toSorted());
  });

  test.each(Object.entries(contract.routes))('serves %s as %s', async (route, type) => {
    const response = await fetch(`${node.url}${route}`);
    expect(response.status).toBe(200);
    expect(response.headers.get('content-type')).toContain(type);
    await response.body?.cancel();
  });

  test.each(contract.errors)('rejects %s with %s', async (query, code) => {
    expect((await gqlResponse(node.url, query)).errors).toMatchObject([{ extensions: { code } }]);
  });

  test.each(contract.userErrors)('rejects %s %j with %s', async (mutation, input, code) => {
    const type = `${mutation[0]!.toUpperCase()}${mutation.slice(1)}Input`;
    const document = `mutation ($input: ${type}!) { ${mutation}(input: $input) { userErrors { code } } }`;
    expect(await gql(node.url, document, { input }, token)).toEqual({ [mutation]: { userErrors: [{ code }] } });
  });
});

describe('output for scripts', () => {
  const run = async (...args: string[]) => (await runStarling([...args, '--data', join(folder.path, 'data')])).output;
  /** Ignores the progress lines around the JSON. */
  const json = async (...args: string[]) => JSON.parse(/^\{$.*^\}$/ms.exec(await run(...args, '--json'))![0]);

  test('status --json keeps its keys', async () => {
    const status = await json('status');
    const paths = ['running', 'healthy', 'problems', 'log.copies', 'pictures.stored.bytes', 'pictures.away', 'nodes.0.phase'];
    for (const path of paths) expect(status).toHaveProperty(path);
    for (const key of ['lagEvents', 'stoppedBy', 'waitsFor', 'heldBy']) expect(status.projections[0]).toHaveProperty(key);
  });

  test('verify --json keeps the names of its sections, counts and faults', async () => {
    const { looked, faults } = await json('verify', '--media');
    const counts = ['pictures.in use', 'home timelines.of users', 'read models.network at commit', 'read models.kinds of events in runs'];
    for (const path of counts) expect(looked).toHaveProperty(path.split('.'));
    const sections = { doubledCommands: 'log', marks: 'read models', entriesDoubled: 'home timelines', mediaUnknown: 'pictures' };
    for (const [kind, section] of Object.entries(sections))
      expect(faults).toContainEqual({ kind, section, says: expect.any(String), count: 0, examples: [] });
  });

  test('import --report keeps its columns and reasons, although the terminal words them differently', async () => {
    const [posts, report] = [join(folder.path, 'outbox.json'), join(folder.path, 'report.csv')];
    await writeFile(posts, outbox('importer', { content: 'Public' }, { content: 'Direct', to: [] }));
    expect(await run('import', '--posts', posts, '--report', report)).toContain('posts with an unsupported audience (1)');
    expect(await readFile(report, 'utf8')).toMatch(
      /^\uFEFF"reason","count","item"\r\n"direct posts and posts for an audience that Starling does not have","1",/,
    );
  });
});
