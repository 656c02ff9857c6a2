import type { RecordedCommit } from '../../../src/events/event-log.ts';
import { runsStream } from '../../../src/events/ids.ts';
import type { RunId } from '../../../src/events/ids.ts';
import type { Queryable } from '../../../src/projections/postgres/database.ts';
import { packEventPosition } from '../../../src/events/position.ts';
import type { Findings } from '../../../src/operations/verify/findings.ts';

// A reference model of runs and their event counts. An event belongs to the last run that started before it.
// Per-second counts would not fit in memory for a long log, so their distribution is summarized by the sum of the seconds and of their
// squares.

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

interface Amount {
  events: number;
  lastPlace: number;
  seconds: bigint;
  squares: bigint;
}

export function createStatisticsModel(findings: Findings): StatisticsModel {
  const runs = new Map<RunId, ModelRun>();
  const amounts = new Map<string, Amount>();
  let current: RunId | undefined;
  let open: RunId | undefined;

  function count({ commit, time }: RecordedCommit, run: RunId, type: string, index: number): void {
    const key = `${run} ${type}`;
    const amount = amounts.get(key) ?? { events: 0, lastPlace: 0, seconds: 0n, squares: 0n };
    amounts.set(key, amount);
    const second = BigInt(Math.floor(time / 1_000));
    amount.events += 1;
    amount.lastPlace = packEventPosition(commit, index);
    amount.seconds += second;
    amount.squares += second * second;
    const { lastEventAt } = runs.get(run)!;
    runs.get(run)!.lastEventAt = Math.max(time, lastEventAt ?? time);
  }

  return {
    apply(commit) {
      const { events, stream, time } = commit;
      const impossible = (what: string) => findings.addFault('impossibleEvents', `commit ${commit.commit} (${stream}): ${what}`);
      for (const [index, event] of events.entries()) {
        if (event.type !== 'RunStarted' && event.type !== 'RunEnded') {
          if (current !== undefined) count(commit, current, event.type, index);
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
    text: 'select id, place, started_at, ended_at, last_event_at, label from statistics.runs order by id',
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
  const rows = await session.query<
    Record<'run' | 'type', string> & Record<'amount' | 'peak' | 'events' | 'most' | 'place' | 'seconds' | 'squares', string | null>
  >({
    text: `
      select run_id::text as run, type, types.amount, peak, over.events, over.most, over.place, over.seconds, over.squares
      from statistics.types full join (
        select run_id, type, sum(amount) as events, max(amount) as most, max(place) as place,
          sum(second::numeric * amount) as seconds, sum(second::numeric * second * amount) as squares
        from statistics.seconds group by run_id, type
      ) over using (run_id, type)
      order by run_id, type`,
  });
  const unseen = new Map(amounts);
  for (const row of rows) {
    const { run, type } = row;
    const expected = amounts.get(`${run} ${type}`) ?? { events: 0, lastPlace: 0, seconds: 0n, squares: 0n };
    unseen.delete(`${run} ${type}`);
    const what = (events: string | null) => `run ${run}: ${events ?? 'no'} ${type}`;
    const hasSameDistribution =
      row.seconds === String(expected.seconds) && row.squares === String(expected.squares) && Number(row.place) === expected.lastPlace;
    if (Number(row.amount) !== expected.events) findings.addFault('statistics', `${what(row.amount)}, and the log has ${expected.events}`);
    if (Number(row.events) !== expected.events)
      findings.addFault('statistics', `${what(row.events)} over all seconds, and the log has ${expected.events}`);
    else if (!hasSameDistribution)
      findings.addFault('statistics', `${what(row.events)}, but their times or last position differ from the log`);
    else if (row.peak !== null && row.peak !== row.most)
      findings.addFault('statistics', `${what(row.peak)} at peak, but the busiest second has ${row.most}`);
  }
  for (const [key, { events }] of unseen) findings.addFault('statistics', `run ${key}: missing, and the log has ${events}`);
  findings.markChecked('read models', { 'kinds of events in runs': rows.length });
}

function numberOrNull(value: string | null): number | null {
  return value === null ? null : Number(value);
}
