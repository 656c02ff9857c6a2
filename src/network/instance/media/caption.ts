import { badUserInput } from '../../../gateway/errors.ts';
import { checkStorable } from '../../model/values/storable.ts';
import { limits } from '../../../config/limits.ts';
import { hasMoreGraphemes, isVisible } from '../../../text/visible-text.ts';
import { isFocus, type Caption } from '../../model/values/image.ts';
import { lengthMessage } from '../../model/values/length-message.ts';

export interface CaptionInput {
  readonly description?: string | null | undefined;
  readonly focus?: Caption['focus'] | null;
}

/** @throws BAD_USER_INPUT */
export function parseCaption({ description: input, focus }: CaptionInput): Caption {
  const description = input?.trim() ?? '';
  const { mediaDescriptionGraphemesMax: graphemesMax, mediaDescriptionBytesMax: bytesMax } = limits;
  checkStorable(description, 'description');
  if (Buffer.byteLength(description) > bytesMax || hasMoreGraphemes(description, graphemesMax))
    throw badUserInput(lengthMessage('error.altTextTooLong', { max: graphemesMax, bytes: bytesMax }, description));
  if (focus && !isFocus(focus))
    throw badUserInput('The focal point must be two numbers, x and y, from -1 to 1. In a form, write it as "0.5,-0.25".');
  return { ...(isVisible(description) && { description }), ...(focus && { focus: { x: focus.x, y: focus.y } }) };
}
