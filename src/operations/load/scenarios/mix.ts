import type { Scenario } from '../../../../bin/load.d.ts';

/** A typical read-heavy workload, with live home timelines. */
export const mix: Scenario = {
  says: '60% home timelines, 20% profiles and threads, 10% likes and reposts, 10% posts; all users subscribe',
  async begin(user) {
    await user.signUp();
    for (let count = 0; count < 5; count++) {
      const other = user.pick(user.everybody)!;
      if (other !== user.handle) await user.follow(other);
    }
    await user.post(`${user.handle} moves in`);
    await user.subscribe();
  },
  async act(user) {
    const roll = user.random();
    if (roll < 0.6) return void (await user.home());
    if (roll < 0.7) return void (await user.profile(user.pick(user.everybody)!));
    if (roll < 0.8) {
      const post = user.pick(await user.home());
      if (post) await user.thread(post);
      return;
    }
    if (roll < 0.9) {
      const post = user.pick(await user.home());
      if (post) await (user.random() < 0.8 ? user.like(post) : user.repost(post));
      return;
    }
    await user.post(`${user.handle} thinks of the number ${Math.floor(user.random() * 1_000)}`);
  },
};
