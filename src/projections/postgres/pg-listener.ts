import pg from 'pg';
import type { Clock } from '../../platform/clock.ts';
import { DatabaseUnavailable } from './database.ts';
import type { Database } from './database.ts';
import { translate, translateRefusal } from './failures.ts';

/** How often the connection is asked for a sign of life. Nothing else tells that its machine has gone: who only listens sends nothing. */
const beatMs = 5_000;

interface Subscriber {
  readonly channel: string;
  readonly onMessage: (payload: string) => void;
  readonly onLost: (cause: unknown) => void;
  /** Before, its `listen` tells of a loss. */
  isListening: boolean;
}

/** One connection that listens for everybody. It is there while somebody listens. */
export function createListener(options: {
  /** How to connect, at this moment. */
  readonly config: () => pg.ClientConfig;
  /** The connection is lost when it does not answer for this long. */
  readonly answerMs: number;
  readonly clock: Clock;
}): {
  readonly listen: Database['listen'];
  /** The server is no longer the right one: the connection counts as lost. */
  leave(): void;
} {
  let current: Promise<Listening> | undefined;

  return {
    async listen(channel, onMessage, onLost) {
      const subscriber = { channel, onMessage, onLost, isListening: false };
      current ??= Listening.open(options, () => (current = undefined));
      const listening = await current;
      await listening.add(subscriber);
      return async () => {
        if (!listening.remove(subscriber)) return;
        current = undefined;
        await listening.end();
      };
    },
    leave() {
      current?.then(
        (listening) => listening.lose(new DatabaseUnavailable('another server has taken over')),
        () => undefined,
      );
    },
  };
}

type Options = Parameters<typeof createListener>[0];

class Listening {
  readonly #client: pg.Client;
  readonly #options: Options;
  readonly #onOver: () => void;
  readonly #subscribers = new Set<Subscriber>();
  /** The driver wants one query at a time. */
  #last: Promise<unknown> = Promise.resolve();
  #over = false;
  #stopBeating = () => {};

  private constructor(options: Options, onOver: () => void) {
    this.#options = options;
    this.#onOver = onOver;
    const config = options.config();
    this.#client = new pg.Client({ ...config, application_name: `${config.application_name} listener` });
    this.#client.on('notification', ({ channel, payload = '' }) => {
      for (const subscriber of this.#subscribers) if (subscriber.channel === channel) subscriber.onMessage(payload);
    });
    this.#client.on('error', (cause) => this.lose(translate(cause)));
    this.#client.on('end', () => this.lose(new DatabaseUnavailable('the connection that listened has ended')));
  }

  static async open(options: Options, onOver: () => void): Promise<Listening> {
    const listening = new Listening(options, onOver);
    try {
      await listening.#client.connect();
    } catch (cause) {
      listening.lose(cause);
      throw translateRefusal(cause);
    }
    listening.#beat();
    return listening;
  }

  async add(subscriber: Subscriber): Promise<void> {
    this.#subscribers.add(subscriber);
    try {
      await this.#ask(`listen ${pg.escapeIdentifier(subscriber.channel)}`);
      if (this.#over) throw new DatabaseUnavailable('the connection that listened has ended');
      subscriber.isListening = true;
    } catch (cause) {
      this.#subscribers.delete(subscriber);
      throw translate(cause);
    }
  }

  /** Returns whether it was the last one of a connection that still works. */
  remove(subscriber: Subscriber): boolean {
    return this.#subscribers.delete(subscriber) && this.#subscribers.size === 0 && !this.#over;
  }

  async end(): Promise<void> {
    this.#over = true;
    this.#stopBeating();
    await this.#client.end();
  }

  #ask(text: string): Promise<unknown> {
    const asked = this.#last.then(() => this.#client.query({ text, query_timeout: this.#options.answerMs } as pg.QueryConfig));
    this.#last = asked.catch(() => undefined);
    return asked;
  }

  #beat(): void {
    this.#stopBeating = this.#options.clock.after(beatMs, () => {
      this.#ask('select').then(
        () => this.#over || this.#beat(),
        (cause: unknown) => this.lose(translate(cause)),
      );
    });
  }

  lose(cause: unknown): void {
    if (this.#over) return;
    this.#over = true;
    this.#stopBeating();
    this.#onOver();
    this.#client.end().catch(() => undefined);
    for (const { isListening, onLost } of this.#subscribers) if (isListening) onLost(cause);
  }
}
