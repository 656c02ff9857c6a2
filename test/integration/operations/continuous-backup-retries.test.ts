import { expect, onTestFinished, test } from 'vitest';
import type { BackupStore } from '../../../src/operations/continuous-backup/store/backup-store.ts';
import { openBackupStore } from '../../../src/operations/continuous-backup/store/open-store.ts';
import { runWriter } from '../../../src/operations/continuous-backup/write/run-writer.ts';
import type { ContinuousSource } from '../../../src/operations/continuous-backup/write/source.ts';
import type { Writer } from '../../../src/operations/continuous-backup/write/writer.ts';
import { systemClock, type Clock } from '../../../src/platform/clock.ts';
import { silentLogger as logger } from '../../../src/platform/logger.ts';
import { serveAsBucket } from '../../support/faulty-bucket.ts';
import { tempDir } from '../../support/temp-dir.ts';

const taskCount = 6;

/** Resolves when each task has run once. The tasks that are not given succeed. */
async function runOnce(tasks: Partial<Record<keyof Writer, () => Promise<unknown>>>, base = systemClock) {
  const pausesMs: number[] = [];
  const paused = Promise.withResolvers<void>();
  const clock: Clock = {
    ...base,
    sleep(ms, signal) {
      if (pausesMs.push(ms) === taskCount) paused.resolve();
      return new Promise((resolve) => signal!.addEventListener('abort', () => resolve()));
    },
  };
  const succeed = () => Promise.resolve();
  const names = ['commits', 'media', 'state', 'upkeep', 'merger', 'checker'] as const;
  const writer = Object.fromEntries(names.map((name) => [name, { run: tasks[name] ?? succeed, retry: succeed }]));
  const running = runWriter({ clock, logger } as ContinuousSource, async () => ({ ...writer, progress: () => ({}) }) as Writer);
  onTestFinished(() => running.stop());
  await paused.promise;
  return { lastPauseMs: pausesMs.at(-1), failure: running.progress().failure };
}

const requests: Record<string, (store: BackupStore) => Promise<unknown>> = {
  upload: (store) => store.put('file', Buffer.from('content')),
  download: (store) => store.open('file'),
  listing: (store) => Array.fromAsync(store.list('')),
  deletion: (store) => store.delete('file'),
};

test.for(Object.keys(requests))('the pause after a stalled %s grows with the work before it, but not with the wait', async (request) => {
  const bucket = await serveAsBucket(await tempDir('continuous'));
  let nowMs = 0;
  const clock = { ...bucket.clock, monotonicMs: () => nowMs };
  bucket.fault = () => {
    nowMs += 30_000;
    return 'stall';
  };
  const store = openBackupStore(bucket.address, { clock, signal: new AbortController().signal });
  async function upkeep(): Promise<void> {
    nowMs += 5_000;
    await requests[request]!(store);
  }
  expect(await runOnce({ upkeep }, clock)).toMatchObject({ lastPauseMs: 50_000 });
});

test('the progress names every failing task', async () => {
  const { failure } = await runOnce({
    commits: () => Promise.reject(new Error('stalled')),
    state: () => Promise.reject(new Error('refused')),
  });
  expect(failure).toBe('cannot copy the commits: stalled; cannot copy the state tables: refused');
});
