import type { Clock } from '../platform/clock.ts';
import type { Config } from '../config/config.ts';
import type { DataDirectory } from '../platform/disk/data-directory.ts';
import { logFolder } from '../platform/disk/data-directory.ts';
import type { EventLog } from '../events/event-log.ts';
import type { LmdbEventLog } from '../events/lmdb/log.ts';
import type { Logger } from '../platform/logger.ts';
import type { Metrics } from '../platform/metrics.ts';
import type { Random } from '../platform/random.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import type { EventTypes } from '../events/event-types.ts';

export interface OpenedLog {
  readonly log: EventLog;
  /** The same log, where it is in the data directory. */
  readonly embeddedLog: LmdbEventLog | undefined;
  /** Resolves when the log has stopped for good: only a new start of the process helps. */
  readonly logStopped: Promise<Error>;
  /** Separates the subjects of this system from those of others. */
  readonly space: string;
}

/** Opens the event log that the configuration names. Its adapter is loaded only here, since each brings a large client. */
export async function openLog(
  config: Config,
  directory: DataDirectory,
  ports: { eventTypes: EventTypes; clock: Clock; random: Random; logger: Logger; metrics: Metrics },
  stack: ShutdownStack,
): Promise<OpenedLog> {
  let onStopped: (error: Error) => void = () => undefined;
  const logStopped = new Promise<Error>((resolve) => (onStopped = resolve));
  const { log, embeddedLog } = await openEngine(config, directory, { ...ports, onStopped });
  stack.push('event log', () => log.close());
  return { log, embeddedLog, logStopped, space: config.space ?? embeddedLog?.id ?? defaultSpace };
}

const defaultSpace = 'starling';

async function openEngine(
  { logEngine, natsUrl, natsFiles, logReplicas, eventStoreDbUrl, space = defaultSpace }: Config,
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
      const servers = { servers: natsUrl ?? [], files: natsFiles, name: 'starling log' };
      return { log: await openJetStreamLog({ ...ports, ...servers, space, replicas: logReplicas }), embeddedLog: undefined };
    }
    case 'eventstoredb': {
      const { openEventStoreDbLog } = await import('../events/eventstoredb/log.ts');
      return { log: await openEventStoreDbLog({ ...ports, url: eventStoreDbUrl ?? '', space }), embeddedLog: undefined };
    }
  }
}
