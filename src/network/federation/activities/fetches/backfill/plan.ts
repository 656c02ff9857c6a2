/** `account` refreshes a profile without its posts. */
export type BackfillKind = 'thread' | 'profile' | 'account';

/** What a backfill has left to do. It is stored as JSON between rounds. */
export interface Plan {
  readonly steps: Step[];
  /** Hashes of the posts that it has fetched or will fetch. */
  readonly seen: string[];
  /** The servers that did not respond, and are not asked again. */
  readonly failedHosts: string[];
  requests: number;
  /** The rounds in which a server responded with status 429. */
  throttles?: number;
  /** Where the outbox continues. */
  older?: OutboxStep | undefined;
}

export type Step =
  /** Stores a post of a thread, and adds steps for its replies. */
  | { readonly type: 'post'; readonly uri: string; readonly isFirst?: true }
  | RepliesStep
  /** Checks the thread's other posts for edits and deletions. */
  | { readonly type: 'recheck' }
  | { readonly type: 'account'; readonly withPosts: boolean }
  | { readonly type: 'pins' }
  | OutboxStep;

/** A position in a collection: the items that have been listed and not yet used, and the next page. */
export interface Listing {
  readonly uris: readonly string[];
  readonly next: string | undefined;
}

export interface RepliesStep extends Listing {
  readonly type: 'replies';
  /** The post whose reply count the collection states. */
  readonly parentUri?: string;
}

export interface OutboxStep extends Listing {
  readonly type: 'outbox';
  /** The posts that are still to be fetched. */
  readonly wanted: number;
  /** The posts that came before `uris`. */
  readonly depth: number;
  /** Posts that are here already do not count as fetched. */
  readonly skipsKnown: boolean;
}

export const createPlan = (...steps: Step[]): Plan => ({ steps, seen: [], failedHosts: [], requests: 0 });
