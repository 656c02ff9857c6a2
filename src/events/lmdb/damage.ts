import { LogCorrupt, type LogCorruptOptions } from '../event-log.ts';

/** Returns the error for damage in one of the embedded log's files, which names the file and the remedy. */
export function damaged(path: string, problem: string, options?: LogCorruptOptions): LogCorrupt {
  return new LogCorrupt(`${problem} (${path}). Stop the server, and run "starling log repair --from BACKUP"`, options);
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
