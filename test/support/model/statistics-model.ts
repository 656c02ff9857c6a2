import type { RecordedCommit } from '../../../src/events/event-log.ts';
import { runsStream, type RunId } from '../../../src/events/ids.ts';
import type { Queryable } from '../../../src/projections/postgres/database.ts';
import { packEventPosition } from '../../../src/events/position.ts';
import type { Findings } from '../../../src/operations/verify/findings.ts';

// A reference model of runs and their event counts. An event belongs to the last run that started before it.
// Unlike the projection, it keeps the count of every second.

export interface StatisticsModel {
  apply(commit: RecordedCommit): void;
  compare(session: Queryable): Promise<void>;
}

interface ModelRun {
  readonly place: number;
  readonly startedAt: number;
  readonly label: string;
  endedAt: number | null;
  lastEventAt: number | null;
}

/** Event counts by second. */
type Amount = Map<number, number>;

export function createStatisticsModel(findings: Findings): StatisticsModel {
  const runs = new Map<RunId, ModelRun>();
  const amounts = new Map<string, Amount>();
  let current: RunId | undefined;
  let open: RunId | undefined;

  function count({ time }: RecordedCommit, run: RunId, type: string): void {
    const [key, second] = [`${run} ${type}`, Math.floor(time / 1_000)];
    const amount: Amount = amounts.get(key) ?? new Map();
    amounts.set(key, amount.set(second, (amount.get(second) ?? 0) + 1));
    const { lastEventAt } = runs.get(run)!;
    runs.get(run)!.lastEventAt = Math.max(time, lastEventAt ?? time);
  }

  return {
    apply(commit) {
      const { events, stream, time } = commit;
      const impossible = (what: string) => findings.addFault('impossibleEvents', `commit ${commit.commit} (${stream}): ${what}`);
      for (const [index, event] of events.entries()) {
        if (event.type !== 'RunStarted' && event.type !== 'RunEnded') {
          if (current !== undefined) count(commit, current, event.type);
          continue;
        }
        if (stream !== runsStream) impossible(`${event.type} is outside the runs stream`);
        else if (event.type === 'RunStarted' && open !== undefined) impossible('RunStarted occurs while another run is open');
        else if (event.type === 'RunEnded' && open !== event.runId) impossible('RunEnded ends a run that is not open');
        if (event.type === 'RunStarted') {
          const run = {
            place: packEventPosition(commit.commit, index),
            startedAt: time,
            label: event.label,
            endedAt: null,
            lastEventAt: null,
          };
          if (!runs.has(event.runId)) runs.set(event.runId, run);
          current = open = event.runId;
        } else {
          const run = runs.get(event.runId);
          if (run) run.endedAt ??= event.endedAt;
          open = undefined;
        }
      }
    },
    async compare(session) {
      await compareRuns(session, runs, findings);
      await compareAmounts(session, amounts, findings);
    },
  };
}

async function compareRuns(session: Queryable, runs: ReadonlyMap<RunId, ModelRun>, findings: Findings): Promise<void> {
  const rows = await session.query<Record<'place' | 'started_at' | 'ended_at' | 'last_event_at' | 'label', string | null> & { id: RunId }>({
    text: 'select id, place, started_at, ended_at, last_event_at, label from statistics2.runs order by id',
  });
  const unseen = new Set(runs.keys());
  for (const { id, place, started_at: startedAt, ended_at: endedAt, last_event_at: lastEventAt, label } of rows) {
    unseen.delete(id);
    const run = runs.get(id);
    if (run === undefined) findings.addFault('statistics', `run ${id}: unexpected, the log has no such run`);
    else if (Number(place) !== run.place || Number(startedAt) !== run.startedAt || label !== run.label)
      findings.addFault('statistics', `run ${id}: the start position, start time or label differs`);
    else if (numberOrNull(endedAt) !== run.endedAt || numberOrNull(lastEventAt) !== run.lastEventAt)
      findings.addFault(
        'statistics',
        `run ${id}: ended at ${endedAt} (last event at ${lastEventAt}), but the log has ${run.endedAt} (${run.lastEventAt})`,
      );
  }
  for (const id of unseen) findings.addFault('statistics', `run ${id}: missing`);
  findings.markChecked('read models', { runs: rows.length });
}

async function compareAmounts(session: Queryable, amounts: ReadonlyMap<string, Amount>, findings: Findings): Promise<void> {
  const rows = await session.query<{ key: string; amount: number; peak: number; recent: [second: number, amount: number][] | null }>({
    text: `
      select run_id || ' ' || type as key, amount::int, peak::int, recent from statistics2.types full join (
        select run_id, type, json_agg(array[second, amount]) as recent from statistics2.seconds group by run_id, type
      ) seconds using (run_id, type)`,
  });
  const unseen = new Set(amounts.keys());
  for (const { key, amount, peak, recent } of rows) {
    unseen.delete(key);
    const counts = [...(amounts.get(key)?.values() ?? [])];
    const [total, highest] = [counts.reduce((sum, each) => sum + each, 0), counts.reduce((max, each) => Math.max(max, each), 0)];
    if (amount !== total || peak !== highest)
      findings.addFault('statistics', `run ${key}: ${amount} events, peak ${peak}, but the log has ${total}, peak ${highest}`);
    else if (recent?.some(([second, count]) => amounts.get(key)?.get(second) !== count))
      findings.addFault('statistics', `run ${key}: a per-second count differs from the log`);
  }
  for (const key of unseen) findings.addFault('statistics', `run ${key}: missing`);
  findings.markChecked('read models', { 'kinds of events in runs': rows.length });
}

function numberOrNull(value: string | null): number | null {
  return value === null ? null : Number(value);
}
