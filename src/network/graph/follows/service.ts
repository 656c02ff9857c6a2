import { viewerOf } from '../../../gateway/context.ts';
import { isRemoteHandle } from '../../../text/addresses.ts';
import type { Context } from '../../model/context.ts';
import { findOrFetchUserId, parseAccountInput, resolveUserId } from '../../model/lookups.ts';
import { fail, toResult, type Failure } from '../../model/result.ts';
import type { UserRow } from '../../model/rows/user-row.ts';
import { changeRelationship, type OtherUserInput, type RelationshipResult } from '../relationships/service.ts';
import { checkFederates, checkReach } from '../../identity/privacy/reach.ts';
import { isExcluded } from '../domain-blocks/queries.ts';
import { sendFollow } from './send.ts';

// The hydration cache may let a follow pass, but only PostgreSQL refuses one. A follow can overtake a block either way, so the read model
// ignores such a follow.

/** Following a private account sends a follow request. */
export async function followUser(context: Context, { handle, commandId }: OtherUserInput): Promise<RelationshipResult> {
  viewerOf(context);
  const cannotLookUp = context.services.fediverse && (await checkLookup(context, handle));
  if (cannotLookUp) return cannotLookUp;
  await context.services.hydration.attachCache(context.loaders);
  const followee = await findFollowee(handle, context);
  if (!followee) return fail('user-not-found', 'handle');
  const unreachable = await checkReach(context, followee, 'handle');
  if (unreachable) return unreachable;
  if (await hasBlockWith(followee, context)) return fail('blocked', 'handle');
  if (await isClosedByMove(followee, context)) return fail('account-moved', 'handle');
  return toResult(await sendFollow(context, viewerOf(context), followee.id, commandId), 'handle', { otherId: followee.id });
}

/** Also withdraws a follow request. */
export function unfollowUser(context: Context, input: OtherUserInput): Promise<RelationshipResult> {
  return changeRelationship(context, input, (followeeId) => ({ type: 'UnfollowUser', followeeId }));
}

async function findFollowee(input: string, context: Context): Promise<UserRow | null | undefined> {
  const { loaders } = context;
  const namedId = await resolveUserId(input, context);
  const cached = namedId && (await loaders.cache?.user(namedId));
  if (cached && !cached.remote && !cached.movedTo) return cached;
  const id = await findOrFetchUserId(input, context);
  return id && loaders.users.load(id);
}

/** An account that has moved gets no new followers. Apps repeat an existing follow to change its options. */
async function isClosedByMove(followee: UserRow, { loaders }: Context): Promise<boolean> {
  // The `movedTo` of a remote user follows their profile with a delay.
  const hasMoved = followee.remote ? followee.remote.movedTo : followee.movedTo && (await loaders.users.load(followee.movedTo));
  return Boolean(hasMoved) && !(await loaders.relations.load(followee.id)).follows;
}

/** No other server is asked about an address that the viewer could not follow anyway. */
async function checkLookup(context: Context, input: string): Promise<Failure | undefined> {
  const handle = parseAccountInput(input, context.services.publicUrl);
  return handle && isRemoteHandle(handle) ? checkFederates(context, 'handle') : undefined;
}

async function hasBlockWith({ id: otherId, remote }: UserRow, context: Context): Promise<boolean> {
  const { loaders } = context;
  const viewerId = viewerOf(context);
  if (otherId === viewerId) return false;
  for (const name of ['blocks', 'blockedBy'] as const)
    if ((await loaders.shownRelation(otherId, name)) && (await loaders.relations.flag(otherId, name))) return true;
  if (context.isRemoteViewer) return isExcluded(context.services.database, otherId, viewerId);
  return remote !== undefined && isExcluded(context.services.database, viewerId, otherId);
}
