import { nameIdOf } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { apiError, badUserInput } from '../../../../gateway/errors.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import type { OtherUserInput } from '../../../graph/relationships/service.ts';
import { requireReauthentication } from '../../../identity/accounts/reauthentication.ts';
import { checkFederates } from '../../../identity/privacy/reach.ts';
import type { Context } from '../../../model/context.ts';
import { parseAccountInput } from '../../../model/lookups.ts';
import { loadOrWait, waitForAtLeast, type AtLeast } from '../../../model/read-your-writes.ts';
import { fail, toResult, type IdempotentInput, type Result } from '../../../model/result.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import { hostOf } from '../../protocol/document.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';
import { uriOfUser } from '../../server/local-users.ts';
import { isFederating } from '../../server/services.ts';
import { findAliases, type AccountAlias } from './queries.ts';
import { findConsentingTarget } from './target.ts';

interface AddressInput extends IdempotentInput {
  /** `name@host`, or the URL of a profile. */
  readonly address: string;
}

export async function listAliases(context: Context, { atLeast }: AtLeast): Promise<readonly AccountAlias[]> {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return findAliases(context.services.database, viewerId);
}

export async function addAlias(context: Context, { address, commandId }: AddressInput): Promise<Result> {
  const found = await resolveOtherAccount(context, address);
  if (!found.ok) return found;
  const { id, handle, remote } = found;
  return toResult(await sendCommand(context, { type: 'AddAlias', aliasId: id, handle, uri: remote.uri }, commandId), 'address');
}

/** Works even if the other account or its server is gone. */
export async function removeAlias(context: Context, input: OtherUserInput): Promise<Result> {
  viewerOf(context);
  const handle = parseAccountInput(input.handle);
  if (handle === undefined) return fail('user-not-found', 'handle');
  const aliasId = nameIdOf(handle, context.services.namespace);
  return toResult(await sendCommand(context, { type: 'RemoveAlias', aliasId }, input.commandId), 'handle');
}

/** Followers cannot be called back, so a stolen token must not be enough. */
export async function moveAccount(context: Context, input: AddressInput & { readonly password?: string | null }): Promise<Result> {
  const viewerId = viewerOf(context);
  const found = (await requireReauthentication(context, input.password)) ?? (await resolveOtherAccount(context, input.address));
  if (!found.ok) return found;
  const { services, loaders } = context;
  if (!isFederating(services)) return fail('not-federating', 'address');
  if (found.remote.movedTo) return fail('account-moved', 'address');

  const viewer = await loadOrWait(context, loaders.users, viewerId);
  if (viewer === null) throw apiError('UNAUTHENTICATED');
  const { uri } = found.remote;
  const targetId = await findConsentingTarget(services, uriOfUser(services.federation.origin, viewer), uri).catch((error: unknown) => {
    throw error instanceof FetchFailed ? badUserInput(serverMessage('error.serverUnreachable', { host: hostOf(uri) })) : error;
  });
  if (targetId !== found.id) return fail('alias-required', 'address');
  return toResult(await sendCommand(context, { type: 'MoveAccount', targetId }, input.commandId), 'address');
}

export async function cancelMove(context: Context, { commandId }: IdempotentInput): Promise<Result> {
  return toResult(await sendCommand(context, { type: 'MoveAccount', targetId: null }, commandId), 'commandId');
}

async function resolveOtherAccount(
  context: Context,
  address: string,
): Promise<Result<Required<Pick<UserRow, 'id' | 'handle' | 'remote'>>>> {
  viewerOf(context);
  const failure = await checkFederates(context, 'address');
  if (failure) return failure;
  const { user } = await context.services.fediverse!.resolve(context, address);
  return user?.remote ? { ok: true, id: user.id, handle: user.handle, remote: user.remote } : fail('remote-account-not-found', 'address');
}
