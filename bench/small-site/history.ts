import type { UserId } from '../../src/events/ids.ts';
import type { PostId } from '../../src/network/model/values/post-id.ts';
import { generatedHandle, textOf, writeHistory, type History } from '../generated-network.ts';

export const members = 50;
const perYear = { posts: 61_000, reactions: 195_000 };
const yearMs = 365 * 24 * 3_600_000;

/** Creates a data directory with the log of a lively community, from some years ago until today. */
export function generateSmallSite(directory: string, years: number): Promise<{ readonly commits: number }> {
  const commits = Math.round(years * (perYear.posts + perYear.reactions));
  const timing = { begin: Date.now() - years * yearMs, msBetweenCommits: Math.floor((years * yearMs) / (commits + members ** 2)) };
  return writeHistory(directory, members, 1, historyOf(commits), timing);
}

const historyOf = (commits: number): History =>
  function* (ids, passwordHash, random, newId) {
    /** A higher power skews the result toward low indexes. */
    const draw = (count: number, power: number) => Math.floor(count * random.float() ** power);
    const posts: { readonly postId: PostId; readonly authorId: UserId }[] = [];
    const recentIndex = () => posts.length - 1 - draw(Math.min(posts.length, 300), 2);
    const reactions = new Set<string>();

    for (let rank = 0; rank < members; rank++)
      yield [rank, { type: 'UserRegistered', handle: generatedHandle(rank), name: `Member ${rank}`, passwordHash }];
    for (let rank = 0; rank < members; rank++)
      for (const followeeId of ids)
        if (followeeId !== ids[rank] && random.float() < 0.6) yield [rank, { type: 'UserFollowed', followeeId }];

    for (let left = commits; left > 0; left--) {
      const [user, index, type] = [draw(members, 1.5), recentIndex(), random.float() < 0.9 ? 'PostLiked' : 'PostReposted'] as const;
      const reaction = `${user} ${index} ${type}`;
      if (posts.length === 0 || random.float() * (perYear.posts + perYear.reactions) < perYear.posts) {
        const postId = newId();
        const isReply = posts.length > 0 && random.float() < 0.3;
        yield [user, { type: 'PostCreated', postId, text: textOf(random), ...(isReply && { inReplyTo: posts[index]! }) }];
        posts.push({ postId, authorId: ids[user]! });
      } else if (reactions.has(reaction)) left++;
      else {
        reactions.add(reaction);
        yield [user, { type, ...posts[index]! }];
      }
    }
  };
