import { userIdOf } from '../../../../events/ids.ts';
import { requireServerKey } from '../../../../gateway/context.ts';
import { apiError } from '../../../../gateway/errors.ts';
import type { Handle } from '../../../../platform/handle.ts';
import type { Context, NetworkServices } from '../../../model/context.ts';
import { parseHandleInput } from '../../../model/lookups.ts';
import { fail, type Result } from '../../../model/result.ts';
import { toValidName } from '../../accounts/names.ts';
import { findCredentials } from '../../accounts/queries.ts';
import { findApplication } from '../../registration/applications.ts';
import { findRole } from '../../roles/roles.ts';
import { isDeleted } from '../queries.ts';
import { assign, findAssigned, type AssignedUser } from './assign.ts';

interface EnsureUserInput {
  readonly externalId: string;
  readonly handle?: string | null;
  readonly name?: string | null;
}

/** Returns the account with an external id, and creates it if there is none. The registration mode does not apply. */
export async function ensureUser(context: Context, input: EnsureUserInput): Promise<Result<AssignedUser>> {
  requireServerKey(context);
  return (await findAssigned(context.services, input.externalId)) ?? createUser(context, input);
}

/** Gives an existing account an external id. */
export async function linkUser(
  context: Context,
  { externalId, handle: handleInput }: { readonly externalId: string; readonly handle: string },
): Promise<Result<AssignedUser>> {
  requireServerKey(context);
  const { services } = context;
  const assigned = await findAssigned(services, externalId);
  const handle = parseHandleInput(handleInput);
  const account = handle && (await findCredentials(services.database, handle));
  if (!account) return fail('user-not-found', 'handle');
  if (account.suspended) return fail('account-suspended', 'handle');
  // Only an operator can decide that a server key may act as staff.
  if (!assigned && (await findRole(services, account.userId)))
    throw apiError('FORBIDDEN', 'An operator or a moderator cannot be linked. Link the account first, and then give it the role.');
  const result = assigned ?? (await assign(context, externalId, { handle, action: 'link' }));
  const isTaken = result.ok ? result.userId !== account.userId : assigned !== undefined;
  return isTaken ? fail('external-id-taken', 'externalId') : result;
}

async function createUser(context: Context, input: EnsureUserInput): Promise<Result<AssignedUser>> {
  const { services } = context;
  const handle = await chooseHandle(services, input.handle ?? undefined);
  if (handle === undefined) return fail('handle-invalid', 'handle');
  const name = toValidName(input.name ?? '');
  const userId = userIdOf(handle, services.namespace);
  const application = await findApplication(services, handle);
  if (services.operators.isReserved(userId) || (application && application.state !== 'refused')) return fail('handle-taken', 'handle');
  return assign(context, input.externalId, { handle, action: 'create' }, name);
}

/** Handles are never reused, so a deleted user who returns with the same one gets a suffix. Their external id is gone, so anyone else does too. */
async function chooseHandle({ database, namespace, random }: NetworkServices, requested: string | undefined): Promise<Handle | undefined> {
  const randomHex = (bytes: number) => Buffer.from(random.bytes(bytes)).toString('hex');
  const handle = parseHandleInput(requested ?? `user_${randomHex(8)}`);
  if (handle === undefined || !(await isDeleted(database, userIdOf(handle, namespace)))) return handle;
  return parseHandleInput(`${handle.slice(0, 23)}_${randomHex(3)}`);
}
