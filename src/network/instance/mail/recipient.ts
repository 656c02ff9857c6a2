import { badUserInput } from '../../../gateway/errors.ts';
import { languageOfTag, type Language } from '../../../i18n/text.ts';
import { parseEmailAddress } from '../../../config/addresses/mail-address.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { UserId } from '../../../events/ids.ts';

export interface Recipient {
  readonly address: string;
  readonly language: Language;
}

/** The confirmed addresses of users. */
export interface AddressBook {
  /** Omits users who have no confirmed address, or whose address the mail server has rejected. */
  findRecipients(users: readonly UserId[]): Promise<readonly (Recipient & { readonly userId: UserId; readonly handle: string })[]>;
  markRefused(userId: UserId, address: string, refused: boolean): Promise<void>;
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
