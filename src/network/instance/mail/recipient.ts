import { badUserInput } from '../../../gateway/errors.ts';
import { languageOfTag } from '../../../i18n/text.ts';
import type { Language } from '../../../i18n/text.ts';
import { parseEmailAddress } from '../../../config/addresses/mail-address.ts';

export interface Recipient {
  readonly address: string;
  readonly language: Language;
}

/** @throws BAD_USER_INPUT */
export function parseRecipient(typed: string, language?: string | null): Recipient {
  const address = parseEmailAddress(typed);
  if (address === undefined) throw badUserInput('Give one e-mail address, such as ada@example.org.');
  return { address, language: nearestLanguage(language) };
}

/** German for `de-AT`, and English for a language without texts. */
export function nearestLanguage(tag?: string | null): Language {
  return languageOfTag(tag ?? '') ?? 'en';
}
