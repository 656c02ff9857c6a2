import type { Position } from '../../../events/position.ts';
import type { PageArguments } from '../../../gateway/connections.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { limits } from '../../../config/limits.ts';
import { findOther } from '../../model/lookups.ts';
import { userConnection } from '../../identity/accounts/users-resolvers.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { ofRelation } from '../follows/resolvers.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import type { UserRow } from '../../model/user-row.ts';
import { findActiveOrSuspended } from '../relationships/suspended.ts';

interface Input {
  readonly commandId?: string | null;
}

export const locks = {
  Query: {
    async followRequests(_: unknown, args: PageArguments & AtLeast, context: Context) {
      const viewerId = viewerOf(context);
      await waitForAtLeast(context, ['network'], args.atLeast);
      return userConnection('requests', viewerId, args, context);
    },
  },

  Mutation: {
    lockAccount: changeLock(true),
    unlockAccount: changeLock(false),
    acceptFollower: changeFollower('AcceptFollower'),
    refuseFollower: changeFollower('RemoveFollower'),
    removeFollower: changeFollower('RemoveFollower'),
  },

  LockPayload: {
    async viewer({ position }: { position?: Position }, _: unknown, context: Context) {
      await waitForAtLeast(context, ['network'], position);
      return context.loaders.users.load(viewerOf(context));
    },
  },

  User: {
    locked: ({ id }: UserRow, _: unknown, { loaders }: Context) => loaders.shownRelation(id, 'locked'),
    viewerRequested: ofRelation('requested'),
    requestedViewer: ofRelation('requestedBy'),
  },
};

function changeLock(locked: boolean) {
  return async (_: unknown, { input }: { input?: Input | null }, context: Context) =>
    payloadOf(await sendCommand(context, { type: 'ChangeLock', locked }, input?.commandId), 'commandId');
}

function changeFollower(type: 'AcceptFollower' | 'RemoveFollower') {
  return async (_: unknown, { input }: { input: Input & { readonly handle: string } }, context: Context) => {
    viewerOf(context);
    const followerId = await (type === 'AcceptFollower' ? findOther : findActiveOrSuspended)(input.handle, context);
    if (followerId === undefined) return refused('user-not-found', 'input', 'handle');
    const result = await sendCommand(context, { type, followerId }, input.commandId);
    // From then on it holds at every gateway.
    if (result.accepted) await context.services.caughtUp.waitFor(['network'], result.position, limits.caughtUpTimeoutMs);
    return { ...payloadOf(result, 'handle'), ...(result.accepted && { otherId: followerId }) };
  };
}
