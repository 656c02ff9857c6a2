import type { Command } from '../../actors/decider.ts';
import type { Handle, UserId } from '../../events/ids.ts';
import type { Node } from '../../node/node.ts';
import { JobFailed } from '../control/protocol.ts';
import type { JobContext } from '../control/server.ts';
import { onlyArguments } from './job-arguments.ts';
import { handleArgument, sendToHandle } from './send-as-operator.ts';
import { waitUntilReadable } from './wait-until-readable.ts';

type Given = Readonly<Record<string, unknown>>;

export interface ChangedUser {
  readonly handle: Handle;
  readonly id: UserId;
}

export function suspendJob(node: Node, given: Given, context: JobContext): Promise<ChangedUser> {
  return change(node, given, context, { type: 'SuspendAccount', byOperator: true }, 'is suspended already');
}

export function restoreJob(node: Node, given: Given, context: JobContext): Promise<ChangedUser> {
  return change(node, given, context, { type: 'RestoreAccount', byOperator: true }, 'is not suspended');
}

export function deleteUserJob(node: Node, given: Given, context: JobContext): Promise<ChangedUser> {
  return change(node, given, context, { type: 'DeleteAccount', byOperator: true }, 'is deleted already');
}

/** `unchanged`: what the operator is told where nothing had to be done. */
async function change(node: Node, given: Given, context: JobContext, command: Command, unchanged: string): Promise<ChangedUser> {
  onlyArguments(given, ['handle']);
  const handle = handleArgument(given);
  const { userId, position, changed } = await sendToHandle(node, handle, command);
  if (!changed) throw new JobFailed('UNCHANGED', `${handle} ${unchanged}`);
  await waitUntilReadable(node, context, position);
  return { handle, id: userId };
}
