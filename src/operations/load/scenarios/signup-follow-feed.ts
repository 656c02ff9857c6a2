import type { Scenario } from '../../../../bin/load.d.ts';

const groupSize = 5;

export const signupFollowFeed: Scenario = {
  says: 'users sign up, post, follow each other in groups of five, and read their timelines',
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
