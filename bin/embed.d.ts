import type { StarlingSettings } from './settings.generated.js';

export type { StarlingSettings };

export interface Starling {
  /** `http://HOST:PORT`. GraphQL is at `/graphql`. Empty if `roles` does not include `gateway`. */
  readonly url: string;
  /**
   * Resolves if the event log fails or a worker process exits. Acknowledged writes are safe, but the instance cannot recover: call `stop`
   * and start a new one, or exit. Never rejects.
   */
  readonly failed: Promise<Error>;
  /** Waits for work in flight, shuts down, and releases the data directory. */
  stop(): Promise<void>;
}

/**
 * Starts the event log, actors, read models and gateway in this process, and resolves when they are ready. Settings come only from the
 * argument, not from environment variables. An invalid one rejects with an error whose `code` is `CONFIG_INVALID`.
 */
export function startStarling(settings?: StarlingSettings): Promise<Starling>;
