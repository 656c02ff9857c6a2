import { openCopyTarget } from '../../src/operations/log-copy/log-address.ts';
import { systemClock } from '../../src/platform/clock.ts';
import type { RecordedCommit } from '../../src/events/event-log.ts';
import type { UserEvent } from '../../src/events/event-types.ts';
import { newLogId, newNamespace, userIdOf, userStreamOf, type CommandId } from '../../src/events/ids.ts';
import type { AccountKey } from '../../src/platform/handle.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import type { PostId } from '../../src/network/model/values/post-id.ts';
import { seededRandom } from '../../src/platform/random.ts';

/**
 * Writes a log in which every user has the same ten commits, so its size is proportional to the user count. One user in a hundred is
 * deleted.
 */
export async function writeGrowingLog(directory: string, userCount: number): Promise<void> {
  const random = seededRandom(1);
  const source = { id: newLogId(random), namespace: newNamespace(random), dense: true };
  const log = await openCopyTarget({ engine: 'lmdb', directory }, source, { clock: systemClock, random, logger: silentLogger });
  const ids = Array.from({ length: userCount }, (_, user) => userIdOf(`u${user}` as AccountKey, source.namespace));
  const idOf = (user: number) => ids[user % userCount]!;
  const postOf = (user: number, number: number) =>
    `01900000-000${number}-7000-8000-${String(user % userCount).padStart(12, '0')}` as PostId;
  const next = (user: number) => ({ postId: postOf(user + 1, 0), authorId: idOf(user + 1) });
  const eventsOf = (user: number): UserEvent[] => [
    { type: 'UserRegistered', handle: `u${user}` as AccountKey, name: 'Somebody', passwordHash: 'none' },
    ...[1, 2, 3, 5, 8].map((step) => ({ type: 'UserFollowed' as const, followeeId: idOf(user + step) })),
    { type: 'PostCreated', postId: postOf(user, 0), text: `the first post of number ${user}` },
    { type: 'PostCreated', postId: postOf(user, 1), text: 'an answer', inReplyTo: next(user) },
    { type: 'PostReposted', ...next(user) },
    user % 100 === 99 ? { type: 'AccountDeleted' } : { type: 'PostLiked', ...next(user) },
  ];
  const batch: RecordedCommit[] = [];
  await log.begin();
  for (let commit = 1; commit <= 10 * userCount; commit += 1) {
    const [user, firstVersion] = [(commit - 1) % userCount, Math.floor((commit - 1) / userCount)];
    batch.push({
      commit,
      stream: userStreamOf(idOf(user)),
      firstVersion,
      predecessor: firstVersion === 0 ? null : commit - userCount,
      time: 1_700_000_000_000 + commit,
      metadata: { commandId: `command number ${firstVersion}` as CommandId, fingerprint: 'print' },
      events: [eventsOf(user)[firstVersion]!],
    });
    if (batch.length === 10_000 || commit === 10 * userCount) await log.append(batch.splice(0));
  }
  await log.finish();
  await log.close();
}
