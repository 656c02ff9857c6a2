import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import type { LmdbEventLog } from '../../events/lmdb/log.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { JobContext } from '../control/server.ts';
import { createAcknowledgedCheck } from './acknowledged.ts';
import { compareReadModels } from './compare-read-models.ts';
import { createEventsCheck } from './events-check.ts';
import { createFindings } from './findings.ts';
import type { Report } from './findings.ts';
import { createLogCheck } from './log-check.ts';
import { createLogWalk } from './log-walk.ts';
import { createNotifiedCheck } from './notified-check.ts';
import { createPushesCheck } from './pushes.ts';
import type { CommandAnswer, Subscriber } from './records.ts';
import type { Sample } from './sample.ts';
import { createMediaCheck } from './media-check.ts';
import type { StoreAddress } from '../../media/store/address.ts';

/** Examples of each fault in the report. With more of them, the first ones would scroll away. */
const verifyExamplesMax = 5;

export interface VerifyOptions {
  readonly sample: Sample;
  /** What clients wrote down about their answers and pushes. */
  readonly answers?: readonly CommandAnswer[];
  readonly subscribers?: readonly Subscriber[];
  /** Where the pictures are, if they are to be read too. */
  readonly media?: StoreAddress | undefined;
}

export interface System {
  readonly log: EventLog & Partial<Pick<LmdbEventLog, 'indexedHead'>>;
  /** Undefined where there are no read models, or their address is not known. */
  readonly database: Database | undefined;
  /** Where rows are rebuilt, if `database` takes no temporary tables. */
  readonly scratch?: Database;
}

/** Checks the log, and compares the read models and the records of clients with it. The system may go on working. @throws {DatabaseOfAnotherLog} */
export async function verifySystem({ log, database, scratch }: System, options: VerifyOptions, context: JobContext): Promise<Report> {
  const findings = createFindings(verifyExamplesMax);
  const logCheck = createLogCheck(findings);
  const events = createEventsCheck(log.namespace, findings);
  const acknowledged = options.answers && createAcknowledgedCheck(options.answers, findings);
  const pushes = options.subscribers && createPushesCheck(log.id, options.subscribers, findings);
  const notified = options.subscribers && createNotifiedCheck(log, options.subscribers, findings);
  const media = options.media && createMediaCheck(options.media, findings);
  const visit = (commit: RecordedCommit) => {
    for (const check of [logCheck, events, acknowledged, pushes, notified, media]) check?.visit(commit);
  };
  const walk = createLogWalk(log, { visit, undecodable: logCheck.undecodable }, context);

  if (database) await compareReadModels({ log, database, scratch: scratch ?? database, sample: options.sample, findings, ...context });
  await walk.to((await log.tail())?.position.commit ?? 0);
  const { indexedHead } = log;
  if (indexedHead) logCheck.compareIndex({ indexedHead });
  acknowledged?.finish();
  pushes?.finish();
  notified?.finish();
  await media?.finish(database, context);
  findings.looked('log', logCheck.seen);
  return findings.report();
}
