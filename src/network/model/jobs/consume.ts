import { limits } from '../../../config/limits.ts';
import { comparePositions, lastPositionOf, positionParameter, unpackPosition, type Position } from '../../../events/position.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import type { Projection } from '../../../projections/projection.ts';
import { detectLostCommits } from '../../../projections/runner/checkpoints.ts';
import { createCheckpoint, findCheckpoint, isPastEnd, moveCheckpoint, rewindCheckpoint, type CheckpointPorts } from './checkpoints.ts';
import type { PeriodicJob } from './job.ts';
import type { ConsumerSteps, LogConsumer } from './log-consumer.ts';
import type { CaughtUp } from '../../../projections/runner/caught-up.ts';

interface Ports extends CheckpointPorts, Pick<GatewayServices, 'clock'> {
  readonly caughtUp: Pick<CaughtUp, 'waitFor'>;
  readonly systemStreams: { readonly projections: readonly Projection[] };
}

/** While the log does not grow, the database is read only this often. It may have lost its latest transactions, or a pause may be over. */
const recheckMs = 15_000;

/** The loop of a log consumer. Every gateway runs it, and the checkpoint decides whose rows count. */
export function consumerJob<Rows>(consumer: LogConsumer, steps: ConsumerSteps<Rows>, ports: Ports): PeriodicJob {
  const { log, clock } = ports;
  let finished = { commit: 0, at: -Infinity };
  return {
    name: `collection of ${consumer.name}`,
    sends: false,
    intervalMs: steps.intervalMs ?? 1_000,
    failure: `could not queue ${consumer.name}; retrying`,
    // The checkpoint must be in place before this gateway causes commits.
    prepare: () => repairCheckpoint(consumer, ports),
    async run(signal) {
      const end = (await log.tail())?.position;
      const at = clock.monotonicMs();
      if (end === undefined || (end.commit === finished.commit && at - finished.at < recheckMs)) return;
      if (await consumeUntil(end, consumer, steps, ports, signal)) finished = { commit: end.commit, at };
    },
  };
}

/** Returns undefined while the log is shorter than the checkpoint. */
async function repairCheckpoint(consumer: LogConsumer, ports: Ports): Promise<Position | undefined> {
  const { log, database, systemStreams } = ports;
  const found = await findCheckpoint(consumer, ports);
  if (found === undefined) await createCheckpoint(consumer, ports);
  else if (!(await isPastEnd(log, found))) return found;
  // Nothing is appended in this state. Either the commits return and must not be repeated, or a forced replay rewinds the checkpoint.
  else if (await detectLostCommits(database, log, systemStreams.projections)) return undefined;
  else await rewindCheckpoint(consumer, ports);
  return findCheckpoint(consumer, ports);
}

/** Returns false if the round ended early. */
async function consumeUntil<Rows>(
  end: Position,
  consumer: LogConsumer,
  steps: ConsumerSteps<Rows>,
  ports: Ports,
  signal: AbortSignal,
): Promise<boolean> {
  const { log, database, caughtUp } = ports;
  let checkpoint = await repairCheckpoint(consumer, ports);
  if (checkpoint === undefined) return false;
  const resume = (await steps.resume?.()) ?? 'at-checkpoint';
  if (resume === 'paused') return true;
  const skips = resume !== 'at-checkpoint' && resume > Number(positionParameter(checkpoint));
  const start = skips ? unpackPosition(log.id, String(resume)) : checkpoint;
  if (comparePositions(checkpoint, end) >= 0) return true;
  if (comparePositions(start, end) >= 0) return moveCheckpoint(consumer, database, checkpoint, end);

  for await (const batch of log.subscribe(start.commit === 0 ? 'start' : start, signal)) {
    const remaining = batch.filter(({ commit }) => commit <= end.commit);
    while (remaining.length > 0) {
      const commits = remaining.splice(0, steps.commitsMax ?? Infinity);
      const [from, to]: [Position, Position] = [checkpoint, lastPositionOf(log.id, commits.at(-1)!)];
      if (steps.after.length > 0 && !(await caughtUp.waitFor(steps.after, to, limits.caughtUpTimeoutMs, true))) return false;
      const rows = await steps.collect(commits);
      const isSaved = await database.transaction({}, async (db) => {
        if (!(await moveCheckpoint(consumer, db, from, to))) return false;
        await steps.save(db, rows);
        return true;
      });
      if (!isSaved) return false;
      steps.onSaved?.(rows);
      checkpoint = to;
    }
    if (batch.some(({ commit }) => commit >= end.commit)) return true;
  }
  return false;
}
