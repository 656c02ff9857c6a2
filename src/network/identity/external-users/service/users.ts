import { requireServerKey } from '../../../../gateway/context.ts';
import { apiError } from '../../../../gateway/errors.ts';
import { toGeneratedHandle, type Handle } from '../../../../platform/handle.ts';
import type { Context, NetworkServices } from '../../../model/context.ts';
import { parseHandleInput, resolveUserId } from '../../../model/lookups.ts';
import { fail, type Result } from '../../../model/result.ts';
import { toValidName } from '../../accounts/names.ts';
import { findCredentials, findCurrentHandle } from '../../accounts/queries.ts';
import { readName } from '../../handles/queries.ts';
import { isGivenUpInProduct, isHandleReserved } from '../../handles/reserved.ts';
import { findRole } from '../../roles/roles.ts';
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
  const userId = await resolveUserId(handleInput, context);
  const account = userId && (await findCredentials(services.database, userId));
  const handle = account && (await findCurrentHandle(services.database, account.userId));
  if (!account || !handle) return fail('user-not-found', 'handle');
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
  const requested = parseHandleInput(input.handle ?? toGeneratedHandle(randomHex(services, 8)));
  if (requested === undefined) return fail('handle-invalid', 'handle');
  const { owner } = await readName(services, requested);
  // A deleted user who returns with the same handle gets a suffix. Their external id is gone, so anyone else does too.
  const handle = owner?.isCurrent && owner.isDeleted ? (`${requested.slice(0, 23)}_${randomHex(services, 3)}` as Handle) : requested;
  const takesFormer = owner !== null && (await isGivenUpInProduct(services, owner));
  const name = toValidName(input.name ?? '');
  const data = parseServerData(context, input.data, limits.userDataBytesMax);
  if (await isHandleReserved(services, handle)) return fail('handle-taken', 'handle');
  const channelIds = await services.firstChannels.findDefaults().catch(rethrowAsApiError);
  return assign(
    assignerOf(context),
    input.externalId,
    { handle, action: 'create' },
    { name, profile: data ? { data } : undefined, channelIds, takesFormer },
  );
}

const randomHex = ({ random }: NetworkServices, bytes: number): string => Buffer.from(random.bytes(bytes)).toString('hex');
