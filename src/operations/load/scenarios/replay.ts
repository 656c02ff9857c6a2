import type { Scenario } from '../../../../bin/load.d.ts';
import { readFollows, type FollowsFile } from '../../../import/follows-file.ts';
import { openFollows } from '../../../import/follows-format.ts';
import { readPosts } from '../../../import/posts-file.ts';
import { openPosts } from '../../../import/posts-format.ts';

/** Builds a scenario from files in the formats of `starling import`. It uses the most connected users and the texts of the posts. */
export async function createReplay(files: { readonly follows: string; readonly posts: string }, users: number): Promise<Scenario> {
  const network = await openFollows(files.follows);
  const followed = await readNetwork(network, users);
  const texts: string[] = [];
  const posts = await openPosts(files.posts, { dateColumn: 'none' }, { naming: network.naming, users: [] });
  for await (const batch of readPosts(posts)) for (const { text } of batch) texts.push(text);
  return {
    async begin(user) {
      await user.signUp();
      for (const number of followed[user.number] ?? []) await user.follow(user.everybody[number]!);
    },
    async act(user) {
      if (user.random() < 0.5) await user.post(user.pick(texts)!);
      else await user.home();
    },
  };
}

/** Returns the followees of each of the most connected users, by user index. */
async function readNetwork(file: FollowsFile, users: number): Promise<readonly (readonly number[])[]> {
  const pairs: (readonly [string, string])[] = [];
  const connections = new Map<string, number>();
  for await (const batch of readFollows(file)) {
    for (const { follower, followee } of batch) {
      const pair = [String(follower), String(followee)] as const;
      pairs.push(pair);
      for (const name of pair) connections.set(name, (connections.get(name) ?? 0) + 1);
    }
  }
  const best = [...connections].toSorted(([, one], [, other]) => other - one).slice(0, users);
  const numbers = new Map(best.map(([name], number) => [name, number]));
  const followed: number[][] = best.map(() => []);
  for (const [follower, followee] of pairs) {
    const [from, to] = [numbers.get(follower), numbers.get(followee)];
    if (from !== undefined && to !== undefined) followed[from]!.push(to);
  }
  return followed;
}
