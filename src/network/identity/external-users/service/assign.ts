import { isDeepStrictEqual } from 'node:util';
import { userIdOf, type UserId } from '../../../../events/ids.ts';
import { hasCode } from '../../../../gateway/errors.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import type { Context, NetworkServices } from '../../../model/context.ts';
import { waitForPosition } from '../../../model/read-your-writes.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import { noPassword } from '../../accounts/login-methods.ts';
import { release, reserve, type Reservation } from '../reservations.ts';
import { findCurrentUser } from './read.ts';

export interface AssignedUser {
  readonly userId: UserId;
  readonly created: boolean;
}

export async function findAssigned(services: NetworkServices, externalId: string): Promise<Result<AssignedUser> | undefined> {
  const user = await findCurrentUser(services, externalId);
  if (user?.isSuspended) return fail('account-suspended', 'externalId');
  return user && { ok: true, userId: user.userId, created: false, position: (await services.readModel.position('network'))! };
}

/** Gives the id to the wanted account, or to the one that another request chose first. `name` is the display name of a new account. */
export async function assign(context: Context, externalId: string, wanted: Reservation, name?: string): Promise<Result<AssignedUser>> {
  const { services } = context;
  const reservation = await reserve(services.database, externalId, wanted);
  // Another request may have finished, and released its reservation, since the caller looked.
  const attempt = (await findAssigned(services, externalId)) ?? (await send(context, externalId, reservation, name));
  // The actor also rejects the command if it has accepted the same one from another request.
  const result = attempt.ok ? attempt : await findAssigned(services, externalId);
  await release(services.database, externalId, reservation);
  // If another request's choice was rejected, this one's may still be available.
  return result ?? (isDeepStrictEqual(reservation, wanted) ? attempt : assign(context, externalId, wanted, name));
}

/** Returns once the read model shows the change. */
async function send(
  context: Context,
  externalId: string,
  { handle, action }: Reservation,
  name: string = handle,
): Promise<Result<AssignedUser>> {
  const userId = userIdOf(handle, context.services.namespace);
  const command =
    action === 'create'
      ? ({ type: 'RegisterUser', handle, name, passwordHash: noPassword, externalId } as const)
      : ({ type: 'LinkExternalId', externalId } as const);
  try {
    const reply = await sendCommand(context, command, null, userId);
    if (reply.accepted) await waitForPosition(context.services, ['network'], reply.position);
    return toResult(reply, 'handle', { userId, created: action === 'create' });
  } catch (error) {
    // This is how `sendCommand` reports that the account was deleted in the meantime.
    if (hasCode(error, 'UNAUTHENTICATED')) return fail('user-not-found', 'handle');
    throw error;
  }
}
