import type { Clock } from '../../../platform/clock.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import type { MuteTiming } from './mute-term.ts';

// A temporary mute ends with an ordinary unmute event. Queries and subscriptions therefore never check the clock, and a replay produces the
// same rows. Every gateway runs the expiry job. The owner's actor ignores duplicate commands, and commands for a mute that has been
// renewed.

export const muteSecondsMin = 60;
const muteSecondsMax = 366 * 86_400;

/**
 * Converts an input's `seconds` to the timing fields of a command.
 * @throws BAD_USER_INPUT
 */
export function parseDuration(seconds: number | null | undefined, clock: Clock): MuteTiming {
  if (seconds === null || seconds === undefined) return {};
  if (seconds < muteSecondsMin || seconds > muteSecondsMax)
    throw badUserInput(`"seconds" must be from ${muteSecondsMin} to ${muteSecondsMax} (one year). Omit it to mute indefinitely.`);
  return { term: { seconds, until: Math.round(clock.now()) + seconds * 1_000 } };
}
