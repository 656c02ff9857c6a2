import type { FeedEvent } from '../../../../client/src/events.ts';
import type { ChannelEvent } from './channel-copy.ts';

type DataOf<Type extends FeedEvent['type']> = FeedEvent<Type>['data'];
type User = DataOf<'user.created'> &
  DataOf<'user.updated'> & { externalId: string | null; locked: boolean; suspended: boolean; limited: boolean };

/** Directed pairs of ids, such as a follower and a followee. */
class Pairs extends Set<`${string} ${string}`> {
  sourcesOf(target: string): string[] {
    return [...this].filter((pair) => pair.endsWith(target)).map((pair) => pair.split(' ')[0]!);
  }

  deleteWith(...ids: string[]): void {
    for (const pair of this) if (ids.every((id) => pair.includes(id))) this.delete(pair);
  }
}

/** A consumer's copy of the network. It uses only the rules in docs/reference/events.md. */
export class Copy {
  readonly users = new Map<string, User>();
  readonly posts = new Map<string, DataOf<'post.created'> & { userId: string }>();
  readonly records = new Map<string, DataOf<'record.created'> & { userId: string }>();
  readonly reports = new Map<string, DataOf<'report.created'> & { userId: string; outcome: string }>();
  readonly follows = new Pairs();
  readonly requests = new Pairs();
  readonly blocks = new Pairs();
  readonly likes = new Pairs();
  readonly reposts = new Pairs();

  apply({ type, data, userId, externalId }: Exclude<FeedEvent, ChannelEvent>): unknown {
    const { users, posts, records, reports, blocks, likes, reposts } = this;
    const user = users.get(userId)!;
    switch (type) {
      case 'user.created':
      case 'user.discovered':
        return users.set(userId, { ...data, externalId, bio: '', avatarId: null, locked: false, suspended: false, limited: false });
      case 'user.linked':
        return Object.assign(user, { externalId });
      case 'user.renamed':
        return Object.assign(user, { handle: data.handle });
      case 'user.handle_forgotten':
        return undefined;
      case 'user.updated':
        return Object.assign(user, data);
      case 'user.privacy_changed':
        if (!data.locked) for (const follower of this.requests.sourcesOf(userId)) this.#accept(follower, userId);
        return Object.assign(user, data);
      case 'user.suspended':
      case 'user.restored':
        return (user.suspended = type === 'user.suspended');
      case 'user.limited':
      case 'user.limit_removed':
        return (user.limited = type === 'user.limited');
      case 'user.deleted':
        return this.#deleteUser(userId);
      case 'post.created':
        return posts.set(data.postId, { ...data, userId });
      case 'post.edited':
        return Object.assign(posts.get(data.postId)!, data);
      case 'post.deleted':
        return this.#deletePost(data.postId);
      case 'quote.revoked':
        return Object.assign(posts.get(data.postId) ?? {}, { quotedPostId: null });
      case 'follow.created':
        return this.#follow(userId, data.followeeId);
      case 'follow.deleted':
        return this.#unfollow(userId, data.followeeId);
      case 'follower.accepted':
        return this.#accept(data.followerId, userId);
      case 'follower.removed':
        return this.#unfollow(data.followerId, userId);
      case 'block.created':
        for (const pairs of [this.follows, this.requests]) pairs.deleteWith(userId, data.blockedId);
        return users.has(data.blockedId) && blocks.add(`${userId} ${data.blockedId}`);
      case 'block.deleted':
        return blocks.delete(`${userId} ${data.blockedId}`);
      case 'like.created':
        return posts.has(data.postId) && likes.add(`${userId} ${data.postId}`);
      case 'like.deleted':
        return likes.delete(`${userId} ${data.postId}`);
      case 'repost.created':
        return (posts.get(data.postId)?.visibility ?? 'FOLLOWERS') !== 'FOLLOWERS' && reposts.add(`${userId} ${data.postId}`);
      case 'repost.deleted':
        return reposts.delete(`${userId} ${data.postId}`);
      case 'record.created':
        return records.set(data.recordId, { ...data, userId });
      case 'record.deleted':
        return records.delete(data.recordId);
      case 'report.created':
        return reports.set(data.reportId, { ...data, userId, outcome: 'OPEN' });
      case 'report.closed':
        return (reports.get(data.reportId)!.outcome = 'CLOSED');
      case 'report.resolved':
        return data.reportIds.map((id) => (reports.get(id)!.outcome = data.outcome));
      default:
        return undefined;
    }
  }

  isBlocked(one: string, other: string): boolean {
    return this.blocks.has(`${one} ${other}`) || this.blocks.has(`${other} ${one}`);
  }

  #follow(follower: string, followee: string): void {
    const target = this.users.get(followee);
    if (target && !this.isBlocked(follower, followee)) (target.locked ? this.requests : this.follows).add(`${follower} ${followee}`);
  }

  #unfollow(follower: string, followee: string): void {
    for (const pairs of [this.follows, this.requests]) pairs.delete(`${follower} ${followee}`);
  }

  #accept(follower: string, followee: string): void {
    if (this.requests.delete(`${follower} ${followee}`)) this.follows.add(`${follower} ${followee}`);
  }

  #deletePost(id: string): void {
    this.posts.delete(id);
    for (const pairs of [this.likes, this.reposts]) pairs.deleteWith(id);
  }

  #deleteUser(id: string): void {
    this.users.delete(id);
    for (const { postId, userId } of this.posts.values()) if (userId === id) this.#deletePost(postId);
    for (const { recordId, userId } of this.records.values()) if (userId === id) this.records.delete(recordId);
    for (const pairs of [this.follows, this.requests, this.blocks, this.likes, this.reposts]) pairs.deleteWith(id);
  }
}
