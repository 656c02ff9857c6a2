import { defineEvent, isText } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';

export const serverIdentityStream = 'server-identity' as StreamName;

/** `sealedKey` is the private key, encrypted with the site key so that a copy of the log cannot speak for the server. */
export type ServerKeyCreated = { readonly type: 'ServerKeyCreated'; readonly origin: string; readonly sealedKey: string };

export const serverIdentityEvents = {
  ServerKeyCreated: defineEvent<ServerKeyCreated, [string, string]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ origin, sealedKey }) => [origin, sealedKey],
    fits: (fields) => fields.length === 2 && fields.every(isText),
    fromFields: ([origin, sealedKey]) => ({ type: 'ServerKeyCreated', origin, sealedKey }),
  }),
};
