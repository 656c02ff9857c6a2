import type { Scenario } from '../../../../bin/load.d.ts';

export const reconnect: Scenario = {
  says: 'subscribers repeatedly lose their connections and resume',
  async begin(user) {
    await user.signUp();
    const neighbour = user.everybody[(user.number + 1) % user.everybody.length]!;
    if (neighbour !== user.handle) await user.follow(neighbour);
    await user.subscribe();
  },
  async act(user) {
    if (user.random() < 0.3) (await user.subscribe()).cut();
    else await user.post(`Is ${user.handle} still there?`);
  },
};
