import { confirmedEnd, findLastCommit } from '../../../events/confirmed-end.ts';
import type { EventLog } from '../../../events/event-log.ts';
import { packEventPosition, positionParameter, unpackPosition, type Position } from '../../../events/position.ts';
import { startOfLog } from '../../../gateway/connections.ts';
import type { Database, Queryable } from '../../../projections/postgres/database.ts';
import type { LogConsumer } from './log-consumer.ts';

export interface CheckpointPorts {
  readonly log: EventLog;
  readonly database: Database;
}

export async function findCheckpoint({ checkpoints }: LogConsumer, { log, database }: CheckpointPorts): Promise<Position | undefined> {
  const [row] = await database.query<{ place: string }>({
    name: `read ${checkpoints}`,
    text: `select place from ${checkpoints} where log_id = $1`,
    values: [log.id],
  });
  return row && unpackPosition(log.id, row.place);
}

/** Does nothing if another gateway was faster. */
export async function createCheckpoint(
  { checkpoints, afterLostCheckpoint }: LogConsumer,
  { log, database }: CheckpointPorts,
): Promise<void> {
  const end = (await log.tail())?.position ?? startOfLog(log.id);
  await database.transaction({}, async (db) => {
    const created = await db.query({
      text: `insert into ${checkpoints} (log_id, place) values ($1, $2) on conflict do nothing returning 1`,
      values: [log.id, positionParameter(afterLostCheckpoint === 'start-at-end' ? end : startOfLog(log.id))],
    });
    if (created.length > 0 && typeof afterLostCheckpoint === 'function') await afterLostCheckpoint(db, end);
  });
}

/** Returns false if another gateway has moved it first. */
export async function moveCheckpoint({ checkpoints }: LogConsumer, db: Queryable, from: Position, to: Position): Promise<boolean> {
  const moved = await db.query({
    name: `move ${checkpoints}`,
    text: `update ${checkpoints} set place = $3 where log_id = $1 and place = $2 returning 1`,
    values: [from.logId, positionParameter(from), positionParameter(to)],
  });
  return moved.length > 0;
}

export async function isPastEnd(log: EventLog, { commit }: Position): Promise<boolean> {
  return commit > (await findLastCommit(log, commit));
}

/** Moves a checkpoint that is past the end of the log back to it. Call this before anything is appended, or those commits are skipped. */
export async function rewindCheckpoint(consumer: LogConsumer, ports: CheckpointPorts): Promise<void> {
  const { log, database } = ports;
  const from = await findCheckpoint(consumer, ports);
  if (from === undefined) return;
  const end = (await confirmedEnd(log))?.position ?? startOfLog(log.id);
  if (from.commit <= end.commit) return;
  await database.transaction({}, async (db) => {
    if ((await moveCheckpoint(consumer, db, from, end)) && consumer.afterLostCommits !== 'keep-rows')
      await consumer.afterLostCommits(db, packEventPosition(end.commit + 1, 0));
  });
}
