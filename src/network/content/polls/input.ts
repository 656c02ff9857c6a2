import type { Clock } from '../../../platform/clock.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { isValidPoll, pollSecondsMax, pollSecondsMin, type Poll } from '../../model/values/poll.ts';
import { normalize } from '../../../text/normalize.ts';

/** @throws BAD_USER_INPUT */
export function parseOptions(input: readonly string[]): string[] {
  // Truncate first, because normalizing a run of combining marks takes quadratic time. A truncated option still fails validation.
  const options = input.map((text) => normalize(text.trim().replace(/\s+/g, ' ').slice(0, limits.postBytesMax), 'NFC'));
  if (isValidPoll({ options })) return options;
  throw badUserInput(serverMessage('error.pollOptionsInvalid', { options: limits.pollOptionsMax, max: limits.pollOptionGraphemesMax }));
}

/**
 * `now` is in milliseconds since the epoch.
 * @throws BAD_USER_INPUT
 */
export function parseDuration(seconds: number, now: number): Pick<Poll, 'endsAt' | 'seconds'> {
  if (seconds < pollSecondsMin || seconds > pollSecondsMax)
    throw badUserInput(`"seconds" must be from ${pollSecondsMin} to ${pollSecondsMax} (31 days).`);
  return { endsAt: Math.round(now) + seconds * 1_000, seconds };
}

export interface PollInput {
  readonly options: readonly string[];
  readonly seconds: number;
  readonly multiple?: boolean | null;
  readonly hidesTotals?: boolean | null;
  readonly changeable?: boolean | null;
}

export function parseChoices(input: readonly number[], { options, multiple }: Poll): number[] {
  const choices = [...options.keys()].filter((index) => input.includes(index));
  if (choices.length === input.length && (multiple ? choices.length > 0 : choices.length === 1)) return choices;
  throw badUserInput(
    `"choices" must contain ${multiple ? 'one or more different numbers' : 'one number'} from 0 to ${options.length - 1}.`,
  );
}

/**
 * Validates the poll of a new post.
 * @throws BAD_USER_INPUT
 */
export function parsePoll({ options, seconds, multiple, hidesTotals, changeable }: PollInput, clock: Clock): Poll {
  const end = parseDuration(seconds, clock.now());
  return {
    options: parseOptions(options),
    ...end,
    ...(multiple && { multiple }),
    ...(hidesTotals && { hidesTotals }),
    ...(changeable && { changeable }),
  };
}
