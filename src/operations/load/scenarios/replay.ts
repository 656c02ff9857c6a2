import type { Scenario } from '../../../../bin/load.d.ts';
import { readFollows } from '../../import/follows-file.ts';
import type { FollowsFile } from '../../import/follows-file.ts';
import { openFollows } from '../../import/follows-format.ts';
import { readPosts } from '../../import/posts-file.ts';
import { openPosts } from '../../import/posts-format.ts';

/** A network and posts out of files, as `starling import` takes them: those who have most to do with others, and what people wrote. */
export async function createReplay(files: { readonly follows: string; readonly posts: string }, users: number): Promise<Scenario> {
  const network = await openFollows(files.follows);
  const followed = await readNetwork(network, users);
  const texts: string[] = [];
  const posts = await openPosts(files.posts, {}, { naming: network.naming, users: [] });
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

/** Whom each of the best connected follows, by their numbers. */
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
