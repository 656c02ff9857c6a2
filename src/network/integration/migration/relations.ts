import { waitForLogTail } from '../../model/read-your-writes.ts';
import { findEndedFollows } from './ended-follows.ts';
import { notFound, type Outcome, type Rejected } from './outcome.ts';
import { findMigratedPosts, findMigratedRequests, type KnownUser } from './queries.ts';
import type { MigratedFollow, MigratedLike } from './rows.ts';
import { sendWrites, toOutcome, type LegacyRowServices, type Write } from './send.ts';

type Users = ReadonlyMap<string, KnownUser>;

/** `user` is the external id of the user who acts. */
type Planned = Rejected | (Write & { readonly line: number; readonly user: string });

/** The follows of a private account are accepted in a second step. If that is interrupted, repeating the rows completes it. */
export async function migrateFollows(services: LegacyRowServices, all: readonly MigratedFollow[], users: Users): Promise<Outcome[]> {
  const followOf = ({ follower, followee }: MigratedFollow) => {
    const [followerId, followeeId] = [users.get(follower)?.userId, users.get(followee)?.userId];
    return followerId && followeeId ? [{ followerId, followeeId }] : [];
  };
  const isEnded = await findEndedFollows(services, all.flatMap(followOf));
  const rows = all.filter((row) => !followOf(row).some(isEnded));
  const outcomes = await send(
    services,
    rows.map(({ line, follower, followee, createdAt }): Planned => {
      const [userId, followeeId] = [users.get(follower)?.userId, users.get(followee)?.userId];
      if (!userId || !followeeId) return notFound(line, 'user', userId ? followee : follower);
      return { line, user: follower, userId, command: { type: 'MigrateFollow', followeeId, originalTime: timeOf(services, createdAt) } };
    }),
  );
  outcomes.push(...Array.from({ length: all.length - rows.length }, () => 'unchanged' as const));
  const ofPrivate = rows.flatMap((row) => {
    const [follower, followee] = [users.get(row.follower), users.get(row.followee)];
    return follower && followee?.locked ? { followerId: follower.userId, followeeId: followee.userId } : [];
  });
  if (ofPrivate.length === 0) return outcomes;
  await waitForLogTail(services);
  const requests = await findMigratedRequests(services.database, ofPrivate);
  await sendWrites(
    services,
    requests.map(({ followerId, followeeId }) => ({ userId: followeeId, command: { type: 'AcceptFollower', followerId } })),
  );
  return outcomes;
}

/** The read model must show the posts. */
export async function migrateLikes(services: LegacyRowServices, rows: readonly MigratedLike[], users: Users): Promise<Outcome[]> {
  const posts = await findMigratedPosts(
    services.database,
    rows.map(({ post }) => post),
  );
  return send(
    services,
    rows.map(({ line, user, post, createdAt }): Planned => {
      const [userId, liked] = [users.get(user)?.userId, posts.get(post)];
      if (!userId || !liked) return userId ? notFound(line, 'post', post) : notFound(line, 'user', user);
      const { postId, authorId } = liked;
      return { line, user, userId, command: { type: 'MigrateLike', postId, authorId, originalTime: timeOf(services, createdAt) } };
    }),
  );
}

const timeOf = ({ clock }: LegacyRowServices, createdAt = Infinity): number => Math.min(createdAt, Math.floor(clock.now()));

async function send(services: LegacyRowServices, planned: readonly Planned[]): Promise<Outcome[]> {
  const writes = planned.filter((each) => 'command' in each);
  const results = await sendWrites(services, writes);
  return [...planned.filter((each) => 'code' in each), ...writes.map(({ line, user }, index) => toOutcome(results[index]!, line, user))];
}
