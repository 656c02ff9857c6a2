import { userIdOf } from '../../../events/ids.ts';
import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { limits } from '../../../config/limits.ts';
import { hasMoreGraphemes, isVisible } from '../../../text/visible-text.ts';
import { readHandle } from '../../model/lookups.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { checkStorable } from '../../model/storable.ts';
import { findAccount } from './accounts.ts';
import type { ModeratedAccount } from './accounts.ts';
import { allMeasures, isStrike } from './events.ts';
import type { Measure } from './events.ts';
import { admitModerator } from '../../identity/roles/roles.ts';

/** Moderators act on all that has happened, and not a moment longer than they have their role. */
export async function admitUpToDate(context: Context): Promise<UserId> {
  viewerOf(context);
  await waitForLogTail(context.services);
  return admitModerator(context);
}

export async function findAccountByHandle(typed: string, { services }: Context): Promise<ModeratedAccount | undefined> {
  const handle = readHandle(typed);
  return handle && findAccount(services.database, userIdOf(handle, services.namespace));
}

export interface MeasuresInput {
  readonly postId?: string | null;
  readonly measures: readonly Measure[];
  readonly rule?: string | null;
  readonly words?: string | null;
  readonly hours?: number | null;
}

/** @throws BAD_USER_INPUT for measures that do not fit each other, or leave the person without a reason. */
export function parseMeasures(input: MeasuresInput, now: number) {
  const has = (measure: Measure) => input.measures.includes(measure);
  const measures = allMeasures.filter(has);
  const [rule, words, hours] = [parseWords(input.rule, 'rule'), parseWords(input.words), input.hours ?? null];
  const problems: readonly (readonly [boolean, string])[] = [
    [has('DELETE') && input.postId == null, 'DELETE is for a post: give its "postId".'],
    [(has('LIMIT') && has('UNLIMIT')) || (has('SUSPEND') && has('RESTORE')), 'A decision takes a measure or lifts it, not both.'],
    [isStrike(measures) && rule + words === '', 'Say why: name a rule, or write a sentence.'],
    [has('MESSAGE') && rule + words === '', 'Write a few words.'],
    [measures.length === 0 && rule + words !== '', 'Without a measure the person is told nothing: add MESSAGE, or make a note.'],
    [hours !== null && !has('LIMIT') && !has('SUSPEND'), 'Only LIMIT and SUSPEND have an end: leave out "hours".'],
    [
      hours !== null && (hours < 1 || hours > limits.measureHoursMax),
      `"hours" is 1 to ${limits.measureHoursMax}. Without it there is no end.`,
    ],
  ];
  for (const [applies, message] of problems) if (applies) throw badUserInput(message);
  return { measures, rule, words, until: hours && Math.round(now) + hours * 3_600_000 };
}

/** Empty for what shows nothing. @throws BAD_USER_INPUT */
export function parseWords(typed: string | null | undefined, field = 'words'): string {
  const { moderationWordsGraphemesMax: graphemesMax, moderationWordsBytesMax: bytesMax } = limits;
  const words = typed?.trim() ?? '';
  checkStorable(words, field);
  if (Buffer.byteLength(words) > bytesMax || hasMoreGraphemes(words, graphemesMax))
    throw badUserInput(`"${field}" has at most ${graphemesMax} characters, and ${bytesMax} bytes.`);
  return isVisible(words) ? words : '';
}

/** @throws BAD_USER_INPUT */
export function requireWords(typed: string): string {
  const words = parseWords(typed);
  if (words === '') throw badUserInput('Write a few words.');
  return words;
}
