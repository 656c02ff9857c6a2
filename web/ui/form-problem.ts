import { ApiError, argumentOf } from '../base/api.ts';
import { loadAllTexts, locale, t, translateServerMessage } from '../base/texts.ts';

const relativeTime = new Intl.RelativeTimeFormat(locale);

/**
 * Refuses a text over its limit as the server would. The server cannot name the field if the whole request is too large.
 * @throws {ApiError}
 */
export async function refuseTooLong(field: HTMLInputElement): Promise<never> {
  await loadAllTexts();
  const values = { field: field.name, max: field.dataset['lengthMax']! };
  const messageParameters = Object.entries(values).map(([name, value]) => ({ name, value }));
  throw new ApiError({ message: t('error.fieldTooLong', values), messageId: 'error.fieldTooLong', messageParameters }, 'BAD_USER_INPUT');
}

/** Returns the message for a failed submission. If it is about an argument, it names and focuses the form's field of that name. */
export function explainProblem(error: Error, form: HTMLFormElement): string {
  if (!(error instanceof ApiError)) return error.message;
  const { message, reason, retryAfterMs = 0 } = error;
  const minutes = Math.ceil(retryAfterMs / 60_000);
  // Other rate limits have messages that name their cause.
  if (reason.messageId === 'error.tooManyAttempts' && minutes > 0)
    return t('common.tooManyAttemptsUntil', { when: relativeTime.format(minutes, 'minute') });
  const argument = argumentOf(reason);
  const field = argument && form.querySelector<HTMLInputElement>(`[name="${argument}"]`);
  const label = field && field.labels?.[0]?.firstChild?.textContent;
  if (!label) return message;
  // The message is below the fields, and must stay in view.
  field.focus({ preventScroll: true });
  return translateServerMessage({
    ...reason,
    message: reason.message.replace(`"${argument}"`, () => `“${label}”`),
    messageParameters: reason.messageParameters!.map((each) => (each.name === 'field' ? { ...each, value: label } : each)),
  });
}
