import type { JetStreamLogOptions } from '../options.ts';

/** `defaultSyncInterval` in filestore.go of nats-server. */
const syncIntervalDefaultMs = 120_000;

/** A server starts the next interval only after it has synced, which takes time too. */
const syncMargin = 1.25;

/**
 * Returns how long after its acknowledgment a write is on the servers' disks. A client can neither request nor observe a sync, so it must
 * wait. Otherwise a power failure could take the whole history with it, and not only the latest commits.
 */
export function syncDelayMs({ syncIntervalMs = syncIntervalDefaultMs }: Pick<JetStreamLogOptions, 'syncIntervalMs'>): number {
  return syncIntervalMs * syncMargin;
}
