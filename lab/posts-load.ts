import type { User } from '../bin/load.d.ts';

// The load of the `posts` scenario. Every request reaches an actor node, and without followers it costs the other servers little.

export const begin = (user: User): Promise<void> => user.signUp();

export async function act(user: User): Promise<void> {
  await user.post(`${user.handle} thinks of the number ${Math.floor(user.random() * 1_000)}`);
}
