import { generatedHandle, textOf, type History } from '../generated-network.ts';

/** Each user registers and then posts, until their stream has the given number of events. The streams are interleaved over the whole log. */
export const historyOf = (eventsByUser: readonly number[]): History =>
  function* (_ids, passwordHash, random, newId) {
    for (const user of eventsByUser.keys()) {
      const handle = generatedHandle(user);
      yield [user, { type: 'UserRegistered', handle, name: handle, passwordHash }];
    }
    const steps = Math.max(...eventsByUser);
    for (let step = 0; step < steps; step++)
      for (const [user, events] of eventsByUser.entries()) {
        const postsBefore = (at: number) => Math.floor(((events - 1) * at) / steps);
        if (postsBefore(step + 1) > postsBefore(step)) yield [user, { type: 'PostCreated', postId: newId(), text: textOf(random) }];
      }
  };
