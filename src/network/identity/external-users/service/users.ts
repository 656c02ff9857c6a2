import { userIdOf } from '../../../../events/ids.ts';
import { requireServerKey } from '../../../../gateway/context.ts';
import { apiError } from '../../../../gateway/errors.ts';
import { toGeneratedHandle, type Handle } from '../../../../platform/handle.ts';
import type { Context, NetworkServices } from '../../../model/context.ts';
import { parseHandleInput, findHandle } from '../../../model/lookups.ts';
import { fail, type Result } from '../../../model/result.ts';
import { toValidName } from '../../accounts/names.ts';
import { findCredentials } from '../../accounts/queries.ts';
import { findApplication } from '../../registration/applications.ts';
import { findRole } from '../../roles/roles.ts';
import { isDeleted } from '../queries.ts';
import { rethrowAsApiError } from '../../../model/settings/append-failure.ts';
import { assign, findAssigned, type AssignedUser, assignerOf } from './assign.ts';
import { parseServerData } from '../../../model/values/data-input.ts';
import { limits } from '../../../../config/limits.ts';

interface EnsureUserInput {
  readonly externalId: string;
  readonly handle?: string | null;
  readonly name?: string | null;
  readonly data?: unknown;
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
  const handle = await findHandle(handleInput, context);
  const account = handle && (await findCredentials(services.database, handle));
  if (!account) return fail('user-not-found', 'handle');
  if (account.suspended) return fail('account-suspended', 'handle');
  // Only an operator can decide that a server key may act as staff.
  if (!assigned && (await findRole(services, account.userId)))
    throw apiError('FORBIDDEN', 'An operator or a moderator cannot be linked. Link the account first, and then give it the role.');
  const result = assigned ?? (await assign(assignerOf(context), externalId, { handle, action: 'link' }));
  const isTaken = result.ok ? result.userId !== account.userId : assigned !== undefined;
  return isTaken ? fail('external-id-taken', 'externalId') : result;
}

async function createUser(context: Context, input: EnsureUserInput): Promise<Result<AssignedUser>> {
  const { services } = context;
  const handle = await chooseHandle(services, input.handle ?? undefined);
  if (handle === undefined) return fail('handle-invalid', 'handle');
  const name = toValidName(input.name ?? '');
  const data = parseServerData(context, input.data, limits.userDataBytesMax);
  if (await isHandleReserved(services, handle)) return fail('handle-taken', 'handle');
  const channelIds = await services.firstChannels.findDefaults().catch(rethrowAsApiError);
  return assign(
    assignerOf(context),
    input.externalId,
    { handle, action: 'create' },
    { name, profile: data ? { data } : undefined, channelIds },
  );
}

type HandleServices = Pick<NetworkServices, 'database' | 'clock' | 'random' | 'namespace'> & Partial<Pick<NetworkServices, 'operators'>>;

/** Whether an operator who has not signed up yet, or an applicant, has a claim to the handle. */
export async function isHandleReserved(services: HandleServices, handle: Handle): Promise<boolean> {
  const application = await findApplication(services, handle);
  return (
    services.operators?.isReserved(userIdOf(handle, services.namespace)) === true ||
    (application !== undefined && application.state !== 'refused')
  );
}

/** Handles are never reused, so a deleted user who returns with the same one gets a suffix. Their external id is gone, so anyone else does too. */
async function chooseHandle({ database, namespace, random }: NetworkServices, requested: string | undefined): Promise<Handle | undefined> {
  const randomHex = (bytes: number) => Buffer.from(random.bytes(bytes)).toString('hex');
  const handle = parseHandleInput(requested ?? toGeneratedHandle(randomHex(8)));
  if (handle === undefined || !(await isDeleted(database, userIdOf(handle, namespace)))) return handle;
  return parseHandleInput(`${handle.slice(0, 23)}_${randomHex(3)}`);
}
