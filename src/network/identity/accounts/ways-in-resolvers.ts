import { hash } from 'node:crypto';
import { userIdOf } from '../../../events/ids.ts';
import type { UserId } from '../../../events/ids.ts';
import { placeText } from '../../../events/position.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { isLongEnough } from '../../../gateway/sessions/passwords.ts';
import { limits } from '../../../config/limits.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { unlinkDuplicateIdentity } from '../oidc/ownership.ts';
import { checkStorable } from '../../model/storable.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import { challengesOf } from './challenges.ts';
import { attempt } from './check-password.ts';
import { readHandle } from '../../model/lookups.ts';
import { sendSecurityNotice } from './security-notices.ts';
import { demandProof, noteProof } from './proof.ts';
import { findCredentials, findRecoveryCode } from './queries.ts';
import { letIn, signIn } from './sessions-resolvers.ts';
import type { SessionPayload } from './sessions-resolvers.ts';
import { noPassword } from './ways-in.ts';

/** What the fields of `WaysIn` are handed. */
export interface WaysIn {
  readonly userId: UserId;
}

interface RecoverInput {
  readonly handle: string;
  readonly code: string;
  readonly newPassword: string;
}

const links = challengesOf<{ sessionId: string }>('link', limits.logInLinkMs);

export const waysIn = {
  Query: {
    async waysIn(_: unknown, __: unknown, context: Context): Promise<WaysIn> {
      const userId = viewerOf(context);
      await waitForLogTail(context.services);
      return { userId };
    },
  },

  WaysIn: {
    password: ({ userId }: WaysIn, _: unknown, context: Context) => hasPassword(context, userId),
    recoveryCodeMadeAt: async ({ userId }: WaysIn, _: unknown, { services }: Context) =>
      (await findRecoveryCode(services.database, userId))?.madeAt,
  },

  Mutation: {
    proveByPassword: async (_: unknown, { input }: { input: { password: string } }, context: Context) =>
      (await demandProof(context, input.password)) ?? noteProof(context),

    async removePassword(_: unknown, __: unknown, context: Context) {
      const refusal = await demandProof(context);
      if (refusal) return refusal;
      const { userId, sessionId } = context.session!;
      await unlinkDuplicateIdentity(context);
      const hadPassword = await hasPassword(context, userId);
      const result = await sendCommand(context, { type: 'RemovePassword', keptSession: sessionId }, null);
      if (!result.accepted) return refused(result.rejection);
      await context.services.sessions.endAll(userId, result.position, sessionId);
      if (hadPassword) await sendSecurityNotice(context.services, userId, { kind: 'method-removed' });
      return { userErrors: [] };
    },

    async makeRecoveryCode(_: unknown, __: unknown, context: Context) {
      const refusal = await demandProof(context);
      if (refusal) return refusal;
      const code = newCode(context);
      const result = await sendCommand(context, { type: 'MakeRecoveryCode', codeHash: hashOfCode(viewerOf(context), code) }, null);
      if (!result.accepted) return refused(result.rejection);
      await sendSecurityNotice(context.services, viewerOf(context), { kind: 'recovery-code-created' });
      return { code, userErrors: [] };
    },

    async recoverAccount(_: unknown, { input }: { input: RecoverInput }, context: Context): Promise<SessionPayload> {
      const { services, clientInfo } = context;
      checkStorable(input.newPassword, 'newPassword');
      if (!isLongEnough(input.newPassword)) return refused('password-too-short', 'input', 'newPassword');
      const handle = readHandle(input.handle);
      if (handle === undefined) return refused('wrong-recovery-code');
      const userId = userIdOf(handle, services.namespace);
      const codeHash = hashOfCode(userId, input.code);
      // Counted apart from passwords: whoever comes here has often used those attempts up.
      const credentials = await attempt(services, [`code of ${handle}`, clientInfo.address], async () => {
        await waitForLogTail(services);
        const fits = (await findRecoveryCode(services.database, userId))?.codeHash === codeHash;
        return fits ? services.readModel.credentials(handle) : null;
      });
      if (credentials === null) return refused('wrong-recovery-code');
      if (credentials.suspended) return letIn(context, credentials);

      const passwordHash = await services.passwords.hash(input.newPassword);
      const result = await sendCommand(context, { type: 'RecoverAccount', codeHash, passwordHash }, null, userId);
      if (!result.accepted) return refused(result.rejection);
      await services.sessions.endAll(userId, result.position);
      await sendSecurityNotice(services, userId, { kind: 'account-recovered' });
      return { ...payloadOf(result, 'code'), ...signIn(context, userId, placeText(result.position)) };
    },

    async makeLoginLink(_: unknown, __: unknown, context: Context) {
      const refusal = await demandProof(context);
      if (refusal) return refusal;
      await waitForLogTail(context.services);
      const viewer = await context.loaders.users.load(viewerOf(context));
      if (viewer === null) return refused('user-not-found');
      const secret = await links.make(context, { sessionId: context.session!.sessionId });
      // No proxy logs what stands behind `#`.
      return { url: `${context.clientInfo.publicUrl}/link#${viewer.handle}.${secret}`, userErrors: [] };
    },

    async loginByLink(_: unknown, { input }: { input: { handle: string; secret: string } }, context: Context): Promise<SessionPayload> {
      const { services } = context;
      await waitForLogTail(services);
      const link = await links.take(context, input.secret);
      const handle = readHandle(input.handle);
      const credentials = link && handle && (await services.readModel.credentials(handle));
      if (!credentials) return refused('login-expired');
      // It ends with the session that made it, which must be one of the account that the page has named.
      const sessions = await services.sessions.list(credentials.userId);
      return sessions.some(({ sessionId }) => sessionId === link.sessionId) ? letIn(context, credentials) : refused('login-expired');
    },
  },
};

async function hasPassword({ services }: Context, userId: UserId): Promise<boolean> {
  return (await findCredentials(services.database, userId, 'id'))?.passwordHash !== noPassword;
}

/** Without I and O, which look like digits. */
const letters = 'ABCDEFGHJKLMNPQRSTUVWXYZ';

/** 16 letters in groups of four: 73 bits, too many to guess also from a fast hash. */
function newCode({ services }: Context): string {
  const letter = () => letters[Buffer.from(services.random.bytes(4)).readUInt32BE() % letters.length];
  return Array.from({ length: 4 }, () => Array.from({ length: 4 }, letter).join('')).join('-');
}

function hashOfCode(userId: UserId, typed: string): string {
  // Normalizing takes quadratic time in a run of combining marks.
  const plain = typed
    .replaceAll(/[\p{M}\p{Lm}]{2,}/gu, '')
    .normalize('NFKC')
    .replaceAll(/[^a-z]/gi, '');
  return hash('sha256', `${userId} ${plain.toUpperCase()}`, 'base64url');
}
