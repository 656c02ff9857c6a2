import { isDeepStrictEqual } from 'node:util';
import { badUserInput } from '../../../gateway/errors.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { Context } from '../../model/context.ts';
import { parseDuration, parseOptions } from './input.ts';
import { pollSecondsMin, type Poll } from '../../model/values/poll.ts';

export interface PollEditInput {
  readonly options?: readonly string[] | null;
  /** Counted from now. */
  readonly seconds?: number | null;
  /** The client sends `seconds` with every edit, whether or not the author touched it, as Mastodon apps do. */
  readonly repeatsDuration?: boolean;
}

type Services = Pick<Context['services'], 'clock'>;

/**
 * Returns the poll after an edit, or undefined if the edit leaves it as it is.
 * @throws BAD_USER_INPUT
 */
export function editPoll(poll: Poll, { options, seconds, repeatsDuration }: PollEditInput, services: Services): Poll | undefined {
  const changesEndTime = typeof seconds === 'number' && (!repeatsDuration || isNewDuration(seconds, poll, services));
  const edited: Poll = {
    ...poll,
    ...(options && !isDeepStrictEqual(options, poll.options) && { options: rewordOptions(poll.options, options) }),
    ...(changesEndTime && parseDuration(seconds, services.clock.now())),
  };
  return isDeepStrictEqual(edited, poll) ? undefined : edited;
}

/** Votes refer to options by position, so options cannot be added, removed or moved. */
function rewordOptions(before: readonly string[], input: readonly string[]): string[] {
  const options = parseOptions(input);
  if (options.length === before.length && options.every((text, index) => text === before[index] || !before.includes(text))) return options;
  throw badUserInput(serverMessage('error.pollOptionsFixed'));
}

/** A duration that only repeats the original or the remaining time, or that cannot be applied, must not affect an edit of the text. */
function isNewDuration(seconds: number, poll: Poll, { clock }: Services): boolean {
  const remaining = (poll.endsAt - clock.now()) / 1_000;
  if (remaining <= 0 || seconds < pollSecondsMin) return false;
  return seconds !== poll.seconds && Math.abs(seconds - remaining) >= pollSecondsMin;
}
