import pg from 'pg';
import type { Clock } from '../../platform/clock.ts';
import { DatabaseUnavailable, type Database } from './database.ts';
import { toDatabaseError, toConnectError } from './failures.ts';

/** The ping interval. A connection that only listens sends nothing, so it would not otherwise notice that the server has failed. */
const pingMs = 5_000;

interface Subscriber {
  readonly channel: string;
  readonly onMessage: (payload: string) => void;
  readonly onLost: (cause: unknown) => void;
  /** Until this is true, a lost connection makes `listen` reject instead of calling `onLost`. */
  isListening: boolean;
}

/** Shares one LISTEN connection among all subscribers. It stays open while there is at least one. */
export function createListener(options: {
  /** Returns the current connection settings. */
  readonly config: () => pg.ClientConfig;
  /** The connection counts as lost if it does not respond within this time. */
  readonly responseTimeoutMs: number;
  readonly clock: Clock;
}): {
  readonly listen: Database['listen'];
  /** Drops the connection after a failover, and notifies the subscribers. */
  disconnect(): void;
} {
  let current: Promise<ListenConnection> | undefined;

  return {
    async listen(channel, onMessage, onLost) {
      const subscriber = { channel, onMessage, onLost, isListening: false };
      current ??= ListenConnection.open(options, () => (current = undefined));
      const connection = await current;
      await connection.add(subscriber);
      return async () => {
        if (!connection.remove(subscriber)) return;
        current = undefined;
        await connection.end();
      };
    },
    disconnect() {
      current?.then(
        (connection) => connection.fail(new DatabaseUnavailable('the database failed over to another server')),
        () => undefined,
      );
    },
  };
}

type Options = Parameters<typeof createListener>[0];

class ListenConnection {
  readonly #client: pg.Client;
  readonly #options: Options;
  readonly #onClosed: () => void;
  readonly #subscribers = new Set<Subscriber>();
  /** Serializes queries, because the driver supports only one at a time. */
  #lastQuery: Promise<unknown> = Promise.resolve();
  #isClosed = false;
  #cancelPing = () => {};

  private constructor(options: Options, onClosed: () => void) {
    this.#options = options;
    this.#onClosed = onClosed;
    const config = options.config();
    this.#client = new pg.Client({ ...config, application_name: `${config.application_name} listener` });
    this.#client.on('notification', ({ channel, payload = '' }) => {
      for (const subscriber of this.#subscribers) if (subscriber.channel === channel) subscriber.onMessage(payload);
    });
    this.#client.on('error', (cause) => this.fail(toDatabaseError(cause)));
    this.#client.on('end', () => this.fail(new DatabaseUnavailable('the LISTEN connection was closed')));
  }

  static async open(options: Options, onClosed: () => void): Promise<ListenConnection> {
    const connection = new ListenConnection(options, onClosed);
    try {
      await connection.#client.connect();
    } catch (cause) {
      connection.fail(cause);
      throw toConnectError(cause);
    }
    connection.#schedulePing();
    return connection;
  }

  async add(subscriber: Subscriber): Promise<void> {
    this.#subscribers.add(subscriber);
    try {
      await this.#query(`listen ${pg.escapeIdentifier(subscriber.channel)}`);
      if (this.#isClosed) throw new DatabaseUnavailable('the LISTEN connection was closed');
      subscriber.isListening = true;
    } catch (cause) {
      this.#subscribers.delete(subscriber);
      throw toDatabaseError(cause);
    }
  }

  /** Returns true if this was the last subscriber and the connection is still open. */
  remove(subscriber: Subscriber): boolean {
    return this.#subscribers.delete(subscriber) && this.#subscribers.size === 0 && !this.#isClosed;
  }

  async end(): Promise<void> {
    this.#isClosed = true;
    this.#cancelPing();
    await this.#client.end();
  }

  #query(text: string): Promise<unknown> {
    const result = this.#lastQuery.then(() =>
      this.#client.query({ text, query_timeout: this.#options.responseTimeoutMs } as pg.QueryConfig),
    );
    this.#lastQuery = result.catch(() => undefined);
    return result;
  }

  #schedulePing(): void {
    this.#cancelPing = this.#options.clock.after(pingMs, () => {
      this.#query('select').then(
        () => this.#isClosed || this.#schedulePing(),
        (cause: unknown) => this.fail(toDatabaseError(cause)),
      );
    });
  }

  fail(cause: unknown): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#cancelPing();
    this.#onClosed();
    this.#client.end().catch(() => undefined);
    for (const { isListening, onLost } of this.#subscribers) if (isListening) onLost(cause);
  }
}
