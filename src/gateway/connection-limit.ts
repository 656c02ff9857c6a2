import type { Duplex } from 'node:stream';
import type { UserId } from '../events/ids.ts';
import { createSlots, type Siblings } from './siblings.ts';

/** Counts a connection until `closed` resolves. Returns false, without counting it, if the user already has too many. */
export type ConnectionLimit = (user: UserId, closed: Promise<unknown>) => Promise<boolean>;

/** Limits the long-lived connections of each user across all gateway processes of a node. */
export function createConnectionLimit(name: string, perUserMax: number, siblings?: Siblings): ConnectionLimit {
  const slots = createSlots(name, { all: Infinity, each: perUserMax }, siblings);
  return async (user, closed) => {
    if ((await slots.take(user)) !== 'taken') return false;
    void closed.then(() => slots.free(user));
    return true;
  };
}

/** Unlike `events.once`, this does not reject when the connection fails. */
export function whenClosed(connection: Duplex): Promise<unknown> {
  return connection.destroyed ? Promise.resolve() : new Promise((resolve) => connection.once('close', resolve));
}
