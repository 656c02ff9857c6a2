import { limits } from '../../../config/limits.ts';
import { hasMoreGraphemes, isVisible, shorten } from '../../../text/visible-text.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import type { ProfileField } from '../../model/rows/user-row.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { checkStorable } from '../../model/values/storable.ts';
import { lengthMessage } from '../../model/values/length-message.ts';

/** Line breaks, control characters and bidirectional controls. A name must not affect the surrounding text. */
const forbiddenInName = /[\p{Cc}\p{Zl}\p{Zp}\u202A-\u202E\u2066-\u2069]/u;

/**
 * Trims and validates a user's bio or a channel's description, which may be empty.
 * @throws BAD_USER_INPUT
 */
export function parseBio(text: string, field: 'bio' | 'description' = 'bio'): string {
  checkStorable(text, field);
  const bio = text.trim();
  const max = field === 'bio' ? limits.bioGraphemesMax : limits.channelDescriptionGraphemesMax;
  if (Buffer.byteLength(bio) > limits.bioBytesMax || hasMoreGraphemes(bio, max)) {
    const id = field === 'bio' ? 'error.bioTooLong' : 'error.channelDescriptionTooLong';
    throw badUserInput(lengthMessage(id, { max, bytes: limits.bioBytesMax }, bio));
  }
  return bio;
}

/**
 * Trims and validates a display name. Returns undefined if it has no visible characters.
 * @throws BAD_USER_INPUT
 */
export function parseName(text: string): string | undefined {
  checkStorable(text, 'name');
  const name = text.trim();
  if (forbiddenInName.test(name)) throw badUserInput(serverMessage('error.nameInvalid'));
  if (Buffer.byteLength(name) > limits.nameBytesMax || hasMoreGraphemes(name, limits.nameGraphemesMax)) {
    throw badUserInput(lengthMessage('error.nameTooLong', { max: limits.nameGraphemesMax, bytes: limits.nameBytesMax }, name));
  }
  return isVisible(name) ? name : undefined;
}

/** Makes any text a valid display name, for a name whose owner cannot be asked to correct it. Returns undefined if nothing visible is left. */
export function toValidName(text: string): string | undefined {
  const words = text
    .slice(0, limits.nameBytesMax * 2)
    .replaceAll(/\p{Surrogate}/gu, '')
    .split(forbiddenInName);
  return parseName(shorten(words.filter(Boolean).join(' ').trim(), limits.nameGraphemesMax, limits.nameBytesMax));
}

/**
 * Trims and validates profile fields. Blank ones are dropped, because forms send their unused rows.
 * @throws BAD_USER_INPUT
 */
export function parseProfileFields(entered: readonly ProfileField[]): ProfileField[] {
  const fields = entered
    .map(({ name, value }) => ({ name: parseFieldText(name), value: parseFieldText(value) }))
    .filter(({ name, value }) => name !== '' || value !== '');
  if (fields.length > limits.profileFieldsMax)
    throw badUserInput(serverMessage('error.tooManyProfileFields', { max: limits.profileFieldsMax }));
  if (fields.some(({ name }) => name === '')) throw badUserInput(serverMessage('error.profileFieldUnlabeled'));
  return fields;
}

function parseFieldText(entered: string): string {
  checkStorable(entered, 'fields');
  // Pasted text often has line breaks or invisible controls, which its author cannot find and remove.
  const text = entered.split(forbiddenInName).filter(Boolean).join(' ').trim();
  const { profileFieldGraphemesMax: max, profileFieldBytesMax: bytes } = limits;
  if (Buffer.byteLength(text) > bytes || hasMoreGraphemes(text, max))
    throw badUserInput(lengthMessage('error.profileFieldTooLong', { max, bytes }, text));
  return isVisible(text) ? text : '';
}
