import { waitForLogTail } from '../../../model/read-your-writes.ts';
import type { Authors, Pass } from '../batch.ts';
import { findOutdatedRows } from '../ledger/rows.ts';
import { named } from '../outcome.ts';
import { findKnownChannels } from '../queries.ts';
import type { ChannelRow, UserRow } from '../rows/types.ts';
import { sendWrites } from '../send.ts';
import { findOpenPosts, findPostsBeforeLock } from './stored-posts.ts';
import { narrow, restrictThreads } from './write.ts';

// Both functions compare with what is stored, not with the previous row, so a repeated row completes an interrupted change. They return the
// rows that have changed something.

/** Makes the earlier posts of private users followers-only, for accounts that were locked in Starling or while a post was on its way. */
export async function narrowUsers({ services, users }: Pass & Authors, all: readonly UserRow[]): Promise<UserRow[]> {
  const rows = all.filter(({ id, locked }) => locked && users.get(id)?.isPrivateInProduct);
  const userIdOf = ({ id }: UserRow) => users.get(id)!.userId;
  const posts = await findPostsBeforeLock(services, [...new Set(rows.map(userIdOf))]);
  await restrictThreads(services, posts);
  const authors = new Set(posts.map(({ authorId }) => authorId));
  return rows.filter((row) => authors.has(userIdOf(row)));
}

/** Makes channels and their posts private. Call it before the rest of their rows is planned. */
export async function narrowChannels({ services }: Pass, all: readonly ChannelRow[]): Promise<ChannelRow[]> {
  const privates = all.filter(({ access }) => access !== undefined && access !== 'OPEN');
  const [outdated, channels] = await Promise.all([
    findOutdatedRows(services, privates),
    findKnownChannels(
      services.database,
      privates.map(({ id }) => id),
    ),
  ]);
  const rows = privates.filter((row) => !outdated.has(row) && channels.has(row.id));
  const channelIdOf = ({ id }: ChannelRow) => channels.get(id)!.channelId;
  const closing = rows.filter(({ id }) => channels.get(id)!.access === 'OPEN');
  if (closing.length > 0) {
    const toCommand = ({ access }: ChannelRow) =>
      ({ type: 'CloseChannel', access: access === 'APPROVAL' ? access : 'INVITATION', byOperator: true }) as const;
    await sendWrites(
      services,
      closing.map((row) => ({ userId: channelIdOf(row), actor: named('channel', row.id), command: toCommand(row) })),
    );
    await waitForLogTail(services);
  }
  const posts = await findOpenPosts(services, rows.map(channelIdOf));
  await narrow(services, posts, 'channel');
  const changed = new Set([...closing.map(channelIdOf), ...posts.map(({ channelId }) => channelId)]);
  return rows.filter((row) => changed.has(channelIdOf(row)));
}
