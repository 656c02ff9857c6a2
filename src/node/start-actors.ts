import { joinRun } from '../actors/cluster/join-run.ts';
import { startActorHost, type ActorHost, type ActorHostPorts } from '../actors/runtime/host.ts';
import type { SnapshotStore } from '../actors/snapshots/snapshots.ts';
import type { Config } from '../config/config.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

type Ports = Omit<ActorHostPorts, 'snapshots'> & { readonly openSnapshots: () => Promise<SnapshotStore> };

/** Joins a run with the configured label, and starts hosting the actors of this node's shards. */
export async function startActors(config: Config, ports: Ports, stack: ShutdownStack): Promise<ActorHost> {
  const run = await joinRun({ ...ports, label: config.label });
  stack.push('run', () => run.stop());
  const snapshots = await ports.openSnapshots();
  const host = await startActorHost({ ...ports, snapshots });
  stack.push('actors', () => host.stop());
  return host;
}
