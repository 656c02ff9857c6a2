import type { Scenario } from '../../../../bin/load.d.ts';

/** The first user posts, all others follow it and are subscribed. */
export const celebrity: Scenario = {
  says: 'one is followed by all, and all are subscribed',
  async begin(user) {
    await user.signUp();
    if (user.number > 0) await user.follow(user.everybody[0]!);
    await user.subscribe();
  },
  async act(user) {
    if (user.number === 0) await user.post('The crowd goes wild');
    else if (user.random() < 0.1) await user.home();
  },
};
