import { readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { freshData } from '../support/fresh-data.ts';
import { gql, register } from '../support/graphql-client.ts';
import { livedInData } from '../support/lived-in/lived-in-data.ts';
import { endOrphans, runStarling, startStarling, type StarlingOptions, type StarlingProcess } from '../support/starling-process.ts';
import { createTempDir, tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

const count = '{ statistics { amount } publicTimeline(first: 1) { edges { node { id } } } }';

async function start(options: StarlingOptions): Promise<StarlingProcess> {
  const node = await startStarling(options);
  onTestFinished(async () => {
    await node.stop();
    await endOrphans(options.dataDirectory);
  });
  return node;
}

describe('the command line', () => {
  test.each(['start', 'import', 'replay', 'backup', 'restore', 'status', 'actors', 'cluster'])('prints help for %s', async (command) => {
    const help = await runStarling([command, '--help']);
    expect(help).toMatchObject({ exitCode: 0, output: expect.stringContaining(`Usage: starling ${command}`) });
    expect((await runStarling(['help', command])).output).toBe(help.output);
  });

  test.each([
    [['--version'], 0, /^starling \d+\.\d+\.\d+( \([0-9a-f]{7,}\))?\n$/],
    [['--help'], 0, /Usage: starling COMMAND/],
    [[], 2, /Usage: starling COMMAND/],
    [['strat'], 2, /unknown command "strat"; did you mean start\?\nSee: starling --help/],
    [['--port', '1'], 2, /put the command before --port, as in: starling start --port/],
    [['start', '--prt', '1'], 2, /unknown option --prt; did you mean --port\?\nSee: starling start --help/],
    [['start', '--port', 'x'], 2, /--port: "x" is not a port/],
    [['replay', 'netwrok'], 2, /unknown projection "netwrok" \(available: .+\); did you mean network\?/],
    [['replay', '--rollback', '--force'], 2, /cannot be used together/],
    [['import'], 2, /nothing to import: pass --follows FILE/],
    [['import', '--follows', 'x', '--password', 'short'], 2, /--password: expected 8 to 256 characters/],
    [['import', '--follows', 'x', '--in-flight', '0'], 2, /--in-flight: "0" is not a whole number from 1 to 1024/],
    [['backup'], 2, /missing argument FILE/],
    [['status', '--data', '/nowhere/at/all'], 1, /Starling is not running on \/nowhere\/at\/all/],
    [['start', '--data', '/dev/null/x'], 1, /cannot be used: it is not a directory/],
    [['start', '--data', '/proc/x'], 1, /cannot be used: it cannot be created at that path/],
  ])('given %j, exits with %i', async (args, exitCode, output) => {
    expect(await runStarling(args)).toMatchObject({ exitCode, output: expect.stringMatching(output) });
  });

  test('warns about an unknown variable and continues', async () => {
    const result = await runStarling(['status', '--data', '/nowhere'], { env: { STARLING_DATABASE_URL: 'postgresql:///x' } });
    expect(result.output).toMatch(
      /ignoring unknown setting STARLING_DATABASE_URL; did you mean DATABASE_URL\?[\s\S]*Starling is not running/,
    );
  });

  test('prints the required version on an old Node.js', async () => {
    const pretend = "Object.defineProperty(process, 'versions', { value: { ...process.versions, node: '24.12.0' } })";
    const options = { env: { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(pretend)}` } };
    expect(await runStarling(['--version'], options)).toEqual({
      exitCode: 1,
      output: expect.stringMatching(/^starling: Node 26 or later is needed, and this is 24\.12\.0: .+\n$/),
    });
  });
});

describe('a running Starling', () => {
  test('prints its URLs, holds its directory and port exclusively, and stops cleanly', async () => {
    const dataDirectory = join(await tempDir('cli'), 'data');
    const node = await start({ dataDirectory, args: ['--demo'] });
    for (const part of [
      'GraphiQL',
      '/healthz',
      '/readyz',
      '/metrics',
      'Log in as any of them, such as "june_moves", with the password "murmuration"',
    ]) {
      // The output arrives line by line.
      await eventually(() => node.output().includes(part), `the output contains ${part}`);
    }
    const { login } = await gql(
      node.url,
      'mutation { login(input: { handle: "june_moves", password: "murmuration" }) { token userErrors { code } } }',
    );
    expect(login).toEqual({ token: expect.any(String), userErrors: [] });
    // GraphiQL's example mutation also works in the demo.
    const [firstSteps] = /mutation Register \{[\s\S]*?\n\}/.exec(await (await fetch(`${node.url}/graphiql`)).text())!;
    expect((await gql(node.url, firstSteps)).register).toMatchObject({ token: expect.any(String), userErrors: [] });

    const status = JSON.parse((await runStarling(['status', '--json', '--data', dataDirectory])).output) as Record<string, unknown>;
    expect(status).toMatchObject({
      running: true,
      healthy: true,
      node: { pid: node.pid, roles: ['gateway', 'actors', 'projections'] },
      gateway: { url: node.url },
    });

    const second = await runStarling(['start', '--data', dataDirectory, '--port', '0']);
    expect(second).toMatchObject({
      exitCode: 1,
      output: expect.stringContaining(`${dataDirectory} is in use by another process (pid ${node.pid})`),
    });

    const other = await createTempDir('other');
    const taken = await runStarling(['start', '--data', other.path, '--port', new URL(node.url).port]);
    expect(taken).toMatchObject({
      exitCode: 1,
      output: expect.stringMatching(/Port \d+ on 127\.0\.0\.1 is already in use\. Choose another port/),
    });
    // The failed start must not write anything permanent to the log, such as a run.
    expect(await readdir(other.path)).not.toContain('log');
    await other.remove();

    expect(await node.stop('SIGINT')).toBe(0);
    expect(await readdir(join(dataDirectory, 'postgres', 'cluster'))).not.toContain('postmaster.pid');
    expect(await runStarling(['status', '--json', '--data', dataDirectory])).toEqual({
      exitCode: 1,
      output: '{"running":false,"starting":false,"healthy":false}\n',
    });

    const again = await start({ dataDirectory, args: ['--demo'] });
    await eventually(() => again.output().includes('Resumed the demo with 35 users'), 'the demo resumes');
    const { statistics } = await gql(again.url, count);
    await eventually(async () => (await gql(again.url, count)).statistics.amount > statistics.amount, 'the demo creates an event', 20_000);
    expect(await again.stop('SIGTERM')).toBe(0);
  });

  test("ignores --demo on a site with real users, even if one has a demo user's handle", async () => {
    const dataDirectory = await freshData('cli');
    const node = await start({ dataDirectory });
    await register(node.url, 'june_moves');
    expect(await node.stop()).toBe(0);
    const again = await start({ dataDirectory, args: ['--demo'] });
    await eventually(() => again.output().includes('This system already has real users, so --demo has no effect'), 'the notice is printed');
    expect((await gql(again.url, '{ user(handle: "lukas_b") { id } }')).user).toBeNull();
    expect(await again.stop()).toBe(0);
  });

  test('restarts after kill -9 despite the leftover lock, socket and PostgreSQL', async () => {
    const dataDirectory = await livedInData('cli');
    const node = await start({ dataDirectory });
    await register(node.url, 'alma');
    const before = await gql(node.url, count);
    await node.kill();
    const left = (await readdir(dataDirectory)).filter((name) => name.startsWith('lock.') || name === 'control.sock');
    expect(left).toHaveLength(3);
    expect(await readdir(join(dataDirectory, 'postgres', 'cluster'))).toContain('postmaster.pid');
    expect((await runStarling(['status', '--data', dataDirectory])).exitCode).toBe(1);

    const again = await start({ dataDirectory });
    const after = await gql(again.url, count);
    expect(after.statistics.amount).toBeGreaterThanOrEqual(before.statistics.amount);
    expect(await again.stop()).toBe(0);
  });

  test('rejects a data directory with a newer or invalid version', async () => {
    const dataDirectory = await tempDir('cli');
    await writeFile(join(dataDirectory, 'version'), '3\n');
    expect(await runStarling(['start', '--data', dataDirectory, '--port', '0'])).toMatchObject({
      exitCode: 1,
      output: expect.stringContaining('use the newer version that wrote it'),
    });
    await writeFile(join(dataDirectory, 'version'), 'mine');
    expect(await runStarling(['start', '--data', dataDirectory, '--port', '0'])).toMatchObject({
      exitCode: 1,
      output: expect.stringContaining('is damaged'),
    });
    expect(await readFile(join(dataDirectory, 'version'), 'utf8')).toBe('mine');
  });

  test.each([
    ['NATS_URL', 'nats://me:secret@127.0.0.1:1', /cannot connect to NATS at nats:\/\/127\.0\.0\.1:1/],
    [
      'DATABASE_URL',
      'postgresql://me:secret@127.0.0.1:1/x',
      /DATABASE_URL: PostgreSQL is not available \(ECONNREFUSED\): start that server/,
    ],
  ])('reports an unreachable %s without printing its password', async (name, url, message) => {
    const dataDirectory = join(await tempDir('cli'), 'data');
    const finished = await runStarling(['start', '--data', dataDirectory, '--port', '0'], { env: { [name]: url } });
    expect(finished).toMatchObject({ exitCode: 1, output: expect.stringMatching(message) });
    expect(finished.output).not.toContain('secret');
  });
});
