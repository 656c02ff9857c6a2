import { defineEvent } from '../../../events/event-types.ts';
import { field, type ValuesOf } from '../../../events/fields.ts';
import { keepLoginChange } from '../accounts/recovery.ts';
import { removedRows } from '../../model/declarations/loss-rule.ts';

const passkeyFields = {
  /** A hash of the credential's id, which may be long. */
  keyId: field.nonEmptyText,
  /** `credentialId` and `publicKey` are base64url. */
  credentialId: field.text.personal(),
  publicKey: field.text.personal(),
  /** The relying party id. The passkey works only on this domain. */
  domain: field.text,
  name: field.text.personal(),
};

export type Passkey = ValuesOf<typeof passkeyFields>;

const passkeyKey = ({ keyId }: Pick<Passkey, 'keyId'>) => `passkey ${keyId}`;

export const passkeyEvents = {
  PasskeyAdded: defineEvent('PasskeyAdded', {
    generation: 4,
    fields: passkeyFields,
    affects: [],
    ifUndone: keepLoginChange,
    ifLost: 'harmless',
    redaction: {
      rules: [
        {
          fields: ['credentialId', 'publicKey', 'name'],
          until: passkeyKey,
          repair: ({ publicKey, keyId }) => publicKey === '' && { type: 'PasskeyRemoved', keyId },
        },
      ],
      placeholder: true,
    },
  }),
  PasskeyRemoved: defineEvent('PasskeyRemoved', {
    generation: 4,
    fields: { keyId: field.nonEmptyText },
    affects: ['cache'],
    ifUndone: keepLoginChange,
    ifLost: { recreate: [removedRows('passkeys', 'user_id as owner, key_id as "keyId"')] },
    redaction: { ends: passkeyKey, placeholder: true },
  }),
};
