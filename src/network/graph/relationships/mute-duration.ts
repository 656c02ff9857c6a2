import type { Clock } from '../../../platform/clock.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import type { MuteTiming } from './mute-term.ts';

// A mute for a time ends by an event, as if its owner had ended it. So no list and no push looks at a clock, and a replay gives the same rows.
// Every gateway sees to that. The owner's actor records the first who comes, and nothing for a mute that was renewed meanwhile.

export const secondsMin = 60;
const secondsMax = 366 * 86_400;

/** What a command says of the `seconds` of an input. @throws BAD_USER_INPUT */
export function parseDuration(seconds: number | null | undefined, clock: Clock): MuteTiming {
  if (seconds === null || seconds === undefined) return {};
  if (seconds < secondsMin || seconds > secondsMax)
    throw badUserInput(`"seconds" is ${secondsMin} to ${secondsMax}, a year. Leave it out to mute for good.`);
  return { term: { seconds, until: Math.round(clock.now()) + seconds * 1_000 } };
}
