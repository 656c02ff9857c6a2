import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { EventLog } from '../../src/events/event-log.ts';
import { newLogId, type StreamName } from '../../src/events/ids.ts';
import { createMemoryLog } from '../../src/events/memory-log.ts';
import { packEventPosition } from '../../src/events/position.ts';
import { eventTypes } from '../../src/network/events.ts';
import { rewindCheckpoint } from '../../src/network/model/jobs/checkpoints.ts';
import { consumerJob } from '../../src/network/model/jobs/consume.ts';
import type { ConsumerSteps, LogConsumer } from '../../src/network/model/jobs/log-consumer.ts';
import { consumers } from '../../src/network/registry.ts';
import { projections, stateTableSql } from '../../src/network/tables.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { migrateSchema } from '../../src/projections/migrate-schema.ts';
import type { CaughtUp } from '../../src/projections/runner/caught-up.ts';
import { startTestPostgres, type TestPostgres } from '../support/postgres.ts';
import { runOnce } from '../support/run-job.ts';

// Runs the loop with the table and the policies of every registered consumer. Its steps are replaced by ones that save each commit's label.

let postgres: TestPostgres;

beforeAll(async () => {
  postgres = await startTestPostgres();
  const { database } = (postgres = { ...postgres, ...(await postgres.createDatabase()) });
  await migrateSchema(database, stateTableSql);
  await database.query({ text: 'create table saved (number serial, log_id text, label text)' });
});
afterAll(() => postgres?.stop());

const stream = 'labels' as StreamName;

async function append(log: EventLog, ...labels: string[]): Promise<void> {
  for (const domain of labels)
    await log.append(stream, await log.head(stream), { time: 1, events: [{ type: 'DomainRuleRemoved', domain }] });
}

function createSite(consumer: LogConsumer) {
  const { database } = postgres;
  const id = newLogId(systemRandom);
  const saving: ConsumerSteps<readonly string[]> = {
    after: ['network'],
    commitsMax: 2,
    collect: (commits) => commits.map(({ events: [event] }) => (event.type === 'DomainRuleRemoved' ? event.domain : '')),
    async save(db, labels) {
      for (const label of labels) await db.query({ text: 'insert into saved (log_id, label) values ($1, $2)', values: [id, label] });
    },
  };
  return {
    id,
    saving,
    /** Every call returns another copy of the same log. */
    async logWith(...labels: string[]): Promise<EventLog> {
      const log = createMemoryLog({ eventTypes, random: systemRandom, id });
      await append(log, ...labels);
      return log;
    },
    gateway(log: EventLog, steps: Partial<typeof saving> = {}, waitFor: CaughtUp['waitFor'] = async () => true) {
      const ports = { log, database, clock: systemClock, caughtUp: { waitFor }, systemStreams: { projections } };
      return consumerJob(consumer, { ...saving, ...steps }, ports);
    },
    async saved(): Promise<string> {
      const rows = await database.query<{ label: string }>({
        text: 'select label from saved where log_id = $1 order by number',
        values: [id],
      });
      return rows.map(({ label }) => label).join('');
    },
  };
}

/** Returns a site whose consumer started on an empty log, which has since received `labels`. */
async function startSite(consumer: LogConsumer, ...labels: string[]) {
  const site = createSite(consumer);
  const log = await site.logWith();
  await site.gateway(log).prepare!();
  await append(log, ...labels);
  return { ...site, log };
}

const fromBeginning: LogConsumer = {
  ...consumers[0]!,
  name: 'one that starts at the beginning',
  afterLostCheckpoint: 'start-at-beginning',
};

describe.for([...consumers, fromBeginning])('the consumer of $name', (consumer) => {
  test('starts where it declares if its checkpoint is missing, and misses nothing after that', async () => {
    const { logWith, gateway, saved } = createSite(consumer);
    const log = await logWith('a');
    const job = gateway(log);
    await job.prepare!();
    await append(log, 'b');
    await runOnce(job);
    expect(await saved()).toBe(consumer.afterLostCheckpoint === 'start-at-end' ? 'b' : 'ab');
  });

  test('saves each commit once and in order when two gateways compete', async () => {
    const { log, gateway, saving, saved } = await startSite(consumer, ...'abcde');
    // The second gateway overtakes the first while that is collecting.
    await runOnce(gateway(log, { collect: (commits) => runOnce(gateway(log)).then(() => saving.collect(commits)) }));
    await append(log, ...'fghij');
    await Promise.all([runOnce(gateway(log)), runOnce(gateway(log))]);
    await runOnce(gateway(log));
    expect(await saved()).toBe('abcdefghij');
  });

  test('neither loses nor repeats a commit after a crash between saving and committing', async () => {
    const { log, gateway, saving, saved } = await startSite(consumer, ...'abcde');
    const crashing = gateway(log, {
      async save(db, labels) {
        await saving.save(db, labels);
        if (labels.includes('c')) await db.query({ text: 'select pg_terminate_backend(pg_backend_pid())' });
      },
    });
    await expect(runOnce(crashing)).rejects.toThrow();
    expect(await saved()).toBe('ab');
    await runOnce(gateway(log));
    expect(await saved()).toBe('abcde');
  });

  test.for(['a restart', 'a forced replay', 'a round'])('continues with the new commits of an older log after %s', async (repair) => {
    const calls: number[] = [];
    const { afterLostCommits: own } = consumer;
    const watched: LogConsumer = {
      ...consumer,
      afterLostCommits: async (db, firstLost) => (calls.push(firstLost), own === 'keep-rows' || own(db, firstLost)),
    };
    const { log, logWith, gateway, saved } = await startSite(watched, ...'abcd');
    await runOnce(gateway(log));
    const restored = await logWith('a');
    if (repair === 'a restart') await gateway(restored).prepare!();
    else if (repair === 'a round') await runOnce(gateway(restored));
    else await rewindCheckpoint(watched, { log: restored, database: postgres.database });
    await append(restored, ...'wxyz');
    await runOnce(gateway(restored));
    expect([await saved(), calls]).toEqual(['abcdwxyz', [packEventPosition(2, 0)]]);
  });
});

describe('a consumer', () => {
  const [consumer] = consumers as [LogConsumer];

  test('repeats nothing if the lost commits return before the read models are rebuilt', async () => {
    const { id, log, logWith, gateway, saved } = await startSite(consumer, ...'abc');
    await runOnce(gateway(log));
    const text = 'insert into starling.checkpoints (projection, log_id, version, epoch, place) values ($1, $2, 1, 0, $3)';
    await postgres.database.query({ text, values: [projections[0].schema, id, packEventPosition(3, 0)] });
    await runOnce(gateway(await logWith('a')));
    await postgres.database.query({ text: 'delete from starling.checkpoints' });
    await runOnce(gateway(log));
    expect(await saved()).toBe('abc');
  });

  test('does not take a lagging replica for a restored log', async () => {
    const { log, logWith, gateway, saved } = await startSite(consumer, ...'abc');
    await runOnce(gateway(log));
    let replica = await logWith('a');
    await runOnce(gateway({ ...log, tail: () => replica.tail(), head: (name) => (replica = log).head(name) }));
    await runOnce(gateway(log));
    expect(await saved()).toBe('abc');
  });

  test('keeps its place while it is paused or the read model lags, and can skip ahead', async () => {
    const { log, gateway, saved } = await startSite(consumer, ...'abc');
    await runOnce(gateway(log, { resume: async () => 'paused' }));
    await runOnce(gateway(log, {}, async () => false));
    expect(await saved()).toBe('');
    await runOnce(gateway(log, { resume: async () => packEventPosition(1, 0) }));
    expect(await saved()).toBe('bc');
  });

  test('leaves the commits that follow the decision to resume to the next round', async () => {
    const { log, gateway, saved } = await startSite(consumer, 'a');
    await runOnce(gateway(log, { resume: () => append(log, 'b').then(() => 'at-checkpoint') }));
    expect(await saved()).toBe('a');
  });
});
