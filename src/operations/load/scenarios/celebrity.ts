import type { Scenario } from '../../../../bin/load.d.ts';

/** The first user posts, and all others follow that user and subscribe. */
export const celebrity: Scenario = {
  says: 'all users follow one user and receive new posts by subscription',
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
