import { afterAll, beforeAll, expect, test } from 'vitest';
import { verifyWithModel } from '../support/model/verify-with-model.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { actAtRandom } from './random-users.ts';
import { seed } from '../support/seeds.ts';

/** Set `STARLING_OPERATIONS=10000` for a longer run. */
const operations = Number(process.env['STARLING_OPERATIONS'] ?? 800);
const quiet = { signal: new AbortController().signal, report: () => undefined };

let system: WholeSystem;
beforeAll(async () => (system = await startWholeSystem()));
afterAll(() => system?.stop());

test(
  `the read models match the log after ${operations} random operations by 50 users, and a replay builds the same rows (STARLING_SEED=${seed})`,
  async () => {
    const { counts } = await actAtRandom(system.urls, { seed, users: 50, operations });
    expect(Object.keys(counts).length).toBeGreaterThan(10);
    await system.caughtUp();
    const { log, readSide } = system.node;
    expect(await verifyWithModel(log, readSide!.database)).toEqual([]);
    const replayed = await system.runJob({ job: 'replay', arguments: {} }, quiet);
    expect(replayed).toMatchObject({ projections: [{ outcome: 'equal' }, { outcome: 'equal' }, { outcome: 'equal' }] });
  },
  operations * 400 + 400_000,
);
