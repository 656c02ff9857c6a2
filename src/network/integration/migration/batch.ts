import type { NetworkServices } from '../../model/context.ts';
import type { Authors } from './authors.ts';
import type { Channels } from './plans/channels.ts';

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
  | 'hasEmbeddedLog'
> &
  Partial<Pick<NetworkServices, 'operators'>>;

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
