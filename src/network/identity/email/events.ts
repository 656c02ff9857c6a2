import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { languageOfTag } from '../../../i18n/text.ts';
import type { Recipient } from '../../instance/mail/recipient.ts';
import { addedRows } from '../../model/declarations/loss-rule.ts';
import { repeat } from '../../model/declarations/withdrawal.ts';

export interface ConfirmedAddress extends Recipient {
  /** The start of the period after which the address is established, in milliseconds since the epoch. Null if it is established anyway. */
  readonly trustedSince: number | null;
}

export const isRevision = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) > 0;

const addressKey = () => 'email address';

export const emailEvents = {
  /** An address was confirmed or restored, or its language or trust changed. `revision` increases with each change of a user's address. */
  EmailAddressSet: defineEvent('EmailAddressSet', {
    generation: 5,
    fields: {
      revision: field.matching(isRevision),
      address: field.text.personal(),
      language: field.id(languageOfTag),
      trustedSince: field.integer.orNull(),
    },
    affects: [],
    ifUndone: repeat('email address change'),
    ifLost: {
      recreate: [
        addedRows('email_addresses', `user_id as owner, revision, address, language, trusted_since as "trustedSince"`, `address <> ''`),
      ],
    },
    redaction: {
      ends: addressKey,
      rules: [
        {
          fields: ['address'],
          until: addressKey,
          repair: ({ address, revision }) => address === '' && { type: 'EmailAddressRemoved', revision: revision + 1 },
        },
      ],
    },
  }),

  EmailAddressRemoved: defineEvent('EmailAddressRemoved', {
    generation: 5,
    fields: { revision: field.matching(isRevision) },
    affects: [],
    ifUndone: repeat('email address change'),
    ifLost: { recreate: [addedRows('email_addresses', `user_id as owner, revision`, `address = ''`)] },
    redaction: { ends: addressKey },
  }),
};
