import { defineEvent, isText, isId, defineIdEvent } from '../../../events/event-types.ts';

export interface Passkey {
  /** A hash of the credential's id, which may be long. */
  readonly keyId: string;
  /** `credentialId` and `publicKey` are base64url. */
  readonly credentialId: string;
  readonly publicKey: string;
  /** The relying party id. The passkey works only on this domain. */
  readonly domain: string;
  readonly name: string;
}

export type PasskeyAdded = { readonly type: 'PasskeyAdded' } & Passkey;
export type PasskeyRemoved = { readonly type: 'PasskeyRemoved'; readonly keyId: string };

const passkeyKey = ({ keyId }: Pick<Passkey, 'keyId'>) => `passkey ${keyId}`;

export const passkeyEvents = {
  PasskeyAdded: defineEvent<PasskeyAdded, [string, string, string, string, string]>({
    version: 1,
    generation: 4,
    personal: ['credentialId', 'publicKey', 'name'],
    redaction: { rules: [{ fields: ['credentialId', 'publicKey', 'name'], until: passkeyKey }], placeholder: true },
    toFields: (event) => [event.keyId, event.credentialId, event.publicKey, event.domain, event.name],
    fits: ([keyId, ...texts]) => isId(keyId) && texts.length === 4 && texts.every(isText),
    fromFields: ([keyId, credentialId, publicKey, domain, name]) => ({
      type: 'PasskeyAdded',
      keyId,
      credentialId,
      publicKey,
      domain,
      name,
    }),
  }),
  PasskeyRemoved: defineIdEvent<PasskeyRemoved>('PasskeyRemoved', 'keyId', 4, { ends: passkeyKey, placeholder: true }),
};
