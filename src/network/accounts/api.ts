import { userIdOf } from '../../events/ids.ts';
import { limits } from '../../limits.ts';
import { placeText } from '../../events/position.ts';
import type { Context } from '../context.ts';
import { parseBio, parseName, readHandle } from './names.ts';
import { loadOrWait, waitForAtLeast, waitForPosition } from '../context.ts';
import { checkStorable, payloadOf, refused } from '../payloads.ts';
import { sendCommand, viewerOf } from '../../gateway/context.ts';
import type { Payload } from '../payloads.ts';
import { allowAttempt, checkPassword, confirmPassword } from './check-password.ts';
import { isLongEnough } from '../../gateway/sessions/passwords.ts';
import { signIn } from './sessions-api.ts';
import type { SessionPayload } from './sessions-api.ts';
import { claimPicture } from '../media/api.ts';
import { faces, facesOf } from './events.ts';
import type { Faces } from './events.ts';

interface RegisterInput {
  readonly handle: string;
  readonly password: string;
  readonly name?: string | null;
  readonly commandId?: string | null;
}

interface ChangePasswordInput {
  readonly oldPassword: string;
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
  readonly password: string;
  readonly commandId?: string | null;
}

export const accounts = {
  Query: {
    registrationOpen: (_: unknown, __: unknown, { services }: Context) => services.attempts.isRegistrationOpen(),
  },

  Mutation: {
    async register(_: unknown, { input }: { input: RegisterInput }, context: Context): Promise<SessionPayload> {
      const { services } = context;
      checkStorable(input.password, 'password');
      const name = parseName(input.name ?? '');
      const handle = readHandle(input.handle);
      if (handle === undefined) return refused('handle-invalid', 'input', 'handle');
      if (!isLongEnough(input.password)) return refused('password-too-short', 'input', 'password');
      const userId = userIdOf(handle, services.namespace);
      // For a user who exists the answer is the usual one: a client may repeat a command whose answer was lost.
      const isNew = async () => (await loadOrWait(context, context.loaders.users, userId)) === null;
      if (services.operators.reserve(userId) && (await isNew())) return refused('handle-taken', 'input', 'handle');
      if (!(await services.attempts.isRegistrationOpen()) && (await isNew())) return refused('registration-closed');
      allowAttempt(await services.attempts.register(context.asker.address));

      const passwordHash = await services.passwords.hash(input.password);
      const command = { type: 'RegisterUser', handle, name: name ?? handle, passwordHash } as const;
      const result = await sendCommand(context, command, input.commandId, userId);
      if (!result.accepted) return payloadOf(result, 'handle');
      // A client that repeats its command signs in again, but must know the password: others may know the command id.
      // Without an id from the client, the command was only repeated on its way to the actor.
      if (!result.repeated || typeof input.commandId !== 'string')
        return { ...payloadOf(result, 'handle'), ...signIn(context, userId, placeText(result.position)) };
      const registered = () => waitForPosition(services, ['network'], result.position);
      const credentials = await checkPassword(context, handle, input.password, registered);
      if (credentials === null) return refused('handle-taken', 'input', 'handle');
      if (credentials.suspended) return refused('account-suspended');
      return { ...payloadOf(result, 'handle'), ...signIn(context, userId, credentials.sessionsFrom) };
    },

    async changePassword(_: unknown, { input }: { input: ChangePasswordInput }, context: Context): Promise<SessionPayload> {
      const { services, session } = context;
      const viewerId = viewerOf(context);
      const isRepeatable = typeof input.commandId === 'string';
      checkStorable(input.newPassword, 'newPassword');
      if (!isLongEnough(input.newPassword)) return refused('password-too-short', 'input', 'newPassword');
      // A client whose answer was lost sends an old password that is old by now.
      if (!(await confirmPassword(context, input.oldPassword)) && !(isRepeatable && (await confirmPassword(context, input.newPassword))))
        return refused('wrong-credentials', 'input', 'oldPassword');

      const passwordHash = await services.passwords.hash(input.newPassword);
      const keptSession = session!.sessionId;
      const result = await sendCommand(context, { type: 'ChangePassword', passwordHash, keptSession }, input.commandId);
      if (!result.accepted) return payloadOf(result, 'newPassword');
      await services.sessions.endAll(viewerId, result.position, keptSession);
      await services.caughtUp.waitFor(['network'], result.position, limits.caughtUpTimeoutMs);
      if (result.repeated && isRepeatable && !(await confirmPassword(context, input.newPassword)))
        return refused('command-id-reused', 'input', 'commandId');
      const { expiresAt } = session!;
      return { ...payloadOf(result, 'newPassword'), userId: viewerId, session: Promise.resolve({ token: null, expiresAt }) };
    },

    async deleteAccount(_: unknown, { input }: { input: DeleteAccountInput }, context: Context): Promise<Payload> {
      const viewerId = viewerOf(context);
      if (!(await confirmPassword(context, input.password))) return refused('wrong-credentials', 'input', 'password');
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
