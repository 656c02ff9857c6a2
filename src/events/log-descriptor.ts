import { LogCorrupt, LogUnavailable } from './event-log.ts';
import { parseLogId, type LogId } from './ids.ts';

/** The identity of a log, which is stored in the log itself. */
export interface LogDescriptor {
  readonly id: LogId;
  readonly namespace: string;
  /** The id of the source, if this log is a copy. */
  readonly copyOf?: LogId;
  /** True for an incomplete copy, which must not be used as a normal log. */
  readonly copyUnfinished?: boolean;
}

/** The version of the storage format. Increment it for any change that an older Starling could not read. */
const formatVersion = 1;

export function serializeDescriptor(descriptor: LogDescriptor): object {
  return { format: formatVersion, ...descriptor };
}

/**
 * `path` identifies the log in error messages.
 * @throws {LogUnavailable} for a newer format.
 * @throws {LogCorrupt}
 */
export function parseDescriptor(descriptor: unknown, path: string): LogDescriptor {
  const { format, id, namespace, copyOf, copyUnfinished } = (descriptor ?? {}) as Record<string, unknown>;
  if (typeof format === 'number' && format > formatVersion) {
    throw new LogUnavailable(
      `${path} has format ${format}, but this version of Starling supports format ${formatVersion}: use a newer version`,
    );
  }
  const logId = typeof id === 'string' ? parseLogId(id) : undefined;
  if (format !== formatVersion || logId === undefined || typeof namespace !== 'string') {
    throw new LogCorrupt(`${path} is not a Starling event log`);
  }
  const sourceId = typeof copyOf === 'string' ? parseLogId(copyOf) : undefined;
  return { id: logId, namespace, ...(sourceId && { copyOf: sourceId }), ...(copyUnfinished === true && { copyUnfinished }) };
}

export class UnfinishedCopy extends LogUnavailable {
  readonly logId: LogId;
  constructor(logId: LogId, location: string) {
    super(
      `${location} is an incomplete copy of another log: run the same "starling log copy" command again (or "starling move" or "starling restore"), or delete the copy. If that command is still running, wait for it`,
    );
    this.logId = logId;
  }
}

/** @throws {UnfinishedCopy} */
export function rejectUnfinishedCopy(descriptor: Pick<LogDescriptor, 'id' | 'copyUnfinished'>, location: string): void {
  if (descriptor.copyUnfinished) throw new UnfinishedCopy(descriptor.id, location);
}
