import { badUserInput } from '../../../gateway/errors.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { isVisible } from '../../../text/visible-text.ts';
import { checkStorable } from '../../model/values/storable.ts';

/** Control characters other than tab and newline, and bidirectional controls that could affect surrounding text. */
const forbiddenCharacters = /(?![\t\n])[\p{Cc}\p{Zl}\p{Zp}\u202A-\u202E\u2066-\u2069]/u;

/**
 * Trims and validates a form field. Returns an empty string if nothing in it is visible. `lengthMax` is in UTF-16 code units, like
 * `maxlength` in HTML.
 * @throws BAD_USER_INPUT
 */
export function parseText(input: string, field: string, lengthMax: number): string {
  checkStorable(input, field);
  const text = input.replaceAll('\r\n', '\n').trim();
  if (text.length > lengthMax) throw badUserInput(serverMessage('error.fieldTooLong', { field, max: lengthMax }));
  if (forbiddenCharacters.test(text)) throw badUserInput(serverMessage('error.fieldHasControlCharacter', { field }));
  return isVisible(text) ? text : '';
}

/** Like `parseText`, for single-line values that may appear in a title or an email header. */
export function parseLine(input: string, field: string, lengthMax: number): string {
  const line = parseText(input.replaceAll('\t', ' '), field, lengthMax);
  if (line.includes('\n')) throw badUserInput(`"${field}" cannot contain line breaks.`);
  return line;
}
