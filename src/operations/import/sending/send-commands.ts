import type { CommandClient } from '../../../actors/command-client.ts';
import type { Wanted } from '../../../actors/command-attempt.ts';
import type { Command, Rejection } from '../../../actors/decider.ts';
import type { Answer } from '../../../actors/messages.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { NonEmpty } from '../../../events/event-log.ts';
import type { CommandId, UserId } from '../../../events/ids.ts';
import { JobFailed } from '../../jobs/job-failed.ts';
import type { Absence } from './absent.ts';

/** How often an import sends a command that the system was too busy for, and the pause before each new try: a minute in all. */
export const importTriesMax = 20;
const importRetryMs = 3_000;

export interface Sender {
  readonly commands: CommandClient;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Hears of each refusal. True: that command is left out, and the import goes on. */
  readonly leavesOut?: (rejection: Rejection) => boolean;
}

/** What became of commands of one user. */
export interface Sent {
  /** How many had been carried out before. */
  readonly known: number;
  /** How many were refused, since the user is away or by `leavesOut`. */
  readonly refused: number;
  readonly absence: Absence | undefined;
}

/**
 * Sends commands of one user until each has its answer. A command that is sent twice does no harm: its id is the same.
 * @throws {JobFailed}
 */
export async function sendCommands(sender: Sender, userId: UserId, all: NonEmpty<Wanted>): Promise<Sent> {
  const { commands, clock, signal, leavesOut } = sender;
  let left: readonly Wanted[] = all;
  let known = 0;
  let refused = 0;
  let absence: Absence | undefined;
  let last: Answer | undefined;
  for (let tries = 0; tries < importTriesMax; tries++) {
    const [first, ...others] = left;
    if (first === undefined) break;
    if (last !== undefined) {
      if (last.outcome === 'unavailable' && last.reason === 'upgrade-in-progress' && first.command.type === 'ImportPost') break;
      // A log on servers is away for seconds when one of them dies.
      await clock.sleep(last.outcome === 'overloaded' ? last.retryAfterMs : importRetryMs, signal);
      signal.throwIfAborted();
    }
    const answers = await commands.sendAll(userId, [first, ...others]);
    left = left.filter((each, at) => {
      const answer = answers[at]!;
      if (answer.outcome !== 'accepted' && answer.outcome !== 'rejected') return (last = answer);
      const whyAway = answer.outcome === 'rejected' ? absences[answer.rejection] : undefined;
      if (whyAway !== undefined) {
        refused++;
        absence = whyAway;
      } else if (answer.outcome === 'rejected' && leavesOut?.(answer.rejection)) refused++;
      else if (wasKnown(each, answer)) known++;
      return false;
    });
  }
  if (left.length > 0) throw noAnswer(last);
  return { known, refused, absence };
}

/** Everybody was registered first, so who is not found was deleted. */
const absences: { readonly [Reason in Rejection]?: Absence } = { 'account-suspended': 'suspended', 'user-not-found': 'deleted' };

/** The content of these commands may differ between two imports of the same thing: a text was edited, or a mute has less time left. */
const mayDiffer = new Set<Command['type']>([
  'CreatePost',
  'EditPost',
  'CreateList',
  'MuteUser',
  'MuteWord',
  'UpdateProfile',
  'ChangeFaces',
]);

function wasKnown({ command }: Wanted, answer: Answer & { outcome: 'accepted' | 'rejected' }): boolean {
  if (answer.outcome === 'accepted') return answer.repeated;
  // After some days an actor has forgotten the command. The user is there all the same.
  if (command.type === 'RegisterUser' && answer.rejection === 'handle-taken') return true;
  if (mayDiffer.has(command.type) && answer.rejection === 'command-id-reused') return true;
  throw new JobFailed('REFUSED', `the system refused a command of the import (${command.type}): ${answer.rejection}`);
}

function noAnswer(last: Answer | undefined): JobFailed {
  if (last?.outcome === 'unavailable' && last.reason === 'upgrade-in-progress')
    return new JobFailed('NO_ANSWER', 'some nodes still run an older release: finish the upgrade, then run the import again');
  if (last?.outcome === 'unavailable' && last.reason === 'log-unavailable') {
    return new JobFailed(
      'LOG_UNAVAILABLE',
      'the event log takes no more events: is its disk full, or are most of its servers away? Cure that and import again; it goes on where it was',
    );
  }
  return new JobFailed(
    'NO_ANSWER',
    `a command found no answer (${last?.outcome}) in ${importTriesMax} tries: import again; it goes on where it was`,
  );
}

/** The ids derive from the content, so the log needs no note of commands that changed nothing. */
export function wanted(commandId: CommandId, command: Command): Wanted {
  return { commandId, clientChose: false, command };
}
