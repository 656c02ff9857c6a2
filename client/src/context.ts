import type { Credentials } from './credentials.ts';
import type { PositionTracker } from './position.ts';
import type { PartialDataOptions, RetryOptions } from './types.ts';

/** The state that the requests and subscriptions of one client share. */
export interface ClientContext extends RetryOptions, PartialDataOptions {
  /** The URL of the GraphQL endpoint. Other endpoints are relative to it. */
  readonly url: string;
  readonly credentials: Credentials;
  readonly position: PositionTracker;
  /** The client is closed once any of these is aborted. */
  readonly closed: readonly AbortSignal[];
}
