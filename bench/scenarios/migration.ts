import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { MigrationRow } from '../../client/src/index.ts';
import { createClient } from '../../client/src/node.ts';
import { serverKey } from '../../test/support/server-api.ts';
import { atLeast, spreadOf, type Result } from '../harness.ts';
import { untilIdle } from '../measure/server.ts';
import { startNode, startProgram } from '../program.ts';
import type { Testbed } from '../testbed.ts';

const rowCount = 100_000;
const timeoutMs = 30 * 60_000;

/** 2% users, 18% follows, 40% posts over five years, of which a fifth are replies, and 40% likes. */
function* generateRows(count: number): Generator<MigrationRow> {
  const [users, follows, posts] = [count / 50, count * 0.18, count * 0.4];
  const userAt = (index: number) => (index * 7_919) % users;
  const dateOf = (index: number) => new Date(Date.UTC(2019, 0) + (index / posts) * 5 * 365 * 86_400_000);
  for (let id = 0; id < users; id++) yield { type: 'user', id, name: `Reader ${id}`, data: { username: `reader.${id}` } };
  for (let index = 0; index < follows; index++)
    yield { type: 'follow', follower: index % users, followee: (index + 1 + Math.floor(index / users)) % users };
  for (let id = 0; id < posts; id++) {
    const inReplyTo = id % 5 === 4 ? id - 3 : null;
    yield {
      type: 'post',
      id,
      author: userAt(id),
      text: `Review ${id} of a fine book`,
      data: { stars: id % 5 },
      createdAt: dateOf(id),
      inReplyTo,
    };
  }
  for (let post = 0; post < posts; post++) yield { type: 'like', user: userAt(post + 1), post, createdAt: dateOf(post) };
}

/**
 * Migrates the same rows into two empty systems: with `starling import --rows`, and with the client through the API.
 *
 * A reply must wait until its parent is on disk, whereas the baseline, one round of the `import` scenario, keeps no order.
 */
export async function measureMigration(testbed: Testbed): Promise<readonly Result[]> {
  const { folder, progress } = testbed;
  const file = join(folder, 'rows.jsonl');
  await pipeline(function* () {
    for (const row of generateRows(rowCount)) yield `${JSON.stringify(row)}\n`;
  }, createWriteStream(file));

  async function measure(name: string, migrate: (url: string, data: string) => Promise<void>) {
    progress(`migration: ${name}`);
    const data = join(folder, `migration-${name}`);
    const node = await startNode(data, `${data}.log`, [], undefined, { STARLING_SERVER_KEYS: serverKey });
    try {
      const startedAt = performance.now();
      await migrate(node.url, data);
      return { rate: (rowCount * 1_000) / (performance.now() - startedAt), peakMb: node.peakMb() };
    } finally {
      await node.stop();
    }
  }

  const command = await measure('command', (_, data) =>
    startProgram(['import', '--rows', file, '--data', data], `${file}.log`).succeeds(timeoutMs),
  );
  const api = await measure('api', async (url) => {
    const client = createClient({ url, serverKey });
    const { created } = await client.migrate(generateRows(rowCount));
    if (created !== rowCount) throw new Error(`only ${created} rows were migrated`);
    await client.request('{ postByExternalId(externalId: 0) { id } }');
  });
  const importRate = await measureImportRate(testbed);
  const about = { scenario: 'migration', notes: [`${rowCount} generated rows, one round`] };
  return [
    {
      ...about,
      title: 'migration through the API, against the import of tables',
      measured: spreadOf([api.rate / importRate]),
      unit: 'x',
      target: atLeast(0.7),
    },
    {
      ...about,
      title: 'migration through the API, against the command',
      measured: spreadOf([api.rate / command.rate]),
      unit: 'x',
      target: atLeast(0.5),
    },
    { ...about, title: 'migration through the API', measured: spreadOf([api.rate]), unit: 'rows/s' },
    { ...about, title: 'migration through the API, peak memory of the server', measured: spreadOf([api.peakMb]), unit: 'MB' },
  ];
}

/** Returns the commands per second of one round of the `import` scenario. */
async function measureImportRate(testbed: Testbed): Promise<number> {
  testbed.progress('migration: import of tables');
  const system = await testbed.startSystem('migration-import');
  await untilIdle([system]);
  const { commands, seconds } = await system.call('importFiles', { ...testbed.input, inFlight: testbed.sizes.commandsInFlight });
  await system.stop();
  return commands / seconds;
}
