import type { UserId } from '../../../events/ids.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { deviceOf } from '../../../gateway/sessions/device.ts';
import { limits } from '../../../config/limits.ts';
import { challengesOf } from '../accounts/challenges.ts';
import { parseDigest } from '../accounts/commands.ts';
import { parseName } from '../accounts/names.ts';
import { sendSecurityNotice } from '../accounts/security-notices.ts';
import { demandProof, noteProof } from '../accounts/proof.ts';
import { findCredentials } from '../accounts/queries.ts';
import { letIn } from '../accounts/sessions-resolvers.ts';
import type { WaysIn } from '../accounts/ways-in-resolvers.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { unlinkDuplicateIdentity } from '../oidc/ownership.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { addPasskey } from './commands.ts';
import type { Passkey } from './events.ts';
import { findPasskeys } from './table.ts';
import { creationOptions, isSigned, parseAnswer, requestOptions, verifyCreation } from './webauthn.ts';
import type { Answer } from './webauthn.ts';

interface Answered {
  readonly input: { readonly credential: string; readonly name?: string | null };
}

const creations = challengesOf<{ sessionId: string }>('new passkey');
const requests = challengesOf('passkey');

const wrongPasskey: Payload = {
  userErrors: [{ code: 'wrong-credentials', message: 'This passkey does not work here. Try again, or take another way in.', field: null }],
};

export const passkeys = {
  WaysIn: { passkeys: ({ userId }: WaysIn, _: unknown, { services }: Context) => findPasskeys(services.database, userId) },
  Passkey: { id: ({ keyId }: Passkey) => keyId },

  Mutation: {
    async beginPasskey(_: unknown, __: unknown, context: Context) {
      const refusal = await demandProof(context);
      if (refusal) return refusal;
      const { userId, sessionId } = context.session!;
      const own = await currentKeys(context, userId);
      // Before the device makes a key that would be of no use.
      if (own.length >= limits.passkeysMax) return refused('too-many-passkeys');
      const viewer = await context.loaders.users.load(userId);
      if (viewer === null) return refused('user-not-found');
      return {
        options: creationOptions(context.clientInfo.publicUrl, await creations.make(context, { sessionId }), viewer, own),
        userErrors: [],
      };
    },

    async addPasskey(_: unknown, { input }: Answered, context: Context) {
      viewerOf(context);
      const { clientInfo, session } = context;
      const name = parseName(input.name ?? '') ?? deviceOf(clientInfo.userAgent) ?? 'Passkey';
      const answer = parseAnswer(input.credential);
      if ((await creations.take(context, answer.challenge))?.sessionId !== session!.sessionId) return wrongPasskey;
      const key = await verifyCreation(clientInfo.publicUrl, answer);
      const command = key && addPasskey.parse({ ...key, name });
      if (command === undefined) return wrongPasskey;
      const result = await sendCommand(context, command, null);
      if (result.accepted) await sendSecurityNotice(context.services, viewerOf(context), { kind: 'passkey-added' });
      return payloadOf(result, 'credential');
    },

    async removePasskey(_: unknown, { input }: { input: { id: string } }, context: Context) {
      const refusal = await demandProof(context);
      if (refusal) return refusal;
      const keyId = parseDigest(input.id);
      const own = await currentKeys(context, viewerOf(context));
      if (keyId === undefined || !own.some((key) => key.keyId === keyId)) return { userErrors: [] };
      await unlinkDuplicateIdentity(context);
      const result = await sendCommand(context, { type: 'RemovePasskey', keyId }, null);
      if (result.accepted) await sendSecurityNotice(context.services, viewerOf(context), { kind: 'method-removed' });
      return payloadOf(result, 'id');
    },

    beginPasskeyLogin: (_: unknown, __: unknown, context: Context) => request(context, []),
    beginPasskeyProof: async (_: unknown, __: unknown, context: Context) => request(context, await currentKeys(context, viewerOf(context))),

    async loginByPasskey(_: unknown, { input }: Answered, context: Context) {
      const { database, metrics } = context.services;
      const answer = parseAnswer(input.credential);
      const { userId } = answer;
      const credentials = userId && (await isOf(context, userId, answer)) && (await findCredentials(database, userId, 'id'));
      metrics.logInAttempts.inc({ outcome: credentials ? 'succeeded' : 'wrong-credentials' });
      return credentials ? letIn(context, credentials) : wrongPasskey;
    },

    proveByPasskey: async (_: unknown, { input }: Answered, context: Context) =>
      (await isOf(context, viewerOf(context), parseAnswer(input.credential))) ? noteProof(context) : wrongPasskey,
  },
};

async function request(context: Context, allowed: readonly Passkey[]) {
  return { options: requestOptions(context.clientInfo.publicUrl, await requests.make(context, {}), allowed), userErrors: [] };
}

async function isOf(context: Context, userId: UserId, answer: Answer): Promise<boolean> {
  if ((await requests.take(context, answer.challenge)) === undefined) return false;
  return isSigned(context.clientInfo.publicUrl, answer, await currentKeys(context, userId));
}

/** One that was removed a moment ago is not among them. */
async function currentKeys({ services }: Context, userId: UserId): Promise<readonly Passkey[]> {
  await waitForLogTail(services);
  return findPasskeys(services.database, userId);
}
