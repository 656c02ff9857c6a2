import type { NatsConnection } from 'nats';
import type { Clock } from '../clock.ts';
import { watchConnection } from './watch-connection.ts';

export interface ConnectionState {
  readonly connected: boolean;
  /** Connections lost so far. Messages of the server that were on their way are lost with them. */
  readonly losses: number;
  /** Resolves once connected, after `ms`, or when the connection is closed for good. */
  untilConnected(ms: number): Promise<void>;
}

export function followConnection(connection: NatsConnection, clock: Clock): ConnectionState {
  const closed = new AbortController();
  let connected = true;
  /** Aborts when the connection is back. */
  let back = new AbortController();
  let losses = 0;

  watchConnection(connection, {
    lost() {
      connected = false;
      losses += 1;
      back = new AbortController();
    },
    back() {
      connected = true;
      back.abort();
    },
    closed() {
      connected = false;
      closed.abort();
    },
  });

  return {
    get connected() {
      return connected;
    },
    get losses() {
      return losses;
    },
    async untilConnected(ms) {
      if (!connected) await clock.sleep(ms, AbortSignal.any([back.signal, closed.signal]));
    },
  };
}
