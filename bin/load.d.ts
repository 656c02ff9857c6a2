// The API for custom `starling load` scenarios: import type { User } from 'starling/load'.

/** Defines the behavior of the simulated users. It needs at least one of `begin` and `act`. */
export interface Scenario {
  /** A one-line description. */
  readonly says?: string;
  /** Setup. Runs once for each user, before the measured phase starts. */
  begin?(user: User): Promise<unknown>;
  /** One action. Called for a random user, `--rate` times per second on average. */
  act?(user: User): Promise<unknown>;
}

export interface Post {
  readonly id: string;
  readonly text: string;
  readonly author: string;
}

export interface Subscription {
  /** Drops the connection without a close handshake. The subscription then reconnects and resumes. */
  cut(): void;
}

/** A simulated user. Each request method waits for the response, and its latency is reported under the method's name. */
export interface User {
  readonly handle: string;
  /** The user's zero-based index. */
  readonly number: number;
  /** The handles of all users in the run, including this one. */
  readonly everybody: readonly string[];
  /** Returns a number from 0 (inclusive) to 1 (exclusive). The sequence is determined by `--seed`. */
  random(): number;
  /** Returns a random element, or undefined if the array is empty. */
  pick<T>(from: readonly T[]): T | undefined;

  /** Creates the account, or logs in if an earlier run created it. */
  signUp(): Promise<void>;
  post(text: string, inReplyTo?: Post): Promise<Post | undefined>;
  like(post: Post): Promise<void>;
  repost(post: Post): Promise<void>;
  follow(handle: string): Promise<void>;
  /** Returns the newest posts in the home timeline, 20 by default. */
  home(count?: number): Promise<Post[]>;
  /** Returns a user's newest posts. */
  profile(handle: string): Promise<Post[]>;
  /** Returns the replies to a post. */
  thread(post: Post): Promise<Post[]>;
  /** Subscribes to the home timeline until the run ends, resuming after disconnects. Further calls return the same subscription. */
  subscribe(): Promise<Subscription>;
  /** Runs any GraphQL query or mutation, and reports its latency under `name`. */
  ask(name: string, document: string, variables?: object): Promise<Record<string, unknown>>;
}
