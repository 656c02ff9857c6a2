import { limits } from '../../../config/limits.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { hasMoreGraphemes, isVisible } from '../../../text/visible-text.ts';
import { checkStorable } from '../../model/storable.ts';
import { allMeasures, isStrike } from './events.ts';
import type { Decided, Measure } from './events.ts';

export interface MeasuresInput {
  readonly postId?: string | null;
  readonly measures: readonly Measure[];
  readonly rule?: string | null;
  readonly words?: string | null;
  readonly hours?: number | null;
}

/** @throws BAD_USER_INPUT for measures that do not fit each other, or leave the person without a reason. */
export function parseMeasures(input: MeasuresInput, now: number): Pick<Decided, 'measures' | 'rule' | 'words' | 'until'> {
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

/** Returns an empty string if the text has no visible characters. @throws BAD_USER_INPUT */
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
