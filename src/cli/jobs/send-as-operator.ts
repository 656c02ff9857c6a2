import type { Command, Rejection } from '../../actors/decider.ts';
import type { Handle, UserId } from '../../events/ids.ts';
import { userIdOf } from '../../events/ids.ts';
import type { Position } from '../../events/position.ts';
import { userError } from '../../network/payloads.ts';
import { readHandle } from '../../network/names.ts';
import { limits } from '../../limits.ts';
import type { Node } from '../../node/node.ts';
import { isDeletedAccount, similarHandles } from '../../network/for-operators.ts';
import { JobFailed } from '../control/protocol.ts';
import { hint } from '../terminal/arguments.ts';
import { textArgument, wrong } from './job-arguments.ts';
import { readSideOf } from './read-side-of.ts';

/** Handles among which a similar one is looked for. */
const similarHandlesMax = 100_000;

/** A handle as people type it. */
export function handleArgument(given: Readonly<Record<string, unknown>>, name = 'handle'): Handle {
  const typed = textArgument(given, name);
  if (typed === undefined) throw wrong(name, 'is needed');
  const handle = readHandle(typed);
  if (handle !== undefined) return handle;
  throw new JobFailed(
    'HANDLE_INVALID',
    `${JSON.stringify(typed)} is no handle: 1 to ${limits.handleLengthMax} of a-z, 0-9 and _ are wanted`,
  );
}

/** `changed`: false where all was so already. */
export interface Done {
  readonly userId: UserId;
  readonly position: Position;
  readonly changed: boolean;
}

/** Sends a command to the actor of a user, like any gateway. @throws {JobFailed} for every other end than a yes. */
export async function sendToHandle(node: Node, handle: Handle, command: Command): Promise<Done> {
  const userId = userIdOf(handle, node.log.namespace);
  const done = await sendAsOperator(node, userId, command);
  if ('position' in done) return { userId, ...done };
  if (done.rejection !== 'user-not-found') throw refused(done.rejection);
  const { database } = readSideOf(node);
  if (await isDeletedAccount(database, handle)) throw new JobFailed('USER_DELETED', `the account of ${handle} is deleted, for good`);
  const similar = await similarHandles(database, handle, similarHandlesMax);
  throw new JobFailed('USER_NOT_FOUND', `there is no user "${handle}"${hint(handle, similar)}`);
}

export function refused(rejection: Rejection): JobFailed {
  return new JobFailed(rejection.toUpperCase().replaceAll('-', '_'), userError(rejection).message);
}

/** @throws {JobFailed} when no actor has decided. */
export async function sendAsOperator(
  node: Node,
  userId: UserId,
  command: Command,
): Promise<{ readonly position: Position; readonly changed: boolean } | { readonly rejection: Rejection }> {
  const { answer } = await node.commands.send(userId, command);
  switch (answer.outcome) {
    case 'accepted':
      return { position: answer.position, changed: !answer.repeated };
    case 'rejected':
      return { rejection: answer.rejection };
    case 'overloaded':
      throw new JobFailed('OVERLOADED', 'too much is waiting for this account, and nothing was changed: try again');
    case 'unavailable':
      throw new JobFailed('UNAVAILABLE', unavailable[answer.reason]);
    case 'unknown':
      throw new JobFailed('TIMEOUT', 'no answer came in time, so it may be done or not: run the command again, which does no harm');
  }
}

const unavailable = {
  'log-unavailable': 'the event log takes no events, and nothing was changed: is its disk full, or are most of its servers away?',
  stopping: 'the node that serves this user is stopping, and nothing was changed: try again',
  'deadline-passed': 'no actor node took the command in time, and nothing was changed: does "starling status" show one?',
  'upgrade-in-progress': 'a node of the cluster has an older version, which cannot read this: upgrade all nodes first',
} as const;
