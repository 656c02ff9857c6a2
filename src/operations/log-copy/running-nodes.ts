import { watchMembers } from '../../actors/cluster/watch-members.ts';
import { findLockHolder } from '../../platform/disk/directory-lock.ts';
import { exists } from '../../platform/disk/exists.ts';
import { connectNats } from '../../transport/nats-transport.ts';
import type { CopyPlan } from './plan.ts';
import type { SystemAddress } from './system-location.ts';

type Context = Pick<CopyPlan, 'ports' | 'operation'>;

/** Names the nodes or the process that are running on a system. */
export async function findRunning(address: SystemAddress, context: Context): Promise<string[]> {
  if (address.engine === 'jetstream') return findNodes(address, context);
  const pid = (await exists(address.directory)) ? await findLockHolder(address.directory) : undefined;
  return pid === undefined ? [] : [`pid ${pid}`];
}

/** Names the nodes that are running in a NATS namespace. */
export async function findNodes(
  { servers, files, space }: Pick<Extract<SystemAddress, { engine: 'jetstream' }>, 'servers' | 'files' | 'space'>,
  { ports, operation }: Context,
): Promise<string[]> {
  const transport = await connectNats({ ...ports, servers, files, name: 'starling observer' });
  try {
    return (await watchMembers({ ...ports, transport, space }, operation.signal)).map(({ id, name = id }) => `node ${name}`);
  } finally {
    await transport.close();
  }
}
