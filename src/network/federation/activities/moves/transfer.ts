import type { UserId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { blockUser, getMuteExpiry, muteUser } from '../../../graph/blocks/service.ts';
import { getFollowOptions, setFollowOptions } from '../../../graph/follow-options/service.ts';
import { followUser, unfollowUser } from '../../../graph/follows/service.ts';
import { getPrivateNote, setPrivateNote } from '../../../graph/private-notes/service.ts';
import { muteSecondsMin } from '../../../graph/relationships/mute-duration.ts';
import type { Context } from '../../../model/context.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import { enqueueTasks, type Task } from '../../delivery/tasks/task.ts';
import { findAffectedUsers, findListsWithMember, type Move } from './queries.ts';

const tasksPerStatement = 1_000;

/** Each user gets their own task, so that one who has reached a rate limit delays nobody else. */
export async function startTransfers(services: FederatingServices, move: Move): Promise<void> {
  const remaining = (await findAffectedUsers(services.database, move.sourceId)).filter((id) => id !== move.targetId);
  // The delay exempts the tasks from the limit for one host.
  const toRequest = (userId: UserId) => ({ input: { ...move, userId }, host: `move ${move.sourceId}`, userId, delayMs: 0 });
  while (remaining.length > 0) await enqueueTasks(services, transferTask, remaining.splice(0, tasksPerStatement).map(toRequest));
}

/** Gives a local user the relationship to the new account that they have to the old one. Every step is safe to repeat. */
export const transferTask: Task<Move & { readonly userId: UserId }> = {
  name: 'transfer relationship',
  async run(services, { userId, sourceId, targetId }) {
    await waitForLogTail(services);
    const context = contextFor(services, userId);
    const [source, target] = await Promise.all([sourceId, targetId].map((id) => context.loaders.users.load(id)));
    if (!source || !target) return;
    const isCanceled = !source.remote && source.movedTo !== targetId;
    if (isCanceled) return;
    await copyBlockAndMute(context, source, target);
    await copyNote(context, source, target);
    await moveFollow(context, source, target);
  },
};

async function copyBlockAndMute(context: Context, source: UserRow, { id }: UserRow): Promise<void> {
  const { loaders, services } = context;
  const [old, current] = await Promise.all([loaders.relations.load(source.id), loaders.relations.load(id)]);
  // Someone who already follows the new account has made their choice about it.
  if (current.follows) return;
  if (old.blocks) await blockUser(context, { handle: id });
  if (!old.mutes || current.mutes) return;
  const until = await getMuteExpiry(context, source.id);
  await muteUser(context, { handle: id, seconds: until && Math.max(muteSecondsMin, Math.floor((until - services.clock.now()) / 1_000)) });
}

async function copyNote(context: Context, source: UserRow, { id }: UserRow): Promise<void> {
  const text = await getPrivateNote(context, source.id);
  if (text !== null && (await getPrivateNote(context, id)) === null) await setPrivateNote(context, { handle: id, text });
}

/** The old follow ends last, so that an interrupted transfer resumes. It stays if the user cannot follow the new account. */
async function moveFollow(context: Context, source: UserRow, { id }: UserRow): Promise<void> {
  const options = await getFollowOptions(context, source.id);
  if (options === null || !(await followUser(context, { handle: id })).ok) return;
  if (Object.values(options).includes(true)) await setFollowOptions(context, { handle: id, ...options });
  // `addToList` would refuse a pending follow. A list shows the member only after the follow is accepted.
  for (const listId of await findListsWithMember(context.services.database, viewerOf(context), source.id))
    await sendCommand(context, { type: 'AddToList', listId, memberId: id }, null);
  await unfollowUser(context, { handle: source.id });
}
