import { rm } from 'node:fs/promises';
import type { KvSnapshots } from '../actors/snapshots/in-jetstream.ts';
import type { SnapshotStore } from '../actors/snapshots/snapshots.ts';
import type { Config } from '../config/config.ts';
import type { EventLog } from '../events/event-log.ts';
import type { Clock } from '../platform/clock.ts';
import type { DataDirectory } from '../platform/disk/data-directory.ts';
import type { Logger } from '../platform/logger.ts';
import type { Random } from '../platform/random.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

interface Ports {
  readonly directory: DataDirectory;
  readonly log?: EventLog;
  readonly space: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/**
 * Returns a function that opens the snapshot store on first use. A node without actors needs it only for erasure.
 * Any node that may take over an actor needs its snapshot. A cluster therefore uses JetStream, and a standalone node its data directory.
 */
export async function prepareSnapshots(config: Config, ports: Ports, stack: ShutdownStack): Promise<() => Promise<SnapshotStore>> {
  const { natsUrl, natsFiles: files, logEngine, logReplicas } = config;
  const folder = ports.directory.inside('snapshots');
  let shared: KvSnapshots | undefined;
  let opened: Promise<SnapshotStore> | undefined;
  // An erasure cannot reach the files of other nodes, so they must have none. Earlier versions used them as a fallback.
  if (logEngine === 'jetstream') await rm(folder, { recursive: true, force: true });
  stack.push('snapshots', async () => shared?.close());

  async function open(): Promise<SnapshotStore> {
    if (logEngine !== 'lmdb' && natsUrl !== undefined) {
      const { openKvSnapshots } = await import('../actors/snapshots/in-jetstream.ts');
      // A log with one replica may be on a cluster that has no room for three.
      const replicas = logReplicas ?? (await ports.log?.replicas?.().catch(() => undefined))?.all;
      shared = await openKvSnapshots({ ...ports, servers: natsUrl, files, replicas, name: 'starling snapshots' });
      try {
        await shared.openBucket();
        return shared;
      } catch (error) {
        // With the log in EventStoreDB, NATS need not have JetStream.
        const effect = logEngine === 'jetstream' ? 'until it is available, actors' : 'storing them locally, so other nodes';
        ports.logger.warn({ err: error }, `JetStream is unavailable for actor snapshots; ${effect} must replay whole streams`);
        if (logEngine === 'jetstream') return shared;
        await shared.close();
        shared = undefined;
      }
    }
    const { openFileSnapshots } = await import('../actors/snapshots/in-files.ts');
    return openFileSnapshots(folder);
  }

  return () =>
    (opened ??= open().catch((error: unknown) => {
      opened = undefined;
      throw error;
    }));
}
