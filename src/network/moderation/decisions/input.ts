import { limits } from '../../../config/limits.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { serverMessage, type ServerMessage } from '../../../i18n/server-message.ts';
import { parseModerationText } from '../../model/values/moderation-text.ts';
import { allMeasures, isStrike, type DecisionFields, type Measure } from './events.ts';

export interface MeasuresInput {
  readonly postId?: string | null;
  readonly measures: readonly Measure[];
  readonly rule?: string | null;
  readonly words?: string | null;
  readonly hours?: number | null;
}

/** @throws BAD_USER_INPUT if the actions conflict, or if a required reason is missing. */
export function parseMeasures(input: MeasuresInput, now: number): Pick<DecisionFields, 'measures' | 'rule' | 'words' | 'until'> {
  const has = (measure: Measure) => input.measures.includes(measure);
  const measures = allMeasures.filter(has);
  const [rule, words, hours] = [parseModerationText(input.rule, 'rule'), parseModerationText(input.words), input.hours ?? null];
  const problems: readonly (readonly [boolean, string | ServerMessage])[] = [
    [has('DELETE') && input.postId == null, 'The DELETE action requires "postId".'],
    [(has('LIMIT') && has('UNLIMIT')) || (has('SUSPEND') && has('RESTORE')), 'A decision cannot both apply and lift the same action.'],
    [isStrike(measures) && rule + words === '', serverMessage('error.decisionReasonRequired')],
    [has('MESSAGE') && rule + words === '', serverMessage('error.textRequired')],
    [
      measures.length === 0 && rule + words !== '',
      'A decision without an action does not notify the user. Add the MESSAGE action, or write a staff note instead.',
    ],
    [hours !== null && !has('LIMIT') && !has('SUSPEND'), '"hours" only applies to LIMIT and SUSPEND.'],
    [
      hours !== null && (hours < 1 || hours > limits.measureHoursMax),
      `"hours" must be from 1 to ${limits.measureHoursMax}. Omit it for an action that does not expire.`,
    ],
  ];
  for (const [applies, message] of problems) if (applies) throw badUserInput(message);
  return { measures, rule, words, until: hours && Math.round(now) + hours * 3_600_000 };
}

/** @throws BAD_USER_INPUT */
export function requireModerationText(input: string): string {
  const words = parseModerationText(input);
  if (words === '') throw badUserInput(serverMessage('error.textRequired'));
  return words;
}
