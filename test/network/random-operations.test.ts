import { afterAll, beforeAll, expect, test } from 'vitest';
import { verifyWithModel } from '../support/model/verify-with-model.ts';
import { startWholeSystem } from '../support/whole-system.ts';
import type { WholeSystem } from '../support/whole-system.ts';
import { actAtRandom } from './random-people.ts';
import { seed } from '../support/seeds.ts';

/** `STARLING_OPERATIONS=10000` looks longer. */
const operations = Number(process.env['STARLING_OPERATIONS'] ?? 800);
const quiet = { signal: new AbortController().signal, report: () => undefined };

let system: WholeSystem;
beforeAll(async () => (system = await startWholeSystem()));
afterAll(() => system?.stop());

test(
  `the read models are sound after ${operations} random operations of 50 users, and a replay gives the same rows (STARLING_SEED=${seed})`,
  async () => {
    const { asked } = await actAtRandom(system.urls, { seed, people: 50, operations });
    expect(Object.keys(asked).length).toBeGreaterThan(10);
    await system.caughtUp();
    const { log, readSide } = system.node;
    expect(await verifyWithModel(log, readSide!.database)).toEqual([]);
    const replayed = await system.runJob({ job: 'replay', arguments: {} }, quiet);
    expect(replayed).toMatchObject({ projections: [{ outcome: 'equal' }, { outcome: 'equal' }] });
  },
  operations * 400 + 60_000,
);
