import { join } from 'node:path';
import type { Clock } from '../platform/clock.ts';
import type { Config } from '../config/config.ts';
import { logFolder, type DataDirectory } from '../platform/disk/data-directory.ts';
import { exists } from '../platform/disk/exists.ts';
import type { EventLog } from '../events/event-log.ts';
import { isMissingOrEmpty } from '../events/lmdb/check-file.ts';
import { lostLog } from '../events/lmdb/damage.ts';
import { logFileName } from '../events/lmdb/format.ts';
import type { LmdbEventLog } from '../events/lmdb/log.ts';
import type { Logger } from '../platform/logger.ts';
import type { Metrics } from '../platform/metrics.ts';
import type { Random } from '../platform/random.ts';
import { hasReadModels, type LaunchedDatabase } from './launch-database.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import type { EventTypes } from '../events/event-types.ts';

export interface OpenedLog {
  readonly log: EventLog;
  /** The same object as `log` if the log is stored in the data directory. */
  readonly embeddedLog: LmdbEventLog | undefined;
  /** Resolves if the log fails permanently. The process must then be restarted. */
  readonly logFailed: Promise<Error>;
  /** The prefix that separates this site's transport subjects from those of other sites. */
  readonly space: string;
}

/** Opens the configured event log. Adapters are imported lazily, because each loads a large client library. */
export async function openLog(
  config: Config,
  directory: DataDirectory,
  ports: { eventTypes: EventTypes; clock: Clock; random: Random; logger: Logger; metrics: Metrics },
  stack: ShutdownStack,
  database: LaunchedDatabase | undefined,
): Promise<OpenedLog> {
  if (config.logEngine === 'lmdb' && !directory.fresh) await assertLogNotLost(config, directory, database, ports.logger);
  let onStopped: (error: Error) => void = () => undefined;
  const logFailed = new Promise<Error>((resolve) => (onStopped = resolve));
  const { log, embeddedLog } = await openAdapter(config, directory, { ...ports, onStopped });
  stack.push('event log', () => log.close());
  return { log, embeddedLog, logFailed, space: config.space ?? embeddedLog?.id ?? defaultSpace };
}

const defaultSpace = 'starling';

/** A new log in the place of a lost one would make the database, which may be the last copy of the content, look like the wrong one. */
async function assertLogNotLost(
  { databaseUrl }: Config,
  directory: DataDirectory,
  launched: LaunchedDatabase | undefined,
  logger: Logger,
): Promise<void> {
  const path = join(directory.inside(logFolder), logFileName);
  if (launched === undefined || !isMissingOrEmpty(path) || !(await hasReadModels(launched, logger))) return;
  const mayBeClusterNode = databaseUrl !== undefined && !(await exists(directory.inside(logFolder)));
  throw lostLog(path, mayBeClusterNode);
}

async function openAdapter(
  { logEngine, natsUrl, natsFiles, logReplicas, natsSyncIntervalMs, eventStoreDbUrl, space = defaultSpace }: Config,
  directory: DataDirectory,
  {
    onStopped,
    ...ports
  }: { eventTypes: EventTypes; clock: Clock; random: Random; logger: Logger; metrics: Metrics; onStopped: (error: Error) => void },
): Promise<Pick<OpenedLog, 'log' | 'embeddedLog'>> {
  switch (logEngine) {
    case 'lmdb': {
      const { openLmdbLog } = await import('../events/lmdb/log.ts');
      const log = await openLmdbLog({ ...ports, onStopped, directory: directory.inside(logFolder) });
      return { log, embeddedLog: log };
    }
    case 'jetstream': {
      const { openJetStreamLog } = await import('../events/jetstream/log.ts');
      const servers = { servers: natsUrl ?? [], files: natsFiles, name: 'starling log', syncIntervalMs: natsSyncIntervalMs };
      return { log: await openJetStreamLog({ ...ports, ...servers, space, replicas: logReplicas }), embeddedLog: undefined };
    }
    case 'eventstoredb': {
      const { openEventStoreDbLog } = await import('../events/eventstoredb/log.ts');
      return { log: await openEventStoreDbLog({ ...ports, url: eventStoreDbUrl ?? '', space }), embeddedLog: undefined };
    }
  }
}
