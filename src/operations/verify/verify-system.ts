import { tmpdir } from 'node:os';
import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import type { LmdbEventLog } from '../../events/lmdb/log.ts';
import type { PauseIfDue } from '../../platform/throttle.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { JobContext } from '../jobs/context.ts';
import { createAcknowledgedCheck } from './acknowledged.ts';
import { compareReadModels } from './compare-read-models.ts';
import { createEventsCheck } from './events-check.ts';
import { createFindings } from './findings.ts';
import type { Report } from './findings.ts';
import { createLogCheck } from './log-check.ts';
import { createLogWalk } from './log-walk.ts';
import type { Check } from './log-walk.ts';
import type { SortSizes, Sorting } from './sorter.ts';
import { createSpill } from './spill.ts';
import { createNotifiedCheck } from './notified-check.ts';
import { createPushesCheck } from './pushes.ts';
import type { CommandAnswer, Subscriber } from './records.ts';
import type { Sample } from './sample.ts';
import { createMediaCheck } from './media-check.ts';
import type { StoreAddress } from '../../config/addresses/media-store.ts';

/** Examples of each fault in the report. With more of them, the first ones would scroll away. */
const verifyExamplesMax = 5;

export interface VerifyOptions {
  readonly sample: Sample;
  /** What clients wrote down about their answers and pushes. */
  readonly answers?: AsyncIterable<CommandAnswer>;
  readonly subscribers?: readonly Subscriber[];
  /** Where the pictures are, if they are to be read too. */
  readonly media?: StoreAddress | undefined;
  /** Where notes are sorted: the first of these folders that has room. Default: TMPDIR. */
  readonly sort?: { readonly folders: readonly string[]; readonly onFull?: () => void; readonly sizes?: SortSizes };
}

export interface System {
  readonly log: EventLog & Partial<Pick<LmdbEventLog, 'indexedHead'>>;
  /** Undefined where there are no read models, or their address is not known. */
  readonly database: Database | undefined;
  /** Where rows are rebuilt, if `database` takes no temporary tables. */
  readonly scratch?: Database;
  readonly pauseIfDue?: PauseIfDue;
}

/** Checks the log, and compares the read models and the records of clients with it. The system may go on working. @throws {DatabaseOfAnotherLog} */
export async function verifySystem(system: System, options: VerifyOptions, context: JobContext): Promise<Report> {
  const { folders = [tmpdir()], onFull, sizes } = options.sort ?? {};
  const spill = createSpill(folders, onFull);
  try {
    return await runChecks(system, options, { ...context, pauseIfDue: system.pauseIfDue, spill, sizes });
  } finally {
    spill.close();
  }
}

async function runChecks(
  { log, database, scratch }: System,
  { sample, answers, subscribers, media }: VerifyOptions,
  context: Sorting,
): Promise<Report> {
  const findings = createFindings(verifyExamplesMax);
  const logCheck = createLogCheck(log, findings, context);
  const checks: Check[] = [
    // It finishes first: what people delete after the walk is soon gone from the store.
    ...(media ? [createMediaCheck(media, database, findings, context)] : []),
    logCheck,
    createEventsCheck(log.namespace, findings, context),
    ...(answers ? [await createAcknowledgedCheck(answers, findings, context)] : []),
    ...(subscribers ? [createPushesCheck(log.id, subscribers, findings), createNotifiedCheck(log, subscribers, findings)] : []),
  ];
  const all = (step: 'survey' | 'visit') => (commit: RecordedCommit) => {
    for (const check of checks) check[step]?.(commit);
  };

  if (database) await compareReadModels({ log, database, scratch: scratch ?? database, sample, findings, ...context });
  const last = (await log.tail())?.position.commit ?? 0;
  if (subscribers) await createLogWalk(log, { visit: all('survey'), undecodable: () => undefined }, context, 'pushes').to(last);
  await createLogWalk(log, { visit: all('visit'), undecodable: logCheck.undecodable }, context).to(last);
  for (const check of checks) await check.finish();
  return findings.report();
}
