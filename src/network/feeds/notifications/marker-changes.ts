import type { UserId } from '../../../events/ids.ts';
import { noSiblings, type Siblings } from '../../../gateway/siblings.ts';
import type { Database } from '../../../projections/postgres/database.ts';

export interface MarkerChangePorts {
  readonly database: Pick<Database, 'query' | 'listen'>;
  readonly siblings?: Siblings | undefined;
}

/** Without a user, anyone's markers may have changed. */
export type OnMarkerChange = (user?: UserId) => void;

const channel = 'starling_read_markers';

/**
 * Tells every gateway that a user's read markers have changed, because those have no events. It uses PostgreSQL's NOTIFY, which, unlike the
 * transport, loses no message without breaking the connection.
 */
export class MarkerChanges {
  readonly #database: MarkerChangePorts['database'];
  readonly #onChange: OnMarkerChange;
  readonly #tellSiblings: (user: UserId) => Promise<void>;
  /** Resolves to the function that stops listening. Undefined while there is no connection and no attempt. */
  #connection: Promise<(() => Promise<void>) | void> | undefined;
  #state: 'idle' | 'listening' | 'closed' = 'idle';

  constructor({ database, siblings = noSiblings }: MarkerChangePorts, onChange: OnMarkerChange) {
    this.#database = database;
    this.#onChange = onChange;
    this.#tellSiblings = siblings.inEach('read markers changed', onChange);
  }

  /** Call it after the change has been committed. This node's gateways know of it when the promise resolves. */
  async announce(user: UserId): Promise<void> {
    const statement = { name: 'announce-read-markers', text: 'select pg_notify($1, $2)', values: [channel, user] };
    await Promise.all([this.#tellSiblings(user), this.#database.query(statement)]);
  }

  /** Whether this gateway hears of all changes. If not, it starts to listen. */
  isListening(): boolean {
    if (this.#state === 'idle') this.#connection ??= this.#listen();
    return this.#state === 'listening';
  }

  async close(): Promise<void> {
    this.#state = 'closed';
    const stop = await this.#connection;
    await stop?.();
  }

  async #listen(): Promise<(() => Promise<void>) | void> {
    let isLost = false;
    const onLost = () => {
      if (isLost || this.#state === 'closed') return;
      [isLost, this.#state, this.#connection] = [true, 'idle', undefined];
    };
    const stop = await this.#database.listen(channel, (user) => this.#onChange(user as UserId), onLost).catch(onLost);
    if (!isLost && this.#state === 'idle') {
      // Markers may have changed while nothing was listening.
      this.#onChange();
      this.#state = 'listening';
    }
    return stop;
  }
}
