import type { Scenario } from '../../../../bin/load.d.ts';

const groupSize = 5;

/** Everybody signs up, posts, follows its group of five, and then reads its feed and posts now and then. */
export const signupFollowFeed: Scenario = {
  says: 'everybody signs up, posts, follows its group of five, and reads its feed',
  async begin(user) {
    await user.signUp();
    await user.post(`Hello from ${user.handle}`);
  },
  async act(user) {
    const first = user.number - (user.number % groupSize);
    const group = user.everybody.slice(first, first + groupSize).filter((handle) => handle !== user.handle);
    if (user.random() < 0.1) for (const handle of group) await user.follow(handle);
    else if (user.random() < 0.2) await user.post(`${user.handle} was here`);
    else await user.home();
  },
};
