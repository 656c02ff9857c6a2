import { isDeepStrictEqual } from 'node:util';
import { userIdOf, type UserId } from '../../../../events/ids.ts';
import { hasCode } from '../../../../gateway/errors.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import type { Context, NetworkServices } from '../../../model/context.ts';
import { waitForPosition } from '../../../model/read-your-writes.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import { noPassword } from '../../accounts/login-methods.ts';
import { release, reserve, type Reservation } from '../reservations.ts';
import { findCurrentUser, type LookupServices } from './read.ts';
import type { Command } from '../../../../actors/decider.ts';
import type { CommandResult } from '../../../../gateway/context.ts';
import type { ProductProfile } from '../../accounts/commands.ts';
import { unpackPosition } from '../../../../events/position.ts';

export interface AssignedUser {
  readonly userId: UserId;
  readonly created: boolean;
}

/** A request and a migration send their commands in different ways. */
export interface Assigner {
  readonly services: LookupServices & Pick<NetworkServices, 'namespace'>;
  send(userId: UserId, command: Command): Promise<CommandResult>;
}

export interface NewAccount {
  readonly name?: string | undefined;
  readonly profile?: ProductProfile | undefined;
  /** The open channels to join. A migration passes none, because its users are not newcomers. */
  readonly channelIds?: readonly UserId[];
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
  { name = handle, profile, channelIds = [] }: NewAccount,
): Promise<Result<AssignedUser>> {
  const userId = userIdOf(handle, assigner.services.namespace);
  const command =
    action === 'create'
      ? ({
          type: 'RegisterUser',
          handle,
          name,
          passwordHash: noPassword,
          externalId,
          ...(profile && { profile }),
          ...(channelIds.length > 0 && { channelIds }),
        } as const)
      : ({ type: 'LinkExternalId', externalId } as const);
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
