import DataLoader from 'dataloader';
import type { UserId } from '../../../events/ids.ts';
import { pageRange } from '../../../gateway/connections.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Context } from '../../model/context.ts';
import { waitForAtLeast, type AtLeast } from '../../model/read-your-writes.ts';
import { checkStorable } from '../../model/values/storable.ts';
import { parseDuration } from '../relationships/mute-duration.ts';
import { changeRelationship, type OtherUserInput, type RelationshipResult } from '../relationships/service.ts';
import { findSuspendedByHandle, listSuspended, type SuspendedAccount, type SuspendedRelation } from '../relationships/suspended.ts';
import { findMuteExpiries } from './queries.ts';

export function blockUser(context: Context, input: OtherUserInput): Promise<RelationshipResult> {
  return changeRelationship(context, input, (otherId) => ({ type: 'BlockUser', otherId }));
}

export function unblockUser(context: Context, input: OtherUserInput): Promise<RelationshipResult> {
  return changeRelationship(context, input, (otherId) => ({ type: 'UnblockUser', otherId }));
}

/** Without `seconds`, the mute does not expire. */
export function muteUser(context: Context, input: OtherUserInput & { readonly seconds?: number | null }): Promise<RelationshipResult> {
  return changeRelationship(context, input, (otherId) => ({
    type: 'MuteUser',
    otherId,
    ...parseDuration(input.seconds, context.services.clock),
  }));
}

export function unmuteUser(context: Context, input: OtherUserInput): Promise<RelationshipResult> {
  return changeRelationship(context, input, (otherId) => ({ type: 'UnmuteUser', otherId }));
}

export async function getMuteExpiry({ viewerId, loaders, services }: Context, otherId: UserId): Promise<number | null> {
  if (viewerId === null || !(await loaders.shownRelation(otherId, 'mutes'))) return null;
  const read = (others: readonly UserId[]) => findMuteExpiries(services.database, viewerId, others);
  return loaders.once('mute ends', () => new DataLoader(read)).load(otherId);
}

export async function getSuspendedAccount(
  context: Context,
  { idOrHandle, atLeast }: { readonly idOrHandle: string } & AtLeast,
): Promise<SuspendedAccount | undefined> {
  viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return findSuspendedByHandle(idOrHandle, context);
}

interface SuspendedList extends AtLeast {
  readonly among: SuspendedRelation;
  readonly first: number | null;
  /** A handle. */
  readonly after?: string | null;
}

export async function listSuspendedAccounts(
  context: Context,
  { among, first, after, atLeast }: SuspendedList,
): Promise<SuspendedAccount[]> {
  const viewerId = viewerOf(context);
  const { database, logId } = context.services;
  checkStorable(after ?? '', 'after');
  await waitForAtLeast(context, ['network'], atLeast);
  return listSuspended(database, viewerId, among, after ?? '', pageRange({ first }, 'suspended', logId).count);
}
