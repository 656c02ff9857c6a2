import { expect, onTestFinished, test, vi } from 'vitest';
import { startTrackerWorker } from '../../../../src/network/monitoring/trackers/worker.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { DatabaseUnavailable, type Database } from '../../../../src/projections/postgres/database.ts';
import { createManualClock } from '../../../support/manual-clock.ts';

/** Starts a worker whose every database call fails with `error`. */
function startFailingWorker(error: Error) {
  const fail = () => Promise.reject(error);
  const database: Database = {
    query: fail,
    transaction: fail,
    listen: fail,
    maintain: fail,
    close: fail,
    poolSize: 1,
    isBusy: () => false,
  };
  const clock = createManualClock();
  const logger = { ...silentLogger, debug: vi.fn<() => void>(), warn: vi.fn<() => void>() };
  const worker = startTrackerWorker({ node: 'one', database, clock, logger, retentionDays: 30, findSource: () => undefined });
  onTestFinished(() => worker.stop());
  return { clock, logger };
}

test('logs a database outage only at debug level', async () => {
  const { clock, logger } = startFailingWorker(new DatabaseUnavailable('connection refused'));
  await clock.advance(1_000);
  expect(logger.debug).toHaveBeenCalledWith(expect.anything(), 'tracker worker is waiting for the database');
  expect(logger.warn).not.toHaveBeenCalled();
});

test('retries after any other error, and warns about it at most once every ten seconds', async () => {
  const { clock, logger } = startFailingWorker(new Error('permission denied'));
  await clock.advance(10_000);
  expect(logger.warn.mock.calls).toEqual([
    [{ error: 'Error: permission denied', skipped: 0 }, 'tracker worker failed; retrying'],
    [{ error: 'Error: permission denied', skipped: 9 }, 'tracker worker failed; retrying'],
  ]);
  expect(logger.debug).not.toHaveBeenCalled();
});
