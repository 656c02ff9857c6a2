import type { Command } from '../../actors/decider.ts';
import type { UserId } from '../../events/ids.ts';
import type { Position } from '../../events/position.ts';
import type { CommandResult } from '../../gateway/context.ts';
import { messageOf } from '../../network/errors.ts';
import { createRegistrationMode } from '../../network/identity/registration/registration-mode.ts';
import type { CommandLine } from '../../network/identity/roles/caller.ts';
import { createAbout } from '../../network/instance/about/about.ts';
import type { Failure } from '../../network/model/result.ts';
import type { UserErrorCode } from '../../network/model/user-errors.ts';
import { networkProjection, projections } from '../../network/tables.ts';
import type { Node } from '../../node/node.ts';
import { readProjectionStatus } from '../../projections/runner/statuses.ts';
import { readSideOf } from './job.ts';
import { JobFailed } from './protocol.ts';
import type { JobContext } from './server.ts';

/** The caller with which a job runs use cases. @throws {JobFailed} on a node without read models. */
export function asOperator(node: Node, context: JobContext): CommandLine {
  const { log, clock, random, logger } = node;
  const { database } = readSideOf(node);
  const cluster = { understands: (generation: number) => generation <= node.membership.understood().events };
  const registrationMode = createRegistrationMode({ log, database, clock, cluster, projections });
  return {
    kind: 'command-line',
    services: { database, namespace: log.namespace, evidenceLog: log, clock, random, logger, about: createAbout(node), registrationMode },
    send: (userId, command) => send(node, userId, command, context),
    waitForLogTail: () => waitUntilReadable(node, context),
  };
}

/** Converts the failure of a use case. `messages` replaces the usual message of some codes. */
export function jobFailureOf({ error }: Failure, messages: Partial<Record<UserErrorCode, string>> = {}): JobFailed {
  return new JobFailed(error.code.toUpperCase().replaceAll('-', '_'), messages[error.code] ?? messageOf(error));
}

/** @throws {JobFailed} unless the actor accepts or rejects the command. */
async function send(node: Node, userId: UserId, command: Command, context: JobContext): Promise<CommandResult> {
  const { answer, commandId } = await node.commands.send(userId, command);
  switch (answer.outcome) {
    case 'accepted':
      await waitUntilReadable(node, context, answer.position);
      return { accepted: true, ...answer, commandId };
    case 'rejected':
      return { accepted: false, rejection: answer.rejection, commandId };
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

/** How long the wait is silent, and after how many such times without a node that applies events it is given up. */
const silentMs = 1_000;
const unheldTimesMax = 10;

/** Waits until users, posts and reports can be read as of `position`, by default the end of the log, whichever node applies the events. */
export async function waitUntilReadable(node: Node, { signal, report }: JobContext, position?: Position): Promise<void> {
  const { database, caughtUp } = readSideOf(node);
  const until = position ?? (await node.log.tail())?.position;
  if (until === undefined) return;
  let unheld = 0;
  while (!(await caughtUp.waitFor(['network'], until, silentMs))) {
    signal.throwIfAborted();
    const status = await readProjectionStatus(database, node.log, networkProjection);
    if (status.stoppedBy !== null) throw new JobFailed('PROJECTION_STOPPED', `the read model "network" has stopped: ${status.stoppedBy}`);
    unheld = status.heldBy === null ? unheld + 1 : 0;
    if (unheld === unheldTimesMax)
      throw new JobFailed('PROJECTION_MISSING', 'no node applies events to the read models: start one with the role projections');
    report({ phase: 'read models', done: status.position?.commit ?? 0, total: until.commit, unit: 'commits' });
  }
}
