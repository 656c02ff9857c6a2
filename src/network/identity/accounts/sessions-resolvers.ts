import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { apiError } from '../../../gateway/errors.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import { startOfLog } from '../../../gateway/connections.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { checkPassword, checkPasswordByEmail } from './check-password.ts';
import { readAddress } from '../../../config/addresses/mail-address.ts';
import { setProvedAt } from './proof.ts';
import { whyNotLoggedIn } from '../registration/applicants.ts';
import type { Credentials } from './queries.ts';
import { deviceOf } from '../../../gateway/sessions/device.ts';
import type { AppGrant, OwnSession } from '../../../gateway/sessions/sessions.ts';

interface LoginInput {
  readonly handle: string;
  readonly password: string;
}

/** `userId` and `session`: absent where signing in was refused. */
export interface SessionPayload extends Payload {
  readonly userId?: UserId;
  /** Who has shown a way in, and is suspended. */
  readonly suspendedId?: UserId;
  readonly session?: Promise<{ readonly token: string | null; readonly expiresAt: number }>;
}

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    SessionPayload: SessionPayload;
  }
}

/** How long a log-in waits for the read model before it looks for the user. */
const logInCaughtUpTimeoutMs = 1_000;

const wrongEmailOrPassword: Payload = {
  userErrors: [
    {
      code: 'wrong-credentials',
      message: 'Incorrect e-mail address or password. If the address is unconfirmed or shared by several accounts, use your handle.',
      field: null,
    },
  ],
};

export const sessions = {
  Query: {
    sessions: (_: unknown, __: unknown, context: Context) => context.services.sessions.list(viewerOf(context)),
  },

  Mutation: {
    async login(_: unknown, { input }: { input: LoginInput }, context: Context): Promise<SessionPayload> {
      const { services } = context;
      const ready = () => catchUpForAMoment(services);
      const email = readAddress(input.handle);
      if (email !== undefined) {
        const owner = await checkPasswordByEmail(context, email, input.password, ready);
        return owner === null ? wrongEmailOrPassword : letIn(context, owner);
      }
      const credentials = await checkPassword(context, input.handle, input.password, ready);
      if (credentials === null) return refused(await whyNotLoggedIn(context, input.handle, input.password));
      return letIn(context, credentials);
    },

    async logout(_: unknown, __: unknown, { session, services }: Context): Promise<Payload> {
      if (session === null) throw apiError('UNAUTHENTICATED');
      await services.sessions.end(session.sessionId);
      return { userErrors: [] };
    },

    async endSession(_: unknown, { id }: { id: string }, context: Context): Promise<Payload> {
      const { sessions: all } = context.services;
      const own = await all.list(viewerOf(context));
      // One that has ended by itself is what the viewer wants, and one of somebody else is none.
      if (own.some(({ sessionId }) => sessionId === id)) await all.end(id);
      return { userErrors: [] };
    },

    async logoutEverywhere(_: unknown, __: unknown, context: Context): Promise<Payload> {
      const viewerId = viewerOf(context);
      const result = await sendCommand(context, { type: 'EndSessions' }, null);
      if (result.accepted) await context.services.sessions.endAll(viewerId, result.position);
      return payloadOf(result, 'commandId');
    },
  },

  Session: {
    id: ({ sessionId }: OwnSession) => sessionId,
    current: ({ sessionId }: OwnSession, _: unknown, { session }: Context) => sessionId === session?.sessionId,
  },

  SessionPayload: {
    token: async ({ session }: SessionPayload) => (await session)?.token,
    expiresAt: async ({ session }: SessionPayload) => (await session)?.expiresAt,
    async user({ userId, position }: SessionPayload, _: unknown, context: Context) {
      if (userId === undefined) return null;
      await waitForAtLeast(context, ['network'], position);
      return context.loaders.users.load(userId);
    },
  },
};

/** Where every way of logging in ends. `provedAt`: when the user authenticated, if that was before this request. */
export async function letIn(context: Context, credentials: Credentials, provedAt?: number): Promise<SessionPayload> {
  const { services } = context;
  if (credentials.suspended) return { ...refused('account-suspended'), suspendedId: credentials.userId };
  const position: Position = (await services.readModel.position('network')) ?? startOfLog(services.logId);
  return { position, userErrors: [], ...signIn(context, credentials.userId, credentials.sessionsFrom, undefined, provedAt) };
}

/**
 * `place`: where the log stood when the password was known to be right. If it has been changed since, or the account suspended, the session has ended
 * before it begins.
 */
export function signIn(
  { services, clientInfo }: Pick<Context, 'services' | 'clientInfo'>,
  userId: UserId,
  place: string,
  app?: AppGrant,
  provedAt?: number,
): Pick<SessionPayload, 'userId' | 'session'> {
  const opened = services.sessions.open(userId, { place, device: app?.name ?? deviceOf(clientInfo.userAgent), app });
  const session = opened.then(async ({ token, session: { sessionId, expiresAt } }) => {
    if (provedAt !== undefined) await setProvedAt(services.database, sessionId, provedAt);
    return { token, expiresAt };
  });
  // The fields that await it tell the error. The account is there all the same.
  session.catch(() => undefined);
  return { userId, session };
}

/** For users who have just registered. Every log-in waits alike, so that the time does not tell who exists. */
async function catchUpForAMoment({ logTail, caughtUp }: NetworkServices): Promise<void> {
  const tail = await logTail();
  if (tail) await caughtUp.waitFor(['network'], tail, logInCaughtUpTimeoutMs);
}
