import type { CommandClient } from '../../actors/command-client.ts';
import type { CommandRequest } from '../../actors/command-attempt.ts';
import type { Command, Rejection } from '../../actors/decider.ts';
import { isStreamDamaged, type CommandReply } from '../../actors/messages.ts';
import type { Clock } from '../../platform/clock.ts';
import type { NonEmpty } from '../../events/event-log.ts';
import type { CommandId, UserId } from '../../events/ids.ts';
import { ImportFailed } from '../import-failed.ts';
import type { InactiveReason } from './inactive-users.ts';

/** An import retries an unavailable system for about a minute in total. */
export const importAttemptsMax = 20;
const importRetryMs = 3_000;

export interface Sender {
  readonly commands: Pick<CommandClient, 'sendAll'>;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Called for each rejection. Return true to skip the command and continue the import. */
  readonly shouldSkip?: (rejection: Rejection) => boolean;
}

export interface SendResult {
  /** Commands that had already been executed. */
  readonly repeated: number;
  /** Commands skipped because the user is inactive or `shouldSkip` returned true. */
  readonly rejected: number;
  readonly absence: InactiveReason | undefined;
}

/**
 * Sends one user's commands, retrying until each is accepted or rejected. Retries are safe, because the command ids do not change.
 * @throws {ImportFailed}
 */
export async function sendCommands(sender: Sender, userId: UserId, all: NonEmpty<CommandRequest>): Promise<SendResult> {
  const { commands, clock, signal, shouldSkip } = sender;
  let pending: readonly CommandRequest[] = all;
  let repeated = 0;
  let rejected = 0;
  let absence: InactiveReason | undefined;
  let lastFailure: CommandReply | undefined;
  for (let attempt = 0; attempt < importAttemptsMax; attempt++) {
    const [first, ...others] = pending;
    if (first === undefined) break;
    if (lastFailure !== undefined) {
      // A replicated log is unavailable for a few seconds after a server fails.
      await clock.sleep(lastFailure.outcome === 'overloaded' ? lastFailure.retryAfterMs : importRetryMs, signal);
      signal.throwIfAborted();
    }
    const replies = await commands.sendAll(userId, [first, ...others]);
    pending = pending.filter((each, index) => {
      const reply = replies[index]!;
      if (reply.outcome !== 'accepted' && reply.outcome !== 'rejected') return (lastFailure = reply);
      const inactiveReason = reply.outcome === 'rejected' ? inactiveReasons[reply.rejection] : undefined;
      if (inactiveReason !== undefined) {
        rejected++;
        absence = inactiveReason;
      } else if (reply.outcome === 'rejected' && shouldSkip?.(reply.rejection)) rejected++;
      else if (wasRepeated(each, reply)) repeated++;
      return false;
    });
  }
  if (pending.length > 0) throw retriesExhausted(lastFailure);
  return { repeated, rejected, absence };
}

/** All users are registered first, so a user who is not found has been deleted. */
const inactiveReasons: { readonly [Reason in Rejection]?: InactiveReason } = {
  'account-suspended': 'suspended',
  'user-not-found': 'deleted',
};

/** The content of these commands may differ between two imports of the same thing: a text was edited, or a mute has less time left. */
const mayDiffer = new Set<Command['type']>([
  'CreatePost',
  'ImportPost',
  'EditPost',
  'CreateList',
  'MuteUser',
  'MuteWord',
  'UpdateProfile',
  'ChangeFaces',
]);

function wasRepeated({ command }: CommandRequest, reply: CommandReply & { outcome: 'accepted' | 'rejected' }): boolean {
  if (reply.outcome === 'accepted') return reply.repeated;
  // An actor forgets command ids after a few days, but the user still exists.
  if (command.type === 'RegisterUser' && reply.rejection === 'handle-taken') return true;
  if (mayDiffer.has(command.type) && reply.rejection === 'command-id-reused') return true;
  throw new ImportFailed('REFUSED', `an import command (${command.type}) was rejected: ${reply.rejection}`);
}

function retriesExhausted(lastFailure: CommandReply | undefined): ImportFailed {
  if (isStreamDamaged(lastFailure))
    return new ImportFailed(
      'LOG_UNAVAILABLE',
      'the event log is damaged: repair it as "starling status" advises, then run the import again',
    );
  if (lastFailure?.outcome === 'unavailable' && lastFailure.reason === 'upgrade-in-progress')
    return new ImportFailed('NO_ANSWER', 'some nodes still run an older release: finish the upgrade, then run the import again');
  if (lastFailure?.outcome === 'unavailable' && lastFailure.reason === 'log-unavailable') {
    return new ImportFailed(
      'LOG_UNAVAILABLE',
      'the event log is unavailable: check that its disk has free space and that a majority of its servers are running, then run the import again to resume',
    );
  }
  return new ImportFailed(
    'NO_ANSWER',
    `a command still failed (${lastFailure?.outcome}) after ${importAttemptsMax} attempts: run the import again to resume`,
  );
}

/** Import command ids derive from the content, so the log does not need to record commands that changed nothing. */
export function commandRequest(commandId: CommandId, command: Command): CommandRequest {
  return { commandId, clientChose: false, command };
}
