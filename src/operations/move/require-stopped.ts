import { watchMembers } from '../../actors/cluster/watch-members.ts';
import { findLockHolder } from '../../platform/disk/directory-lock.ts';
import { exists } from '../../platform/disk/exists.ts';
import { connectNats } from '../../transport/nats-transport.ts';
import { nameOfSystem, type SystemAddress } from '../log-copy/system-location.ts';
import { refuse, type MoveContext } from './context.ts';

/** @throws {OperationFailed} if any node is running on the system. */
export async function requireStopped(address: SystemAddress, context: MoveContext): Promise<void> {
  const users = await findUsers(address, context);
  if (users.length > 0) refuse(`Starling is running on ${nameOfSystem(address)} (${users.join(', ')}): stop it, and run the command again`);
}

async function findUsers(address: SystemAddress, context: MoveContext): Promise<string[]> {
  if (address.engine === 'jetstream') return findNodes(address, context);
  const pid = (await exists(address.directory)) ? await findLockHolder(address.directory) : undefined;
  return pid === undefined ? [] : [`pid ${pid}`];
}

/** Names the nodes that are running in a NATS namespace. */
export async function findNodes(
  { servers, files, space }: Pick<Extract<SystemAddress, { engine: 'jetstream' }>, 'servers' | 'files' | 'space'>,
  { ports, operation }: Pick<MoveContext, 'ports' | 'operation'>,
): Promise<string[]> {
  const transport = await connectNats({ ...ports, servers, files, name: 'starling observer' });
  try {
    return (await watchMembers({ ...ports, transport, space }, operation.signal)).map(({ id, name = id }) => `node ${name}`);
  } finally {
    await transport.close();
  }
}
