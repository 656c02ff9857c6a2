import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { UserRow } from '../../model/user-row.ts';
import type { PageArguments } from '../../../gateway/connections.ts';
import type { Context } from '../../model/context.ts';
import { findOther } from '../../model/lookups.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { userConnection } from '../../identity/accounts/users-resolvers.ts';
import type { Relation } from '../../model/viewer-state.ts';
import { findActiveOrSuspended } from '../relationships/suspended.ts';

interface FollowInput {
  readonly handle: string;
  readonly commandId?: string | null;
}

/** `otherId`: of an accepted command. */
interface FollowPayload extends Payload {
  readonly otherId?: UserId;
}

export const follows = {
  Mutation: {
    follow: (_: unknown, { input }: { input: FollowInput }, context: Context) => change('FollowUser', input, context),
    unfollow: (_: unknown, { input }: { input: FollowInput }, context: Context) => change('UnfollowUser', input, context),
  },

  FollowPayload: {
    async user({ otherId, position }: FollowPayload, _: unknown, context: Context) {
      if (otherId === undefined) return null;
      await waitForAtLeast(context, ['network'], position);
      return context.loaders.users.load(otherId);
    },
    async viewer({ otherId, position }: FollowPayload, _: unknown, context: Context) {
      if (otherId === undefined) return null;
      await waitForAtLeast(context, ['network'], position);
      return context.loaders.users.load(viewerOf(context));
    },
  },

  User: {
    viewerFollows: ofRelation('follows'),
    followsViewer: ofRelation('followedBy'),
    followers: (user: UserRow, args: PageArguments, context: Context) => userConnection('followers', user.id, args, context),
    following: (user: UserRow, args: PageArguments, context: Context) => userConnection('following', user.id, args, context),
  },
};

/** Resolves a field of `User`. */
export function ofRelation(name: keyof Relation) {
  return ({ id }: UserRow, _: unknown, { viewerId, loaders }: Context) => viewerId !== null && loaders.shownRelation(id, name);
}

async function change(type: 'FollowUser' | 'UnfollowUser', input: FollowInput, context: Context): Promise<FollowPayload> {
  viewerOf(context);
  const followeeId = await (type === 'FollowUser' ? findOther : findActiveOrSuspended)(input.handle, context);
  if (followeeId === undefined) return refused('user-not-found', 'input', 'handle');
  if (type === 'FollowUser' && (await isBlocked(followeeId, context))) return refused('blocked', 'input', 'handle');
  const result = await sendCommand(context, { type, followeeId }, input.commandId);
  const again = type === 'FollowUser' && result.accepted && result.repeated && (await hasNoFollow(followeeId, result.position, context));
  // With an id of its own: what was answered to the first one stays so.
  const last = again ? await sendCommand(context, { type, followeeId, again: true }, undefined) : result;
  return { ...payloadOf(last, 'handle'), commandId: result.commandId, ...(last.accepted ? { otherId: followeeId } : {}) };
}

async function isBlocked(otherId: UserId, context: Context): Promise<boolean> {
  const viewerId = viewerOf(context);
  if (otherId === viewerId) return false;
  const { blocks, blockedBy } = await context.loaders.relations.load(otherId);
  return blocks || blockedBy;
}

/** The viewer's actor holds a follow that a block or the followee has ended, of which it was not told. */
async function hasNoFollow(followeeId: UserId, position: Position, context: Context): Promise<boolean> {
  await waitForAtLeast(context, ['network'], position);
  const { follows: isInForce, requested } = await context.loaders.relations.clear(followeeId).load(followeeId);
  return !isInForce && !requested;
}
