import { limits } from '../../../config/limits.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { hasMoreGraphemes, isVisible } from '../../../text/visible-text.ts';
import { lengthMessage } from './length-message.ts';
import { checkStorable } from './storable.ts';

/**
 * Returns an empty string if the text has no visible characters.
 * @throws BAD_USER_INPUT
 */
export function parseModerationText(input: string | null | undefined, field = 'words'): string {
  const { moderationWordsGraphemesMax: graphemesMax, moderationWordsBytesMax: bytesMax } = limits;
  const words = input?.trim() ?? '';
  checkStorable(words, field);
  if (Buffer.byteLength(words) > bytesMax || hasMoreGraphemes(words, graphemesMax))
    throw badUserInput(lengthMessage('error.fieldTooLarge', { field, max: graphemesMax, bytes: bytesMax }, words));
  return isVisible(words) ? words : '';
}
