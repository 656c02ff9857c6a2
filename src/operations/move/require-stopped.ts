import { findRunning } from '../log-copy/running-nodes.ts';
import { nameOfSystem, type SystemAddress } from '../log-copy/system-location.ts';
import { refuse, type MoveContext } from './context.ts';

/** @throws {OperationFailed} if any node is running on the system. */
export async function requireStopped(address: SystemAddress, context: MoveContext): Promise<void> {
  const users = await findRunning(address, context);
  if (users.length > 0) refuse(`Starling is running on ${nameOfSystem(address)} (${users.join(', ')}): stop it, and run the command again`);
}
