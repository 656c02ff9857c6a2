import { isDeepStrictEqual } from 'node:util';
import type { UserId } from '../../../../events/ids.ts';
import { hasCode } from '../../../../gateway/errors.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import type { Context } from '../../../model/context.ts';
import { waitForPosition } from '../../../model/read-your-writes.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import { noPassword } from '../../accounts/login-methods.ts';
import { release, reserve, type Reservation } from '../reservations.ts';
import { findCurrentUser, type LookupServices } from './read.ts';
import type { Claimer } from '../../handles/claims.ts';
import { planAccount, prepareAccount } from '../../handles/new-account.ts';
import type { ProductProfile } from '../../accounts/commands.ts';
import { unpackPosition } from '../../../../events/position.ts';

export interface AssignedUser {
  readonly userId: UserId;
  readonly created: boolean;
}

/** A request and a migration send their commands in different ways. */
export interface Assigner extends Claimer {
  readonly services: LookupServices & Claimer['services'];
}

export interface NewAccount {
  readonly name?: string | undefined;
  readonly profile?: ProductProfile | undefined;
  /** The open channels to join. A migration passes none, because its users are not newcomers. */
  readonly channelIds?: readonly UserId[];
  /** The handle may be a former one of another account. */
  readonly takesFormer?: boolean;
}

export const assignerOf = (context: Context): Assigner => ({
  services: context.services,
  send: (userId, command) => sendCommand(context, command, null, userId),
});

export async function findAssigned(services: LookupServices, externalId: string): Promise<Result<AssignedUser> | undefined> {
  const user = await findCurrentUser(services, externalId);
  if (user?.isSuspended) return fail('account-suspended', 'externalId');
  return user && { ok: true, userId: user.userId, created: false, position: unpackPosition(services.logId, user.readAt) };
}

/** Gives the id to the wanted account, or to the one that another request chose first. */
export async function assign(
  assigner: Assigner,
  externalId: string,
  wanted: Reservation,
  account: NewAccount = {},
): Promise<Result<AssignedUser>> {
  const { services } = assigner;
  const reservation = await reserve(services.database, externalId, wanted);
  // Another request may have finished, and released its reservation, since the caller looked.
  const attempt = (await findAssigned(services, externalId)) ?? (await send(assigner, externalId, reservation, account));
  // The actor also rejects the command if it has accepted the same one from another request.
  const result = attempt.ok ? attempt : await findAssigned(services, externalId);
  await release(services.database, externalId, reservation);
  // If another request's choice was rejected, this one's may still be available.
  return result ?? (isDeepStrictEqual(reservation, wanted) ? attempt : assign(assigner, externalId, wanted, account));
}

/** Returns once the read model shows the change. */
async function send(
  assigner: Assigner,
  externalId: string,
  { handle, action }: Reservation,
  { name = handle, profile, channelIds = [], takesFormer = false }: NewAccount,
): Promise<Result<AssignedUser>> {
  const plan = await planAccount(assigner.services, handle, action === 'create' && takesFormer);
  const { userId } = plan;
  const command =
    action === 'create'
      ? await prepareAccount(assigner, plan, {
          type: 'RegisterUser',
          handle,
          name,
          passwordHash: noPassword,
          externalId,
          ...(profile && { profile }),
          ...(channelIds.length > 0 && { channelIds }),
        })
      : ({ type: 'LinkExternalId', externalId } as const);
  if (command === undefined) return fail('handle-taken', 'handle');
  try {
    const reply = await assigner.send(userId, command);
    if (reply.accepted) await waitForPosition(assigner.services, ['network'], reply.position);
    return toResult(reply, 'handle', { userId, created: action === 'create' });
  } catch (error) {
    // This is how `sendCommand` reports that the account was deleted in the meantime.
    if (hasCode(error, 'UNAUTHENTICATED')) return fail('user-not-found', 'handle');
    throw error;
  }
}
