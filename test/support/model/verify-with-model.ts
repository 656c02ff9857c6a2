import { createFindings, type Fault } from '../../../src/operations/verify/findings.ts';
import { createLogWalk } from '../../../src/operations/verify/log-walk.ts';
import { verifySystem } from '../../../src/operations/verify/verify-system.ts';
import type { EventLog, RecordedCommit } from '../../../src/events/event-log.ts';
import { unpackCommitNumber } from '../../../src/events/position.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import type { SchemaName } from '../../../src/projections/projection.ts';
import { findCheckpoint } from '../../../src/projections/runner/checkpoints.ts';
import { compareChannels } from './compare-channels.ts';
import { compareLists } from './compare-lists.ts';
import { compareMarks } from './compare-marks.ts';
import { compareNotifications } from './compare-notifications.ts';
import { compareFollows, comparePosts, compareUsers } from './compare-rows.ts';
import { compareSearch } from './compare-search.ts';
import { compareTimelines } from './compare-timelines.ts';
import { createMarksModel } from './marks-model.ts';
import { createNetworkModel } from './network-model.ts';
import { compareReports } from './reports.ts';
import { createStatisticsModel } from './statistics-model.ts';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import { statisticsProjection } from '../../../src/projections/statistics/projection.ts';
import { withoutUndo } from './without-undo.ts';

// `verify` rebuilds rows with the projections' own code, so it cannot detect a bug in that code. The reference model in this folder can,
// because it is an independent implementation. It ignores the events, tables and columns that it does not model.

const quiet = { signal: new AbortController().signal, report: () => undefined };

/** Returns all findings of `verify` and of the model, for all users. */
export async function verifyWithModel(log: EventLog, database: Database): Promise<Fault[]> {
  // Run `verify` first, because it waits until the rows of deleted accounts have been removed.
  const { faults } = await verifySystem({ log, database }, { sample: { users: Infinity, seed: 1 } }, quiet);
  return [...faults.filter(({ count }) => count > 0), ...(await compareWithModel(log, database))];
}

/** Compares all rows, and the timelines, lists and notifications of the first `viewersMax` users. */
export async function compareWithModel(log: EventLog, database: Database, viewersMax = Infinity): Promise<Fault[]> {
  const findings = createFindings(5);
  const model = createNetworkModel(log.namespace, findings);
  const marks = createMarksModel(model);
  const statistics = createStatisticsModel(findings);
  await database.transaction({ isolation: 'repeatable read', readOnly: true, noTimeout: true }, async (session) => {
    await session.query({ text: 'set local idle_in_transaction_session_timeout = 0' });
    const fill = async (schema: SchemaName, models: readonly { apply(commit: RecordedCommit): void }[]) => {
      const visit = (commit: RecordedCommit) => {
        for (const each of models) each.apply(commit);
      };
      const walk = createLogWalk(log, { visit, undecodable: (_, why) => findings.addFault('undecodable', why) }, quiet);
      await walk.advanceTo(unpackCommitNumber((await findCheckpoint(session, schema))?.place ?? '0'));
    };
    const restorations: RecordedCommit[] = [];
    await fill(live, [{ apply: (commit) => commit.events.some(({ type }) => type === 'PostRestored') && restorations.push(commit) }]);
    const rewrite = withoutUndo(restorations);
    await fill(
      live,
      [model, marks].map((each) => ({ apply: (commit) => each.apply(rewrite(commit)) })),
    );
    await fill(statisticsProjection.schema, [statistics]);
    const comparing = { session, model, findings, logId: log.id, ...quiet };
    const viewers = [...model.users.values()].flatMap(({ id, standing }) => (standing === 'active' ? [id] : [])).slice(0, viewersMax);
    for (const compare of [compareUsers, compareFollows, comparePosts, compareSearch]) await compare(comparing);
    await compareReports(session, model.reports, findings);
    await compareMarks(comparing, marks);
    await compareTimelines(comparing, viewers);
    await compareChannels(comparing, log.id, viewers);
    await compareLists(comparing, marks, log.id, viewers);
    await compareNotifications(comparing, marks, log.id, viewers);
    await statistics.compare(session);
  });
  return findings.report().faults.filter(({ count }) => count > 0);
}
