import type { NetworkServices } from '../../model/context.ts';
import type { KnownChannel, KnownUser } from './queries.ts';

/** What a migration needs, which both a gateway and `starling import` have. */
export type MigrationServices = Pick<
  NetworkServices,
  | 'database'
  | 'namespace'
  | 'logId'
  | 'logTail'
  | 'evidenceLog'
  | 'caughtUp'
  | 'commands'
  | 'clock'
  | 'random'
  | 'siteKey'
  | 'systemStreams'
  | 'hasEmbeddedLog'
> &
  Partial<Pick<NetworkServices, 'operators'>> & { readonly cluster: Pick<NetworkServices['cluster'], 'understands'> };

export interface MigrationOptions {
  /** `create` only adds what is missing, `update` also changes and deletes, and `compare` writes nothing. */
  readonly mode: 'create' | 'update' | 'compare';
  /** New posts and reposts enter no timeline from the top: see `PostHistory`. */
  readonly asHistory: boolean;
}

export interface Pass extends MigrationOptions {
  readonly services: MigrationServices;
}

/** The context of the rows that come after a batch's users and channels. */
export interface Batch extends Pass, Authors, Channels {}

/** The users whom the rows of a batch refer to, by external id. */
export interface Authors {
  readonly users: ReadonlyMap<string, Author>;
  /** Those whose row says that they are deleted. While a row can still restore such an account, it is in `users` too. */
  readonly deletedUsers: ReadonlyMap<string, Pick<Author, 'isPrivate'>>;
}

export interface Author extends KnownUser {
  /** The account is private here or in the product. A user who has made it public here has not published their earlier posts by that. */
  readonly isPrivate: boolean;
  readonly isPrivateInProduct: boolean;
  /** `unknown` if the user has no row, and this batch has an invalid line that may be theirs. */
  readonly row: 'rejected' | 'unknown' | undefined;
  /** The user has deleted an account, and then got this one. */
  readonly hasReturned: boolean;
}

/** The channels that the rows of a batch name, by external id. */
export interface Channels {
  readonly channels: ReadonlyMap<string, KnownChannel>;
  /** Like `deletedUsers`. */
  readonly deletedChannels: ReadonlySet<string>;
}

export const migrationSwitches = ['update', 'history', 'compare'] as const;

/** Returns undefined if `compare` is combined with another switch. */
export function toOptions({
  update,
  history,
  compare,
}: Readonly<Record<(typeof migrationSwitches)[number], boolean>>): MigrationOptions | undefined {
  if (compare) return update || history ? undefined : { mode: 'compare', asHistory: false };
  return { mode: update ? 'update' : 'create', asHistory: history };
}
