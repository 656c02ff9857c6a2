import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { isRemoteHandle } from '../../../text/addresses.ts';
import type { Context } from '../../model/context.ts';
import { findOrFetchUserId, parseAccountInput } from '../../model/lookups.ts';
import { fail, toResult, type Failure } from '../../model/result.ts';
import { changeRelationship, type OtherUserInput, type RelationshipResult } from '../relationships/service.ts';
import { checkFederates, checkReach } from '../../identity/privacy/reach.ts';
import { isExcluded } from '../domain-blocks/queries.ts';
import { sendFollow } from './send.ts';

/** Following a private account sends a follow request. */
export async function followUser(context: Context, { handle, commandId }: OtherUserInput): Promise<RelationshipResult> {
  viewerOf(context);
  const cannotLookUp = context.services.fediverse && (await checkLookup(context, handle));
  if (cannotLookUp) return cannotLookUp;
  const followeeId = await findOrFetchUserId(handle, context);
  if (followeeId === undefined) return fail('user-not-found', 'handle');
  const unreachable = await checkReach(context, await context.loaders.users.load(followeeId), 'handle');
  if (unreachable) return unreachable;
  if (await hasBlockWith(followeeId, context)) return fail('blocked', 'handle');
  if (await isClosedByMove(followeeId, context)) return fail('account-moved', 'handle');
  return toResult(await sendFollow(context, viewerOf(context), followeeId, commandId), 'handle', { otherId: followeeId });
}

/** Also withdraws a follow request. */
export function unfollowUser(context: Context, input: OtherUserInput): Promise<RelationshipResult> {
  return changeRelationship(context, input, (followeeId) => ({ type: 'UnfollowUser', followeeId }));
}

/** An account that has moved gets no new followers. Apps repeat an existing follow to change its options. */
async function isClosedByMove(followeeId: UserId, { loaders }: Context): Promise<boolean> {
  const followee = await loaders.users.load(followeeId);
  // The `movedTo` of a remote user follows their profile with a delay.
  const hasMoved = followee?.remote ? followee.remote.movedTo : followee?.movedTo && (await loaders.users.load(followee.movedTo));
  return Boolean(hasMoved) && !(await loaders.relations.load(followeeId)).follows;
}

/** No other server is asked about an address that the viewer could not follow anyway. */
async function checkLookup(context: Context, input: string): Promise<Failure | undefined> {
  const handle = parseAccountInput(input, context.services.publicUrl);
  return handle && isRemoteHandle(handle) ? checkFederates(context, 'handle') : undefined;
}

async function hasBlockWith(otherId: UserId, context: Context): Promise<boolean> {
  const viewerId = viewerOf(context);
  if (otherId === viewerId) return false;
  const { blocks, blockedBy } = await context.loaders.relations.load(otherId);
  if (blocks || blockedBy) return true;
  if (context.isRemoteViewer) return isExcluded(context.services.database, otherId, viewerId);
  return Boolean((await context.loaders.users.load(otherId))?.remote) && isExcluded(context.services.database, viewerId, otherId);
}
