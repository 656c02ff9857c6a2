import type { User } from '../../bin/load.d.ts';

// A `starling load` scenario with the proportions of `mix`. All users follow accounts in the generated network, including the most popular
// one. Half of them post and follow each other. The rest only read and like, so that their home timelines keep showing generated posts.

const generatedUsers = Number(process.env['GENERATED_PEOPLE']);
const randomHandle = (user: User) => `p${Math.floor(generatedUsers * user.random() ** 3)}`;
const isWriter = (user: User) => user.number % 2 === 0;

export async function begin(user: User): Promise<void> {
  await user.signUp();
  const followed = new Set(['p0', ...Array.from({ length: 15 }, () => randomHandle(user))]);
  if (isWriter(user))
    for (let count = 1; count <= 5; count++) followed.add(user.everybody[(user.number + 2 * count) % user.everybody.length]!);
  for (const handle of followed) await user.follow(handle);
  await user.subscribe();
}

export async function act(user: User): Promise<void> {
  const roll = user.random();
  if (roll < 0.1) return void (await user.profile(randomHandle(user)));
  if (roll > 0.8 && isWriter(user)) return void (await user.post(`${user.handle} has counted ${Math.floor(user.random() * 1_000)} birds`));
  const post = user.pick(await user.home());
  if (post === undefined) return;
  if (roll < 0.2) await user.thread(post);
  else if (roll < 0.24 && isWriter(user)) await user.repost(post);
  else if (roll < 0.3) await user.like(post);
}
