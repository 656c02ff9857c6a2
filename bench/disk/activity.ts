import type { RecordedCommit } from '../../src/events/event-log.ts';
import type { DomainEvent } from '../../src/events/event-types.ts';
import { userStreamOf, type CommandId, type UserId } from '../../src/events/ids.ts';
import { live } from '../../src/network/model/sql/live-schema.ts';
import { newPostId, type PostId } from '../../src/network/model/values/post-id.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { seededRandom } from '../../src/platform/random.ts';
import type { Queryable } from '../../src/projections/postgres/database.ts';
import { firstFreeCommit } from '../seeded-network.ts';

export interface Population {
  readonly users: readonly UserId[];
  /** Newest first. */
  readonly posts: readonly { readonly postId: PostId; readonly authorId: UserId }[];
}

export async function readPopulation(db: Queryable): Promise<Population> {
  const users = await db.query<{ id: UserId }>({ text: `select id from ${live}.users order by place` });
  return {
    users: users.map(({ id }) => id),
    posts: await db.query({ text: `select id as "postId", author_id as "authorId" from ${live}.posts order by place desc` }),
  };
}

/**
 * Returns a function that generates the next commits: 50% likes, 30% posts and 20% follows. Any user is equally likely to act. Likes favor
 * recent posts, and follows favor popular users. Every generator yields the same sequence.
 */
export function createActivity({ users, posts }: Population, texts: readonly string[]): (count: number) => RecordedCommit[] {
  const random = seededRandom(1);
  /** A higher power skews the result toward the first items. */
  const draw = <Item>(items: readonly Item[], power = 1) => items[Math.floor(items.length * random.float() ** power)]!;
  let commit = firstFreeCommit;

  function nextEvent(): DomainEvent {
    const roll = random.float();
    if (roll < 0.5) return { type: 'PostLiked', ...draw(posts, 4) };
    if (roll < 0.8) return { type: 'PostCreated', postId: newPostId(systemClock, random), text: draw(texts) };
    return { type: 'UserFollowed', followeeId: draw(users, 3) };
  }
  return (count) =>
    Array.from({ length: count }, () => ({
      commit: ++commit,
      stream: userStreamOf(draw(users)),
      firstVersion: 0,
      predecessor: null,
      time: systemClock.now(),
      metadata: { commandId: `generated-${commit}` as CommandId, fingerprint: 'generated00' },
      events: [nextEvent()],
    }));
}
