import { limits } from '../../../config/limits.ts';
import type { Context } from '../../model/context.ts';
import { parseBio, parseName } from './names.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import { checkStorable } from '../../model/storable.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { confirmPassword } from './check-password.ts';
import { demandProof } from './proof.ts';
import { sendSecurityNotice } from './security-notices.ts';
import { isLongEnough } from '../../../gateway/sessions/passwords.ts';
import type { SessionPayload } from './sessions-resolvers.ts';
import { claimPicture } from '../../instance/media/service/claim.ts';
import { faces, facesOf } from './events.ts';
import type { Faces } from './events.ts';

interface ChangePasswordInput {
  readonly oldPassword?: string | null;
  readonly newPassword: string;
  readonly commandId?: string | null;
}

interface UpdateProfileInput {
  readonly name?: string | null;
  readonly bio?: string | null;
  readonly avatar?: string | null;
  readonly header?: string | null;
  readonly commandId?: string | null;
}

interface DeleteAccountInput {
  readonly password?: string | null;
  readonly commandId?: string | null;
}

export const accounts = {
  Query: {
    registrationOpen: (_: unknown, __: unknown, { services }: Context) => services.attempts.isRegistrationOpen(),
  },

  Mutation: {
    async changePassword(_: unknown, { input }: { input: ChangePasswordInput }, context: Context): Promise<SessionPayload> {
      const { services, session } = context;
      const viewerId = viewerOf(context);
      const isRepeatable = typeof input.commandId === 'string';
      checkStorable(input.newPassword, 'newPassword');
      if (!isLongEnough(input.newPassword)) return refused('password-too-short', 'input', 'newPassword');
      const refusal = await demandProof(context, input.oldPassword, 'oldPassword');
      // A client whose answer was lost sends an old password that is old by now.
      if (refusal && !(isRepeatable && input.oldPassword != null && (await confirmPassword(context, input.newPassword)))) return refusal;

      const passwordHash = await services.passwords.hash(input.newPassword);
      const keptSession = session!.sessionId;
      const result = await sendCommand(context, { type: 'ChangePassword', passwordHash, keptSession }, input.commandId);
      if (!result.accepted) return payloadOf(result, 'newPassword');
      await services.sessions.endAll(viewerId, result.position, keptSession);
      await services.caughtUp.waitFor(['network'], result.position, limits.caughtUpTimeoutMs);
      if (result.repeated && isRepeatable && !(await confirmPassword(context, input.newPassword)))
        return refused('command-id-reused', 'input', 'commandId');
      // Without a client's id, `repeated` only means that the gateway had to resend the command.
      if (!(result.repeated && isRepeatable)) await sendSecurityNotice(services, viewerId, { kind: 'password-changed' });
      const { expiresAt } = session!;
      return { ...payloadOf(result, 'newPassword'), userId: viewerId, session: Promise.resolve({ token: null, expiresAt }) };
    },

    async deleteAccount(_: unknown, { input }: { input: DeleteAccountInput }, context: Context): Promise<Payload> {
      const viewerId = viewerOf(context);
      const refusal = await demandProof(context, input.password);
      if (refusal) return refusal;
      const result = await sendCommand(context, { type: 'DeleteAccount' }, input.commandId);
      if (result.accepted) await context.services.sessions.endAll(viewerId, result.position);
      return payloadOf(result, 'password');
    },

    async updateProfile(_: unknown, { input }: { input: UpdateProfileInput }, context: Context): Promise<Payload> {
      const viewerId = viewerOf(context);
      const typed = typeof input.name === 'string' ? parseName(input.name) : undefined;
      // Who takes the name away is shown by the handle again.
      const name = input.name == null ? undefined : (typed ?? (await context.loaders.users.load(viewerId))?.handle);
      const bio = input.bio == null ? undefined : parseBio(input.bio);
      const changed: Faces = {};
      for (const face of faces) {
        const id = input[face];
        if (id === undefined) continue;
        changed[face] = id === null ? null : await claimPicture(context, face, { id });
        if (changed[face] === undefined) return refused('media-not-found', 'input', face);
      }
      const texts = { ...(name !== undefined && { name }), ...(bio !== undefined && { bio }) };
      const command = facesOf(changed)
        ? ({ type: 'ChangeFaces', faces: changed, ...texts } as const)
        : ({ type: 'UpdateProfile', ...texts } as const);
      return payloadOf(await sendCommand(context, command, input.commandId), 'commandId');
    },
  },

  UserPayload: {
    async user({ position }: Payload, _: unknown, context: Context) {
      if (position === undefined) return null;
      await waitForAtLeast(context, ['network'], position);
      return context.loaders.users.load(viewerOf(context));
    },
  },
};
