import { badUserInput } from '../../../gateway/errors.ts';
import { isVisible } from '../../../text/visible-text.ts';
import { checkStorable } from '../../model/storable.ts';

/** Controls other than tabs and line breaks, and what turns the direction of the text beside it. */
const unfit = /(?![\t\n])[\p{Cc}\p{Zl}\p{Zp}\u202A-\u202E\u2066-\u2069]/u;

/** A field of a form without space around it; empty if it shows nothing. `lengthMax`: as browsers count. @throws BAD_USER_INPUT */
export function parseText(typed: string, field: string, lengthMax: number): string {
  checkStorable(typed, field);
  const text = typed.replaceAll('\r\n', '\n').trim();
  if (text.length > lengthMax) throw badUserInput(`"${field}" has at most ${lengthMax} characters.`);
  if (unfit.test(text)) throw badUserInput(`"${field}" holds a control character: type it as plain text.`);
  return isVisible(text) ? text : '';
}

/** The same for what may stand in a title or in the header of a mail. */
export function parseLine(typed: string, field: string, lengthMax: number): string {
  const line = parseText(typed.replaceAll('\t', ' '), field, lengthMax);
  if (line.includes('\n')) throw badUserInput(`"${field}" is one line.`);
  return line;
}
