import { userIdOf } from '../../../../events/ids.ts';
import type { UserId } from '../../../../events/ids.ts';
import { requireServerKey } from '../../../../gateway/context.ts';
import { apiError } from '../../../../gateway/errors.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { noPassword } from '../../accounts/login-methods.ts';
import type { Handle } from '../../../../platform/handle.ts';
import type { Context, NetworkServices } from '../../../model/context.ts';
import { findUserId, parseHandleInput } from '../../../model/lookups.ts';
import { fail, toResult } from '../../../model/result.ts';
import type { Result } from '../../../model/result.ts';
import { withLease } from '../../accounts/lease.ts';
import { parseName } from '../../accounts/names.ts';
import { findApplication } from '../../registration/applications.ts';
import { findRole } from '../../roles/roles.ts';
import { isDeleted } from '../queries.ts';
import { findCurrentUser } from './read.ts';

export interface AssignedUser {
  readonly userId: UserId;
  readonly created: boolean;
}

interface EnsureUserInput {
  readonly externalId: string;
  readonly handle?: string | null;
  readonly name?: string | null;
}

/** Returns the account with an external id, and creates it if there is none. The registration mode does not apply. */
export async function ensureUser(context: Context, input: EnsureUserInput): Promise<Result<AssignedUser>> {
  requireServerKey(context);
  return findOrAssign(context.services, input.externalId, () => createUser(context, input));
}

/** Gives an existing account an external id. */
export async function linkUser(
  context: Context,
  { externalId, handle }: { readonly externalId: string; readonly handle: string },
): Promise<Result<AssignedUser>> {
  requireServerKey(context);
  const userId = await findUserId(handle, context);
  if (userId === undefined) return fail('user-not-found', 'handle');
  const result = await findOrAssign(context.services, externalId, async () => {
    // Only an operator can decide that a server key may act as staff.
    if (await findRole(context.services, userId))
      throw apiError('FORBIDDEN', 'An operator or a moderator cannot be linked. Link the account first, and then give it the role.');
    return toResult(await sendCommand(context, { type: 'LinkExternalId', externalId }, null, userId), 'handle', { userId, created: false });
  });
  return result.ok && result.userId !== userId ? fail('external-id-taken', 'externalId') : result;
}

/** Calls `assign` only if no account has the id, and never concurrently for one id. */
async function findOrAssign(
  services: NetworkServices,
  externalId: string,
  assign: () => Promise<Result<AssignedUser>>,
): Promise<Result<AssignedUser>> {
  async function find(): Promise<Result<AssignedUser> | undefined> {
    const user = await findCurrentUser(services, externalId);
    if (user?.isSuspended) return fail('account-suspended', 'externalId');
    return user && { ok: true, userId: user.userId, created: false, position: (await services.readModel.position('network'))! };
  }
  return (await find()) ?? withLease(services, `external id lease ${externalId}`, async () => (await find()) ?? assign(), find);
}

async function createUser(context: Context, input: EnsureUserInput): Promise<Result<AssignedUser>> {
  const { services } = context;
  const handle = await chooseHandle(services, input.handle ?? undefined);
  if (handle === undefined) return fail('handle-invalid', 'handle');
  const name = parseName(input.name ?? '') ?? handle;
  const userId = userIdOf(handle, services.namespace);
  const application = await findApplication(services, handle);
  if (services.operators.isReserved(userId) || (application && application.state !== 'refused')) return fail('handle-taken', 'handle');
  const command = { type: 'RegisterUser', handle, name, passwordHash: noPassword, externalId: input.externalId } as const;
  return toResult(await sendCommand(context, command, null, userId), 'handle', { userId, created: true });
}

/** Handles are never reused, so a deleted user who returns with the same one gets a suffix. */
async function chooseHandle({ database, namespace, random }: NetworkServices, requested: string | undefined): Promise<Handle | undefined> {
  const randomHex = (bytes: number) => Buffer.from(random.bytes(bytes)).toString('hex');
  const handle = parseHandleInput(requested ?? `user_${randomHex(8)}`);
  if (handle === undefined || !(await isDeleted(database, userIdOf(handle, namespace)))) return handle;
  return parseHandleInput(`${handle.slice(0, 23)}_${randomHex(3)}`);
}
