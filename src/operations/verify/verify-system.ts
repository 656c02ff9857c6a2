import { tmpdir } from 'node:os';
import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import type { LmdbEventLog } from '../../events/lmdb/log.ts';
import type { PauseIfDue } from '../../platform/throttle.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { Projection } from '../../projections/projection.ts';
import { projections as builtInProjections } from '../../network/tables.ts';
import type { OperationContext } from '../runtime/context.ts';
import { createAcknowledgedCheck } from './acknowledged.ts';
import { compareReadModels } from './compare-read-models.ts';
import { createEventsCheck } from './events-check.ts';
import { createFindings, type Report } from './findings.ts';
import { createLogCheck } from './log-check.ts';
import { createLogWalk, type Check } from './log-walk.ts';
import type { SortSizes, SortContext } from '../sort/sorter.ts';
import { createSpill } from '../sort/spill.ts';
import { createNotificationsCheck } from './notifications-check.ts';
import { createSubscriptionsCheck } from './subscriptions-check.ts';
import type { RecordedResponse, Subscriber } from './records.ts';
import type { Sample } from './sample.ts';
import { createMediaCheck } from './media-check.ts';
import type { StoreAddress } from '../../config/addresses/media-store.ts';

/** Examples per fault kind. More would push the first ones off the screen. */
const verifyExamplesMax = 5;

export interface VerifyOptions {
  readonly sample: Sample;
  /** Defaults to the built-in projections. */
  readonly projections?: readonly Projection[];
  /** The responses and subscription events that load clients recorded. */
  readonly responses?: AsyncIterable<RecordedResponse>;
  readonly subscribers?: readonly Subscriber[];
  /** The media store, if images are to be checked. */
  readonly media?: StoreAddress | undefined;
  /** Temporary sort files go in the first of these folders that has free space. The default is TMPDIR. */
  readonly sort?: { readonly folders: readonly string[]; readonly onFull?: () => void; readonly sizes?: SortSizes };
}

export interface System {
  readonly log: EventLog & Partial<Pick<LmdbEventLog, 'indexedHead' | 'findStructuralDamage'>>;
  /** Undefined if there are no read models or their database is unknown. */
  readonly database: Database | undefined;
  /** The database for rebuilt rows, if `database` does not allow temporary tables. */
  readonly scratch?: Database;
  readonly pauseIfDue?: PauseIfDue;
}

/**
 * Checks the log, and compares the read models and client records with it. The system can keep running meanwhile.
 * @throws {DatabaseOfAnotherLog}
 */
export async function verifySystem(system: System, options: VerifyOptions, context: OperationContext): Promise<Report> {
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
  { sample, projections = builtInProjections, responses, subscribers, media }: VerifyOptions,
  context: SortContext,
): Promise<Report> {
  const findings = createFindings(verifyExamplesMax);
  const logCheck = createLogCheck(log, findings, context);
  const checks: Check[] = [
    // The media check finishes first, because images deleted after the log was read soon disappear from the store.
    ...(media ? [createMediaCheck(media, database, findings, context)] : []),
    logCheck,
    createEventsCheck(log.namespace, findings, context),
    ...(responses ? [await createAcknowledgedCheck(responses, findings, context)] : []),
    ...(subscribers ? [createSubscriptionsCheck(log.id, subscribers, findings), createNotificationsCheck(log, subscribers, findings)] : []),
  ];
  const all = (step: 'survey' | 'visit') => (commit: RecordedCommit) => {
    for (const check of checks) check[step]?.(commit);
  };

  if (database) await compareReadModels({ log, database, scratch: scratch ?? database, projections, sample, findings, ...context });
  const last = (await log.tail())?.position.commit ?? 0;
  if (subscribers) await createLogWalk(log, { visit: all('survey'), undecodable: () => undefined }, context, 'pushes').advanceTo(last);
  await createLogWalk(log, { visit: all('visit'), undecodable: logCheck.undecodable }, context).advanceTo(last);
  for (const check of checks) await check.finish();
  return findings.report();
}
