import type { EventLog } from '../../events/event-log.ts';
import { lastCommitFrom } from '../../events/confirmed-end.ts';
import { loadTimelineIndex } from '../../network/timelines/memory/load.ts';
import { commitOfPlace } from '../../events/position.ts';
import type { Session } from '../../projections/postgres/database.ts';
import type { ProjectionName } from '../../projections/projection.ts';
import { findCheckpoint, refuseDatabaseOfAnotherLog } from '../../projections/runner/checkpoints.ts';
import { compareMemory } from './timelines/compare-memory.ts';
import { compareFollows, comparePosts, compareUsers } from './compare-rows.ts';
import type { Comparing } from './compare-rows.ts';
import { compareTimelines, drawUsers } from './timelines/compare-timelines.ts';
import type { TimelineSample } from './timelines/compare-timelines.ts';
import type { LogWalk } from './log-walk.ts';
import { compareLists } from './marks/compare-lists.ts';
import { compareMarks } from './marks/compare-marks.ts';
import { compareNotifications } from './marks/compare-notifications.ts';
import { compareSearch } from './marks/compare-search.ts';
import type { MarksModel } from './marks/marks-model.ts';
import { compareReports } from './reports.ts';
import type { StatisticsModel } from './statistics-model.ts';
import { projections } from '../../network/tables.ts';

/** Room for timelines in memory, as a gateway has it if nothing else is set. */
const memoryBytesMax = 256 * 1024 ** 2;

/** Reads the log up to the checkpoint of each projection, and compares its tables there. `session`: a snapshot of the database. */
export async function compareReadModels(
  ports: Comparing & {
    readonly log: EventLog;
    readonly walk: LogWalk;
    readonly marks: MarksModel;
    readonly statistics: StatisticsModel;
    readonly sample: TimelineSample;
  },
): Promise<void> {
  const { session, log, walk, findings } = ports;
  // The session is idle while the log is read, which may take long.
  await session.query({ text: 'set local idle_in_transaction_session_timeout = 0' });
  await refuseDatabaseOfAnotherLog(session, log.id);
  const compare: Record<ProjectionName, () => Promise<void>> = {
    async network() {
      await compareUsers(ports);
      await compareFollows(ports);
      await comparePosts(ports);
      await compareReports(session, ports.model.reports, findings);
      await compareMarks(ports, ports.marks);
      await compareSearch(ports);
      const drawn = drawUsers(ports.model, ports.sample);
      const memory = await loadTimelineIndex(session, log, memoryBytesMax);
      await compareTimelines({ ...ports, logId: log.id }, drawn);
      await compareMemory({ ...ports, logId: log.id, memory }, drawn);
      await compareLists(ports, ports.marks, log.id, drawn);
      await compareNotifications(ports, ports.marks, log.id, drawn);
    },
    statistics: () => ports.statistics.compare(session),
  };
  for (const name of await findWithoutCheckpoint(session)) {
    findings.looked('read models', {});
    findings.found('noCheckpoint', `${name}: nothing says up to where, and nobody goes on with it`);
  }
  const checkpoints = await findCheckpoints(session);
  const end = await lastCommitFrom(log, checkpoints.at(-1)?.commit ?? 0);
  for (const { name, commit } of checkpoints) {
    findings.looked('read models', { [`${name} at commit`]: commit });
    await walk.to(Math.min(commit, end));
    if (commit <= end) await compare[name]!();
    else findings.found('beyondLog', `${name}: stands at commit ${commit}, and the log ends with commit ${end}`);
  }
}

export async function hasReadModels(session: Session): Promise<boolean> {
  const [found] = await session.query<{ there: boolean }>({ text: `select to_regclass('starling.checkpoints') is not null as there` });
  return found!.there;
}

/** Projections whose tables exist without a checkpoint. The two are always made together, so this is a fault. */
async function findWithoutCheckpoint(session: Session): Promise<readonly string[]> {
  const found = await session.query<{ name: string }>({
    text: `select nspname as name from pg_namespace where nspname = any($1) and nspname not in (select projection from starling.checkpoints) order by 1`,
    values: [projections.map(({ schema }) => schema)],
  });
  return found.map(({ name }) => name);
}

/** In the order of the log. */
export async function findCheckpoints(session: Session): Promise<{ readonly name: ProjectionName; readonly commit: number }[]> {
  const found: { name: ProjectionName; commit: number }[] = [];
  for (const { name, schema } of projections) {
    const checkpoint = await findCheckpoint(session, schema);
    if (checkpoint) found.push({ name, commit: checkpoint.place === null ? 0 : commitOfPlace(checkpoint.place) });
  }
  return found.toSorted((a, b) => a.commit - b.commit);
}
