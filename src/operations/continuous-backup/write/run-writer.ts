import { limits } from '../../../config/limits.ts';
import type { BackupProgress } from '../../../network/instance/continuous-backup/table.ts';
import { settlesWithin } from '../../../platform/clock.ts';
import { countLostTime } from '../store/lost-time.ts';
import { ClaimLost } from './claim.ts';
import { explain } from './explain.ts';
import type { ContinuousSource } from './source.ts';
import { openWriter, type Writer } from './writer.ts';

/** Runs a writer's tasks on their schedules, and opens a new writer whenever the claim is lost. */
export interface RunningWriter {
  progress(): Partial<BackupProgress>;
  /** Tries for a few seconds to copy what is left. */
  stop(): Promise<void>;
}

/**
 * An attempt may have read the whole log, so the pause after a failure is this many times as long as its work. Waiting for a silent
 * destination costs nothing, and does not count.
 */
const failurePauseFactor = 10;
const mediaIntervalMs = 1_000;
const upkeepIntervalMs = 10_000;

export function runWriter(source: ContinuousSource, open = openWriter): RunningWriter {
  const { clock, logger } = source;
  // After `stopping`, no long work begins or continues. `closed` ends the remaining requests.
  const [stopping, closed] = [new AbortController(), new AbortController()];
  const failures = new Map<string, string>();
  let writer: Writer | undefined;

  function noteFailure(task: string, error: unknown): void {
    if (stopping.signal.aborted) return;
    const reason = `cannot ${task}: ${explain(error)}`;
    if (!failures.has(task)) logger.warn({ error: reason }, 'the continuous backup failed, and will be retried');
    failures.set(task, reason);
  }

  async function runTasks({ commits, media, state, upkeep, merger, checker }: Writer): Promise<void> {
    const ended = new AbortController();
    const { signal } = ended;
    if (stopping.signal.aborted) ended.abort();
    stopping.signal.addEventListener('abort', () => ended.abort(), { signal });

    async function loop(task: string, intervalMs: number, retryMsMax: number, attempt: () => Promise<number | void>): Promise<void> {
      while (!signal.aborted) {
        const [startedMs, lost] = [clock.monotonicMs(), { ms: 0 }];
        let pauseMs: number;
        try {
          pauseMs = (await countLostTime(lost, attempt)) ?? intervalMs;
          failures.delete(task);
        } catch (error) {
          if (error instanceof ClaimLost) ended.abort(error);
          if (!signal.aborted) noteFailure(task, error);
          const workMs = clock.monotonicMs() - startedMs - lost.ms;
          pauseMs = Math.min(retryMsMax, Math.max(intervalMs, failurePauseFactor * workMs));
        }
        await clock.sleep(pauseMs, signal);
      }
    }
    const finish = async (task: Writer['commits' | 'media' | 'state']) =>
      stopping.signal.aborted &&
      task
        .run(closed.signal)
        .catch((error: unknown) => logger.warn({ error: explain(error) }, 'the continuous backup lacks the last changes'));

    const { backupCommitsIntervalMs: commitsMs, backupStateIntervalMs: stateMs } = limits;
    const copied = loop('copy the commits', commitsMs, commitsMs, () => commits.run(closed.signal)).then(() => finish(commits));
    await Promise.all([
      Promise.all([copied, loop('copy the media', mediaIntervalMs, upkeepIntervalMs, () => media.run(closed.signal))]).then(() =>
        finish(media),
      ),
      loop('copy the state tables', upkeepIntervalMs, stateMs, () => state.run(closed.signal)).then(() => finish(state)),
      loop('renew the full backup', upkeepIntervalMs, limits.backupUpkeepIntervalMs, () =>
        upkeep.run(signal).finally(() => merger.run(signal)),
      ),
      loop('copy the media again', upkeepIntervalMs, limits.backupUpkeepIntervalMs, () => media.retry(signal)),
      loop('check the copied media', upkeepIntervalMs, limits.backupUpkeepIntervalMs, () => checker.run(signal)),
    ]);
    if (signal.reason instanceof ClaimLost) throw signal.reason;
  }

  async function run(): Promise<void> {
    while (!stopping.signal.aborted) {
      try {
        writer = await open(source, closed.signal);
        failures.clear();
        await runTasks(writer);
      } catch (error) {
        // The tasks of the previous writer have ended, and their reasons may no longer hold.
        if (!failures.has('begin')) failures.clear();
        noteFailure('begin', error);
        await clock.sleep(limits.backupCommitsIntervalMs, stopping.signal);
      }
    }
  }

  const running = run();
  return {
    progress: () => ({ ...writer?.progress(), failure: [...failures.values()].join('; ') || null }),
    async stop() {
      stopping.abort();
      await settlesWithin(limits.backupStopMs, running, clock);
      closed.abort();
      await running;
    },
  };
}
