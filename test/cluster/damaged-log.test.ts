import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { rewinds } from '../../src/network/instance/rewinds/setting.ts';
import { openLogToRead } from '../../src/operations/log-copy/log-address.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { newDatabaseUrl } from '../support/small-site.ts';
import { runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { signUp, userClient } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';

type Environment = Record<string, string>;

async function run(expected: number, env: Environment, ...args: string[]): Promise<string> {
  const { exitCode, output } = await runStarling(args, { env, timeoutMs: 60_000 });
  expect(exitCode, output).toBe(expected);
  return output;
}

async function flipBitOf(text: string, store: string): Promise<void> {
  for (const name of (await readdir(store, { recursive: true })).filter((each) => each.endsWith('.blk'))) {
    const bytes = await readFile(join(store, name));
    if (!bytes.includes(text)) continue;
    bytes[bytes.indexOf(text)]! ^= 1;
    await writeFile(join(store, name), bytes);
  }
}

async function countRewinds(directory: string): Promise<number> {
  const { log } = await openLogToRead({ engine: 'lmdb', directory }, { clock: systemClock, random: systemRandom, logger: silentLogger });
  return (await rewinds.read(log).finally(() => log.close())).value.length;
}

// After a clean stop, NATS skips a damaged message. After a crash, it also drops those that follow.
test.for([
  ['a gap', 'stop', ['Written after the backup']],
  ["a gap at the end of a member's stream", 'stop', []],
  ['a lost end', 'kill', []],
] as const)('a log in JetStream with %s is backed up, repaired and restored without loss', { timeout: 240_000 }, async ([, end, later]) => {
  const [folder, nats, postgres] = await Promise.all([tempDir('damage'), startNatsServer({ jetStream: true }), startTestPostgres()]);
  onTestFinished(async () => void (await Promise.all([nats.remove(), postgres.stop()])));
  const at = (name: string) => join(folder, name);
  const newCluster = async (space: string) => ({
    STARLING_LOG: 'jetstream',
    STARLING_SPACE: space,
    NATS_URL: nats.url,
    DATABASE_URL: await newDatabaseUrl(postgres),
  });
  async function start(env: Environment) {
    const node = await startStarling({ dataDirectory: at('node'), env });
    onTestFinished(() => node.kill());
    await eventually(async () => (await fetch(`${node.url}/readyz`)).ok, 'the node is ready', 60_000);
    return node;
  }

  const original = await newCluster('original');
  const first = await start(original);
  const [ada] = await signUp(first.url, 'ada');
  const posts = [await ada.post('Zugzwang')];
  await first.stop();
  await run(0, original, 'backup', at('sound.tar.gz'));
  for (const text of later) {
    const node = await start(original);
    posts.push(await userClient(node.url, 'ada', ada.token).post(text));
    await node.stop();
  }
  await nats[end]();
  await flipBitOf('Zugzwang', nats.store);
  await nats.restart();

  expect(await run(1, original, 'backup', at('damaged.tar.gz'))).toMatch(/commit \d+ is missing.*NOT SOUND/s);
  expect(await run(1, original, 'status')).toContain('the event log is damaged');
  const repaired = await newCluster('repaired');
  expect(await run(1, repaired, 'restore', at('damaged.tar.gz'))).toContain('repair it in a data directory first');

  const single = { STARLING_DATA: at('data') };
  await run(0, single, 'restore', at('damaged.tar.gz'));
  await run(0, single, 'log', 'repair', '--from', at('sound.tar.gz'));
  expect(await countRewinds(at('data'))).toBe(1);
  await run(0, single, 'backup', at('repaired.tar.gz'));
  await run(0, repaired, 'restore', at('repaired.tar.gz'));

  const again = userClient((await start(repaired)).url, 'ada', ada.token);
  await again.post('Still logged in');
  const found = await Promise.all(posts.map(({ id }) => again.ask(`{ post(id: "${id}") { text } }`)));
  expect(found).toEqual(['Zugzwang', ...later].map((text) => ({ post: { text } })));
  await run(0, repaired, 'verify');
});
