import { defineEvent, isId, isText } from '../../../events/event-types.ts';
import type { Language } from '../../../i18n/text.ts';
import type { Recipient } from '../../instance/mail/recipient.ts';

export interface ConfirmedAddress extends Recipient {
  /** The start of the period after which the address is established, in milliseconds since the epoch. Null if it is established anyway. */
  readonly trustedSince: number | null;
}

/** An address was confirmed or restored, or its language or trust changed. `revision` increases with each change of a user's address. */
export type EmailAddressSet = { readonly type: 'EmailAddressSet'; readonly revision: number } & ConfirmedAddress;
export type EmailAddressRemoved = { readonly type: 'EmailAddressRemoved'; readonly revision: number };

export const isRevision = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) > 0;
export const isTrustedSince = (value: unknown): value is number | null => value === null || Number.isSafeInteger(value);

const addressKey = () => 'email address';

export const emailEvents = {
  EmailAddressSet: defineEvent<EmailAddressSet, [number, string, Language, number | null]>({
    version: 1,
    generation: 5,
    personal: ['address'],
    redaction: { ends: addressKey, rules: [{ fields: ['address'], until: addressKey }] },
    toFields: ({ revision, address, language, trustedSince }) => [revision, address, language, trustedSince],
    fits: ([revision, address, language, trustedSince, ...rest]) =>
      isRevision(revision) && isText(address) && isId(language) && isTrustedSince(trustedSince) && rest.length === 0,
    fromFields: ([revision, address, language, trustedSince]) => ({ type: 'EmailAddressSet', revision, address, language, trustedSince }),
  }),

  EmailAddressRemoved: defineEvent<EmailAddressRemoved, [number]>({
    version: 1,
    generation: 5,
    personal: [],
    redaction: { ends: addressKey },
    toFields: ({ revision }) => [revision],
    fits: ([revision, ...rest]) => isRevision(revision) && rest.length === 0,
    fromFields: ([revision]) => ({ type: 'EmailAddressRemoved', revision }),
  }),
};
