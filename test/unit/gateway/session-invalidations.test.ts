import { expect, test } from 'vitest';
import { startSessionInvalidations, sessionHeartbeatMs } from '../../../src/gateway/sessions/session-invalidations.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import { systemRandom } from '../../../src/platform/random.ts';
import { createManualClock } from '../../support/manual-clock.ts';

test('reconnects at the next heartbeat if the LISTEN connection is lost during setup', async () => {
  const clock = createManualClock();
  let connections = 0;
  let notify: (payload: string) => void = () => undefined;
  const database = {
    listen: async (_channel: string, onMessage: typeof notify, onLost: (cause: unknown) => void) => {
      connections += 1;
      if (connections === 1) onLost(new Error('cut'));
      else notify = onMessage;
      return async () => undefined;
    },
    query: async ({ values }: { values: readonly string[] }) => {
      notify(values[1]!);
      return [];
    },
  } as unknown as Database;
  const invalidations = startSessionInvalidations(
    { database, clock, random: systemRandom, logger: silentLogger },
    { isNeeded: () => true, ended: () => undefined, missed: () => undefined, onHeartbeat: async () => undefined },
  );
  await clock.advance(sessionHeartbeatMs);
  expect(connections).toBe(2);
  expect(invalidations.isFresh()).toBe(true);
  await invalidations.close();
});
