import { joinRun } from '../actors/cluster/join-run.ts';
import { startActorHost } from '../actors/runtime/host.ts';
import type { ActorHost, ActorHostPorts } from '../actors/runtime/host.ts';
import type { SnapshotStore } from '../actors/snapshots/snapshots.ts';
import type { Config } from '../config/config.ts';
import type { DataDirectory } from '../platform/disk/data-directory.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

type Ports = Omit<ActorHostPorts, 'snapshots'>;

/** Joins a run with the configured label, and starts hosting the actors of this node's shards. */
export async function startActors(config: Config, directory: DataDirectory, ports: Ports, stack: ShutdownStack): Promise<ActorHost> {
  const run = await joinRun({ ...ports, label: config.label });
  stack.push('run', () => run.stop());
  const snapshots = await openSnapshots(config, directory, ports, stack);
  const host = await startActorHost({ ...ports, snapshots });
  stack.push('actors', () => host.stop());
  return host;
}

/**
 * Any node that may take over an actor needs its snapshot. A cluster therefore uses JetStream, and a standalone node its data directory.
 */
async function openSnapshots(config: Config, directory: DataDirectory, ports: Ports, stack: ShutdownStack): Promise<SnapshotStore> {
  const { natsUrl, natsFiles: files, logEngine, logReplicas: replicas } = config;
  if (logEngine !== 'lmdb' && natsUrl !== undefined) {
    const { openKvSnapshots } = await import('../actors/snapshots/in-jetstream.ts');
    try {
      const snapshots = await openKvSnapshots({ ...ports, servers: natsUrl, files, replicas, name: 'starling snapshots' });
      stack.push('snapshots', () => snapshots.close());
      return snapshots;
    } catch (error) {
      // With the log in EventStoreDB, NATS need not have JetStream.
      ports.logger.warn(
        { err: error },
        'JetStream is unavailable for actor snapshots; storing them locally, so other nodes must replay whole streams',
      );
    }
  }
  const { openFileSnapshots } = await import('../actors/snapshots/in-files.ts');
  return openFileSnapshots(directory.inside('snapshots'));
}
