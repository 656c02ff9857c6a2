import { badUserInput } from '../../../gateway/errors.ts';
import { languageOfTag } from '../../../i18n/text.ts';
import type { Language } from '../../../i18n/text.ts';
import { parseEmailAddress } from '../../../config/addresses/mail-address.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export interface Recipient {
  readonly address: string;
  readonly language: Language;
}

/** @throws BAD_USER_INPUT */
export function parseRecipient(input: string, language?: string | null): Recipient {
  const address = parseEmailAddress(input);
  if (address === undefined) throw badUserInput(serverMessage('error.emailInvalid'));
  return { address, language: nearestLanguage(language) };
}

/** Maps a tag such as `de-AT` to a supported language, falling back to English. */
export function nearestLanguage(tag?: string | null): Language {
  return languageOfTag(tag ?? '') ?? 'en';
}
