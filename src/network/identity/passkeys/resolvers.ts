import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { Passkey } from './events.ts';
import {
  beginPasskey,
  beginPasskeyLogin,
  beginPasskeyReauthentication,
  listPasskeys,
  loginByPasskey,
  reauthenticateByPasskey,
  registerPasskey,
  removePasskey,
} from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Passkey: Passkey;
  }
}

export const resolvers = {
  Mutation: {
    beginPasskey: (_, __, context) => toPayload(beginPasskey(context)),
    addPasskey: (_, { input }, context) => toPayload(registerPasskey(context, input)),
    removePasskey: (_, { input }, context) => toPayload(removePasskey(context, input)),
    beginPasskeyLogin: (_, __, context) => toPayload(beginPasskeyLogin(context)),
    loginByPasskey: (_, { input }, context) => toPayload(loginByPasskey(context, input)),
    beginPasskeyProof: (_, __, context) => toPayload(beginPasskeyReauthentication(context)),
    proveByPasskey: (_, { input }, context) => toPayload(reauthenticateByPasskey(context, input)),
  },

  WaysIn: { passkeys: (_, __, context) => listPasskeys(context) },

  Passkey: { id: ({ keyId }) => keyId },
} satisfies Resolvers;
