import type { Storage } from '../storage.ts';
import { byteSize } from '../../text/megabytes.ts';

export function findStorageWarnings(storage: readonly Storage[]): string[] {
  return storage
    .filter(({ isLow }) => isLow)
    .map(({ kind, name, freeBytes }) =>
      kind === 'disk'
        ? `the disk that holds ${name} has only ${byteSize(freeBytes!)} left: enlarge it or move files such as backups off it, because writes fail when it is full`
        : `the event log has only ${byteSize(freeBytes!)} left: raise its limit with "nats stream edit ${name} --max-bytes SIZE", to less than half of max_file_store`,
    );
}
