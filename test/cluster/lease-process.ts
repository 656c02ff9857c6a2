import { systemClock } from '../../src/platform/clock.ts';
import { openLmdbLog } from '../../src/events/lmdb/log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { createMetrics } from '../../src/platform/metrics.ts';
import { connectionName } from '../../src/projections/runner/lease.ts';
import { networkProjection } from '../../src/network/tables.ts';
import { openDatabase } from '../../src/projections/postgres/pg-database.ts';
import type { Projection } from '../../src/projections/projection.ts';
import { startProjection } from '../../src/projections/runner/runner.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { eventTypes } from '../../src/network/events.ts';

// A projection node for tests to freeze and kill. It applies a log that another process writes, and prints each change of its state. After
// SIGUSR2, it freezes itself (SIGSTOP) in its next transaction, between writing the rows and committing them.
const [directory = '', host = '', user = '', database = '', nodeId = '', offsetMs = '0'] = process.argv.slice(2);
let freeze = false;
process.on('SIGUSR2', () => {
  freeze = true;
  process.stdout.write('will freeze\n');
});

const projection: Projection = {
  ...networkProjection,
  async write(session, schema, commits) {
    await networkProjection.write(session, schema, commits);
    if (!freeze) return;
    freeze = false;
    process.kill(process.pid, 'SIGSTOP');
  },
};
// The nodes' clocks are skewed by minutes, to prove that leases do not depend on them.
const clock = { ...systemClock, now: () => systemClock.now() + Number(offsetMs) };
const log = await openLmdbLog({ eventTypes, directory, readOnly: true, random: systemRandom, logger: silentLogger });
const pool = await openDatabase({ host, user, database }, { logger: silentLogger, applicationName: connectionName(nodeId), poolSize: 4 });
const running = await startProjection({
  projection,
  nodeId,
  log,
  database: pool,
  clock,
  logger: silentLogger,
  metrics: createMetrics(),
});
process.on('SIGTERM', () => void running.stop().then(() => process.exit(0)));

let shown = '';
async function show(): Promise<void> {
  const { heldBy, position } = await running.status();
  const now = `${nodeId} ${heldBy === nodeId ? 'leads' : 'stands by'} at ${position?.commit ?? 0}\n`;
  if (now !== shown) process.stdout.write(now);
  shown = now;
}
setInterval(() => void show(), 20);
