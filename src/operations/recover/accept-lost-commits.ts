import { limits } from '../../config/limits.ts';
import { confirmedEnd } from '../../events/confirmed-end.ts';
import { packEventPosition } from '../../events/position.ts';
import { uploadsState } from '../../network/instance/media/feature.ts';
import { recordRewind } from '../../network/instance/rewinds/record.ts';
import { rewindCheckpoint } from '../../network/model/jobs/checkpoints.ts';
import type { Row } from '../../network/model/declarations/recovery.ts';
import type { StateTable } from '../../network/model/declarations/state-table.ts';
import { consumers } from '../../network/registry.ts';
import { stateTables } from '../../network/state-tables.ts';
import type { Node } from '../../node/node.ts';
import type { Queryable } from '../../projections/postgres/database.ts';
import { detectLostCommits } from '../../projections/runner/checkpoints.ts';
import type { OperationContext } from '../runtime/context.ts';
import { requireReadSide } from '../runtime/operation.ts';
import type { Addition } from '../log-repair/give-up/recreate-events.ts';
import { findReadModels } from '../log-repair/read-models.ts';
import { keepWithdrawals, type KeptWithdrawals } from './keep-withdrawals.ts';
import { createRowRewinder, type RowRewinder } from './rewind-rows.ts';
import { surveyLog } from './survey.ts';

/**
 * If the log has lost commits, takes everything but the read models back to its end, as a recovery would. Call this before they are rebuilt:
 * the log then grows again, and the loss can no longer be detected. It can be repeated after an interruption.
 */
export async function acceptLostCommits(node: Node, operation: OperationContext): Promise<KeptWithdrawals | undefined> {
  const { log, clock } = node;
  const { database, projections } = requireReadSide(node);
  for (const consumer of consumers) await rewindCheckpoint(consumer, { log, database });
  if ((await detectLostCommits(database, log, projections)) === undefined) return undefined;

  const { position, time = 0 } = (await confirmedEnd(log)) ?? {};
  const end = position?.commit ?? 0;
  const readModels = (await findReadModels(database))!;
  // New commits must not make a checkpoint look valid.
  const makeRoom = (commits: number) =>
    database.query({
      text: 'update starling.checkpoints set place = place + $2 where place >= $1',
      values: [packEventPosition(end + 1, 0), commits * limits.eventsPerCommitMax],
    });
  async function append(additions: readonly Addition[]): Promise<void> {
    await makeRoom(additions.length);
    for (const { stream, event } of additions) await log.append(stream, await log.head(stream), { time: clock.now(), events: [event] });
  }
  await makeRoom(1);
  await recordRewind(log, 'lost-commits', clock);
  if ((await log.tail()) === undefined) return undefined;
  const kept = end > 0 ? await keepWithdrawals({ log, end, readModels, append }, operation) : undefined;

  // An empty log has no commit to keep but the rewind.
  const survey = await surveyLog(log, { commit: end || Infinity, time: Infinity }, operation);
  const rewind = await createRowRewinder({ ...survey, time }, log);
  await database.transaction({ noTimeout: true }, async (db) => {
    // The consumers have repaired their queues, and the sweeper needs the rows of unused uploads to delete their files.
    for (const table of stateTables) if (table.backup !== 'none' && table !== uploadsState) await rewindTable(db, table, rewind);
  });
  return kept;
}

async function rewindTable(db: Queryable, table: StateTable, rewind: RowRewinder): Promise<void> {
  const { name } = table;
  await db.query({ text: `declare rewound no scroll cursor for select ctid::text, to_jsonb(t) as row from ${name} t for update` });
  for (;;) {
    const rows = await db.query<{ ctid: string; row: Row }>({ text: 'fetch 2000 from rewound' });
    if (rows.length === 0) break;
    const dropped: string[] = [];
    for (const { ctid, row } of rows) {
      const result = rewind(table, row);
      if (result === false) dropped.push(ctid);
      if (typeof result === 'boolean') continue;
      const columns = Object.keys(result)
        .filter((column) => result[column] !== row[column])
        .map((column) => `"${column}"`)
        .join(', ');
      if (columns === '') continue;
      await db.query({
        text: `update ${name} set (${columns}) = (select ${columns} from jsonb_populate_record(null::${name}, $2)) where ctid = $1::tid`,
        values: [ctid, JSON.stringify(result)],
      });
    }
    await db.query({ text: `delete from ${name} where ctid = any($1::tid[])`, values: [dropped] });
  }
  await db.query({ text: 'close rewound' });
}
