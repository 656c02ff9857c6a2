import { isRemoteHandle } from '../../../../text/addresses.ts';
import { blockUser, muteUser } from '../../../graph/blocks/service.ts';
import { setFollowOptions } from '../../../graph/follow-options/service.ts';
import { followUser } from '../../../graph/follows/service.ts';
import { findActiveOrSuspended } from '../../../graph/relationships/suspended.ts';
import { checkFederates } from '../../../identity/privacy/reach.ts';
import { parseAccountInput } from '../../../model/lookups.ts';
import { resolveAddress } from '../../stores/actors/resolve.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import type { Entry, FailureReason, Outcome } from './queries.ts';
import { findAddressOwner } from '../../server/address-names.ts';

const actions = {
  FOLLOWS: { change: followUser, existing: ['follows', 'requested'] },
  BLOCKS: { change: blockUser, existing: ['blocks'] },
  MUTES: { change: muteUser, existing: ['mutes'] },
} as const;

const reasons: Readonly<Record<string, FailureReason>> = { 'user-not-found': 'NOT_FOUND', 'account-moved': 'MOVED' };

/**
 * Follows, blocks or mutes one account, and looks it up if it is unknown. It is safe to repeat.
 * @throws {FetchFailed}, or what a use case throws.
 */
export async function applyEntry(services: FederatingServices, { userId, kind, address, hideReposts, notify }: Entry): Promise<Outcome> {
  // A name without a server could be anyone's, so it must not match a member.
  const parsed = address.lastIndexOf('@') > 0 ? parseAccountInput(address, services.publicUrl) : undefined;
  if (parsed === undefined) return 'INVALID';
  const [context, { change, existing }] = [contextFor(services, userId), actions[kind]];
  if (await checkFederates(context, 'address')) return 'NOT_ALLOWED';
  const wanted = isRemoteHandle(parsed) ? parsed : (await findAddressOwner(contextFor(services, null), parsed))?.id;
  const knownId = wanted && (await findActiveOrSuspended(wanted, context));
  if (knownId === undefined && !isRemoteHandle(parsed)) return 'NOT_FOUND';
  const handle = knownId ?? (await resolveAddress(services, parsed)).userId;
  context.loaders.users.clearAll();

  // Importing a list again must not use up the rate limit.
  const relation = knownId && (await context.loaders.relations.load(knownId));
  if (!existing.some((name) => relation?.[name])) {
    const result = await change(context, { handle });
    if (!result.ok) return reasons[result.error.code] ?? 'NOT_ALLOWED';
  }
  if (kind === 'FOLLOWS' && (hideReposts || notify)) await setFollowOptions(context, { handle, hideReposts, notify });
  return 'DONE';
}
