import { expect, test } from 'vitest';
import { systemClock } from '../../../src/platform/clock.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { networkProjection } from '../../../src/network/tables.ts';
import { replay } from '../../../src/projections/replay/replay.ts';
import { createCaughtUp } from '../../../src/projections/runner/caught-up.ts';
import { watchDatabase } from '../../../src/projections/runner/database-watch.ts';
import { eventually } from '../../support/wait-for.ts';
import { usePostgres } from './setup.ts';
import { createWriter } from './writer.ts';

const postgres = usePostgres();

test("notifies other nodes of a projection's position and of replays, without polling", async () => {
  const writer = createWriter();
  const { database, readModel, caughtUp: localCaughtUp } = await postgres.project(writer.log, [networkProjection]);
  const ports = { database, clock: systemClock, logger: silentLogger };
  const caughtUp = createCaughtUp({ ...ports, readModel: { ...readModel, position: async () => null } });
  const watch = await watchDatabase({ ...ports, caughtUp, projections: [], restore: async () => false });
  postgres.cleanUp(() => (caughtUp.close(), watch.stop()));

  const position = await writer.register(1);
  expect(await caughtUp.waitFor(['network'], position, 10_000)).toBe(true);
  const { positions } = caughtUp;
  expect(positions?.get('network')).toEqual(position);
  await eventually(() => localCaughtUp.runsHere('network'), 'the projection is known to run locally');
  expect(caughtUp.runsHere('network')).toBe(false);

  await replay({ ...ports, log: writer.log, projections: [networkProjection] });
  await eventually(() => caughtUp.positions !== positions, 'the cached positions are invalidated');
});
