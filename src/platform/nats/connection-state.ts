import type { NatsConnection } from 'nats';
import type { Clock } from '../clock.ts';
import { watchConnection } from './watch-connection.ts';

export interface ConnectionState {
  readonly connected: boolean;
  /** The number of disconnects so far. In-flight messages from the server are lost in a disconnect. */
  readonly losses: number;
  /** Resolves once connected, after `ms`, or when the connection is permanently closed. */
  untilConnected(ms: number): Promise<void>;
}

export function trackConnection(connection: NatsConnection, clock: Clock): ConnectionState {
  const closed = new AbortController();
  let connected = true;
  /** Aborts on reconnect. */
  let reconnected = new AbortController();
  let losses = 0;

  watchConnection(connection, {
    lost() {
      connected = false;
      losses += 1;
      reconnected = new AbortController();
    },
    reconnected() {
      connected = true;
      reconnected.abort();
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
      if (!connected) await clock.sleep(ms, AbortSignal.any([reconnected.signal, closed.signal]));
    },
  };
}
