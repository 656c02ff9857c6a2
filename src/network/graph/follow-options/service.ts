import DataLoader from 'dataloader';
import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import type { Context } from '../../model/context.ts';
import { loadOrWait } from '../../model/read-your-writes.ts';
import { fail, toResult } from '../../model/result.ts';
import { hasRelationship, type OtherUserInput, type RelationshipResult } from '../relationships/service.ts';
import { findActiveOrSuspended } from '../relationships/suspended.ts';
import { pickOptions } from './commands.ts';
import type { FollowOption, FollowOptions } from './events.ts';
import { findFollowOptions } from './queries.ts';

/** An option that is absent or null stays unchanged. */
export type FollowOptionsInput = OtherUserInput & Partial<Record<FollowOption, boolean | null>>;

export async function setFollowOptions(context: Context, input: FollowOptionsInput): Promise<RelationshipResult> {
  viewerOf(context);
  const followeeId = await findActiveOrSuspended(input.handle, context);
  if (followeeId === undefined) return fail('user-not-found', 'handle');
  // The viewer's actor does not learn when the other user ends the follow.
  if ((await loadOrWait(context, optionsLoader(context), followeeId)) === null) return fail('follow-required', 'handle');
  const reply = await sendCommand(context, { type: 'SetFollowOptions', followeeId, ...pickOptions(input) }, input.commandId);
  return toResult(reply, 'handle', { otherId: followeeId });
}

/** Null unless the viewer follows the user, or has asked to. */
export async function getFollowOptions(context: Context, followeeId: UserId): Promise<FollowOptions | null> {
  if (!(await hasRelationship(context, followeeId, 'follows')) && !(await hasRelationship(context, followeeId, 'requested'))) return null;
  return context.loaders.cache?.followOptions(viewerOf(context), followeeId) ?? optionsLoader(context).load(followeeId);
}

function optionsLoader(context: Context): DataLoader<UserId, FollowOptions | null> {
  const read = (followees: readonly UserId[]) => findFollowOptions(context.services.database, viewerOf(context), followees);
  return context.loaders.once('follow options', () => new DataLoader(read));
}
