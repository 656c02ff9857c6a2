import type { LogId, RunId } from '../../events/ids.ts';
import { unpackPosition, positionOrNull, type Position } from '../../events/position.ts';
import { readPage, type List, type Page, type PageRange, type Rows } from '../pages.ts';
import { plainArray, type Queryable } from '../postgres/database.ts';
import { statisticsSchema } from './projection.ts';
import { noRun } from './runs.ts';

// A fast clock may have produced timestamps in the future. So a run's start is capped at its earliest event, and an open run's end at the
// current time.
const began = 'least(run.started_at, (run.first_event_at / 1000 + 1) * 1000)';
const now = '(extract(epoch from clock_timestamp()) * 1000)::bigint';

/** An SQL expression for the duration of `run`. An open run lasts until its last event. */
export const runMs = `greatest(coalesce(run.ended_at, least(coalesce(run.last_event_at, run.started_at), ${now})) - ${began}, 0)`;

interface RunColumns {
  readonly id: RunId;
  readonly place: string;
  readonly label: string;
  readonly started_at: string;
  readonly ended_at: string | null;
  readonly elapsed_ms: string;
  readonly by_type: readonly { readonly type: string; readonly amount: number; readonly peak: number }[];
}

const runRows: Rows<RunColumns, RunRow> = {
  columns: `
    run.id, run.place, run.label, run.started_at, run.ended_at, ${runMs} as elapsed_ms,
    (
      select coalesce(json_agg(json_build_object('type', type, 'amount', amount, 'peak', peak) order by type), '[]')
      from ${statisticsSchema}.types where run_id = run.id
    ) as by_type`,
  from: 'run',
  toRow: (logId, found) => {
    const elapsedSeconds = Number(found.elapsed_ms) / 1_000;
    return {
      id: found.id,
      label: found.label,
      startedAt: Number(found.started_at),
      endedAt: found.ended_at === null ? null : Number(found.ended_at),
      position: unpackPosition(logId, found.place),
      amount: found.by_type.reduce((sum, { amount }) => sum + amount, 0),
      elapsedSeconds,
      byType: found.by_type.map(({ type, amount, peak }) => ({
        type,
        amount,
        perSecond: elapsedSeconds > 0 ? amount / elapsedSeconds : 0,
        peakPerSecond: peak,
      })),
    };
  },
};

const allRuns: List = {
  name: 'runs',
  schema: statisticsSchema,
  entries: (condition) => `select * from ${statisticsSchema}.runs where ${condition}`,
};

/** Lists runs, newest first. */
export function readRuns(db: Queryable, logId: LogId, range: PageRange): Promise<Page<RunRow>> {
  return readPage(db, logId, allRuns, runRows, range);
}

/** Returns the runs in the order of `ids`, with null for an unknown id. */
export async function findRunsById(db: Queryable, logId: LogId, ids: readonly RunId[]): Promise<(RunRow | null)[]> {
  const found = await db.query<RunColumns>({
    name: 'runs-by-id',
    text: `select ${runRows.columns} from ${statisticsSchema}.runs ${runRows.from} where run.id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
  const byId = new Map(found.map((columns) => [columns.id, runRows.toRow(logId, columns)]));
  return ids.map((id) => byId.get(id) ?? null);
}

/** Returns the totals across all runs. */
export async function readTotals(
  db: Queryable,
  logId: LogId,
): Promise<{ amount: number; elapsedSeconds: number; position: Position | null }> {
  const [found] = await db.query<{ amount: string; elapsed_ms: string; read_at: string | null }>({
    name: 'totals',
    text: `
      select
        (select coalesce(sum(amount), 0) from ${statisticsSchema}.types where run_id <> '${noRun}') as amount,
        (select coalesce(sum(${runMs}), 0) from ${statisticsSchema}.runs run) as elapsed_ms,
        (select place from starling.checkpoints where projection = '${statisticsSchema}') as read_at`,
  });
  return {
    amount: Number(found!.amount),
    elapsedSeconds: Number(found!.elapsed_ms) / 1_000,
    position: positionOrNull(logId, found!.read_at),
  };
}

export interface RunRow {
  readonly id: RunId;
  readonly label: string;
  readonly startedAt: number;
  /** Null while the run is open. */
  readonly endedAt: number | null;
  readonly position: Position;
  readonly amount: number;
  readonly elapsedSeconds: number;
  readonly byType: readonly {
    readonly type: string;
    readonly amount: number;
    readonly perSecond: number;
    readonly peakPerSecond: number;
  }[];
}
