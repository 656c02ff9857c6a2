import { existsSync } from 'node:fs';
import { LogCorrupt, type LogCorruptOptions } from '../event-log.ts';

/** Returns the error for damage in one of the embedded log's files, which names the file and the remedy. */
export function damaged(path: string, problem: string, options?: LogCorruptOptions): LogCorrupt {
  return new LogCorrupt(`${problem} (${path}). Stop the server, and run "starling log repair --from BACKUP"`, options);
}

export function lostLog(path: string, mayBeClusterNode = false): LogCorrupt {
  const advice = mayBeClusterNode
    ? 'the database belongs to an existing site. If this is a node of a cluster, start it with its --log and --space. Otherwise, put'
    : 'this data directory has had an event log. Put';
  return new LogCorrupt(
    `${path} is ${existsSync(path) ? 'empty' : 'missing'}, but ${advice} the file back, run "starling log repair --from BACKUP", or restore a backup into a new directory with "starling restore". For a new site, use a new data directory`,
  );
}

/** Returns undefined if `read` meets damage. */
export function unlessDamaged<T>(read: () => T, onDamage?: (error: LogCorrupt) => void): T | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof LogCorrupt)) throw error;
    onDamage?.(error);
    return undefined;
  }
}

/** Adds the file and the remedy to the damage that `read` meets. */
export function withRemedy<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof LogCorrupt) || error.kind === 'newer-version') throw error;
    throw damaged(path, error.message, { kind: error.kind, commit: error.commit });
  }
}
