import DataLoader from 'dataloader';
import type { Command } from '../../../actors/decider.ts';
import type { UserId } from '../../../events/ids.ts';
import type { UserList } from '../relationships/user-lists.ts';
import type { UserRow } from '../../model/user-row.ts';
import type { PageArguments } from '../../../gateway/connections.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { findActiveOrSuspended } from '../relationships/suspended.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import { ofRelation } from '../follows/resolvers.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { userConnection } from '../../identity/accounts/users-resolvers.ts';
import { termOf } from '../relationships/mute-duration.ts';
import { findMuteEnds } from './queries.ts';

interface BlockInput {
  readonly handle: string;
  readonly seconds?: number | null;
  readonly commandId?: string | null;
}

/** `otherId`: of an accepted command. */
interface BlockPayload extends Payload {
  readonly otherId?: UserId;
}

const payload = {
  async user({ otherId, position }: BlockPayload, _: unknown, context: Context) {
    if (otherId === undefined) return null;
    await waitForAtLeast(context, ['network'], position);
    return context.loaders.users.load(otherId);
  },
  async viewer({ otherId, position }: BlockPayload, _: unknown, context: Context) {
    if (otherId === undefined) return null;
    await waitForAtLeast(context, ['network'], position);
    return context.loaders.users.load(viewerOf(context));
  },
};

/** Blocks and mutes. */
export const blocks = {
  Query: {
    blockedUsers: (_: unknown, args: PageArguments & AtLeast, context: Context) => ownList('blocked', args, context),
    mutedUsers: (_: unknown, args: PageArguments & AtLeast, context: Context) => ownList('muted', args, context),
  },

  Mutation: {
    block: (_: unknown, { input }: { input: BlockInput }, context: Context) => change('BlockUser', input, context),
    unblock: (_: unknown, { input }: { input: BlockInput }, context: Context) => change('UnblockUser', input, context),
    mute: (_: unknown, { input }: { input: BlockInput }, context: Context) => change('MuteUser', input, context),
    unmute: (_: unknown, { input }: { input: BlockInput }, context: Context) => change('UnmuteUser', input, context),
  },

  BlockPayload: payload,
  MutePayload: payload,

  User: {
    viewerBlocks: ofRelation('blocks'),
    viewerMutes: ofRelation('mutes'),
    viewerMutesUntil({ id }: UserRow, _: unknown, { viewerId, loaders, services }: Context) {
      if (viewerId === null) return null;
      const read = (others: readonly UserId[]) => findMuteEnds(services.database, viewerId, others);
      return loaders.once('mute ends', () => new DataLoader(read)).load(id);
    },
  },
};

async function ownList(list: UserList, args: PageArguments & AtLeast, context: Context) {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], args.atLeast);
  return userConnection(list, viewerId, args, context);
}

async function change(
  type: 'BlockUser' | 'UnblockUser' | 'MuteUser' | 'UnmuteUser',
  input: BlockInput,
  context: Context,
): Promise<BlockPayload> {
  viewerOf(context);
  const otherId = await findActiveOrSuspended(input.handle, context);
  if (otherId === undefined) return refused('user-not-found', 'input', 'handle');
  const command: Command = { type, otherId, ...(type === 'MuteUser' && termOf(input.seconds, context.services.clock)) };
  const result = await sendCommand(context, command, input.commandId);
  return { ...payloadOf(result, 'handle'), ...(result.accepted ? { otherId } : {}) };
}
