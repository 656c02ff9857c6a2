import type { User } from '../../bin/load.d.ts';

// A scenario of `starling load`, with the shares of `mix`. All follow people of the generated network, the famous one too. Every second one writes,
// and follows other writers. The others only read and like, so that their homes go on showing the generated network.

const people = Number(process.env['GENERATED_PEOPLE']);
const somebody = (user: User) => `p${Math.floor(people * user.random() ** 3)}`;
const writes = (user: User) => user.number % 2 === 0;

export async function begin(user: User): Promise<void> {
  await user.signUp();
  const followed = new Set(['p0', ...Array.from({ length: 15 }, () => somebody(user))]);
  if (writes(user))
    for (let count = 1; count <= 5; count++) followed.add(user.everybody[(user.number + 2 * count) % user.everybody.length]!);
  for (const handle of followed) await user.follow(handle);
  await user.subscribe();
}

export async function act(user: User): Promise<void> {
  const dice = user.random();
  if (dice < 0.1) return void (await user.profile(somebody(user)));
  if (dice > 0.8 && writes(user)) return void (await user.post(`${user.handle} has counted ${Math.floor(user.random() * 1_000)} birds`));
  const post = user.pick(await user.home());
  if (post === undefined) return;
  if (dice < 0.2) await user.thread(post);
  else if (dice < 0.24 && writes(user)) await user.repost(post);
  else if (dice < 0.3) await user.like(post);
}
