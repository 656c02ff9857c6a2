import type { Command } from '../../actors/decider.ts';
import type { UserId } from '../../events/ids.ts';
import type { CommandResult } from '../../gateway/context.ts';
import { messageOf } from '../../network/errors.ts';
import { createRegistrationModeStore } from '../../network/identity/registration/mode-store.ts';
import type { CommandLine } from '../../network/identity/roles/caller.ts';
import { createAbout } from '../../network/instance/about/about.ts';
import { createOutboxRelay } from '../../network/model/outbox-relay.ts';
import type { Failure } from '../../network/model/result.ts';
import type { UserErrorCode } from '../../network/model/user-errors.ts';
import type { Node } from '../../node/node.ts';
import { requireReadSide } from '../runtime/operation.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import type { OperationContext } from '../runtime/context.ts';
import { waitUntilReadable } from '../runtime/wait.ts';
import { systemStreamsOf } from '../runtime/system-streams.ts';
import { isStreamDamaged } from '../../actors/messages.ts';

/**
 * Creates the caller that an operation passes to use cases. It has an operator's permissions.
 * @throws {OperationFailed} on a node without read models.
 */
export function asOperator(node: Node, context: OperationContext): CommandLine {
  const { log, clock, random, logger } = node;
  const { database, caughtUp } = requireReadSide(node);
  const systemStreams = systemStreamsOf(node);
  const registrationMode = createRegistrationModeStore(systemStreams, database);
  const outboxRelay = createOutboxRelay({ ...node, systemStreams, caughtUp });
  return {
    kind: 'command-line',
    services: {
      database,
      namespace: log.namespace,
      evidenceLog: log,
      clock,
      random,
      logger,
      about: createAbout(node),
      registrationMode,
      outboxRelay,
      systemStreams,
    },
    send: (userId, command) => send(node, userId, command, context),
    waitForLogTail: () => waitUntilReadable(node, context),
  };
}

/** Converts the failure of a use case to an operation error. `messages` overrides the default message per error code. */
export function toOperationError({ error }: Failure, messages: Partial<Record<UserErrorCode, string>> = {}): OperationFailed {
  return new OperationFailed(error.code.toUpperCase().replaceAll('-', '_'), messages[error.code] ?? messageOf(error));
}

/** @throws {OperationFailed} unless the actor accepts or rejects the command. */
async function send(node: Node, userId: UserId, command: Command, context: OperationContext): Promise<CommandResult> {
  const { reply, commandId } = await node.commands.send(userId, command);
  switch (reply.outcome) {
    case 'accepted':
      await waitUntilReadable(node, context, reply.position);
      return { accepted: true, ...reply, commandId };
    case 'rejected':
      return { accepted: false, rejection: reply.rejection, commandId };
    case 'overloaded':
      throw new OperationFailed('OVERLOADED', 'too many commands are queued for this account, so nothing was changed: try again');
    case 'unavailable':
      if (isStreamDamaged(reply))
        throw new OperationFailed(
          'UNAVAILABLE',
          'the events of this account are damaged, so nothing was changed: "starling status" shows the remedy',
        );
      throw new OperationFailed('UNAVAILABLE', unavailableMessages[reply.reason]);
    case 'unknown':
      throw new OperationFailed('TIMEOUT', 'the command timed out and may or may not have been applied: it is safe to run it again');
  }
}

const unavailableMessages = {
  'log-unavailable':
    'the event log is unavailable, so nothing was changed: check that its disk has free space and that a majority of its servers are running',
  stopping: 'the node that serves this user is stopping, so nothing was changed: try again',
  'deadline-passed': 'no actor node accepted the command in time, so nothing was changed: check that "starling status" lists an actor node',
  'upgrade-in-progress': 'a node in the cluster runs an older version that does not support this change: upgrade all nodes first',
} as const;
