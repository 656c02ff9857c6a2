import type { StreamName } from '../../../events/ids.ts';

// State tables have no history, so `starling recover` finds their rows as they are after the recovery point. They matter because the
// recovered log will reuse the later positions, and because someone else can register a later handle, which gives them the same user id.

export type Row = Readonly<Record<string, unknown>>;

export type EndedBy = 'user' | 'migration';

export interface RecoveryPoint {
  /** Rows that were created after this time belong to the omitted commits. It is `Infinity` if nothing is omitted. */
  readonly time: number;
  readonly lastKept: { readonly time: number };
  /** The last kept event as a commit number, a packed position, a Mastodon id and a feed cursor. */
  readonly commit: number;
  readonly place: number;
  readonly numericId: string;
  readonly cursor: string;
  /** The ids of the images in the kept commits. */
  readonly images: ReadonlySet<string>;
  /** The migrated follows and memberships that were taken away after the point, by their keys in the ledger of migrations. */
  readonly endedRows: ReadonlyMap<string, EndedBy>;
  readonly omitted: {
    /** The accounts whose sessions were revoked after the point. */
    readonly loggedOut: ReadonlySet<StreamName>;
    /** The trackers that were started or stopped after the point. */
    readonly trackers: ReadonlySet<string>;
  };
}

/** Returns whether to keep the row, or a row that replaces it. A row is also dropped with its owner or its parent. */
export type RecoveryRule = (row: Row, point: RecoveryPoint) => boolean | Row;

export const keepRows: RecoveryRule = () => true;

/** Accepts milliseconds or a timestamp. Rows of earlier releases may have neither. */
export function isBy(value: unknown, time: number): boolean {
  return new Date((value ?? 0) as string | number).getTime() <= time;
}

export function keepIfCreatedBy(column: string): RecoveryRule {
  return (row, { time }) => isBy(row[column], time);
}

/** A marker beyond the point would mark future notifications and messages as read. */
export function clampPositions(...columns: string[]): RecoveryRule {
  return (row, { place }) => ({
    ...row,
    ...Object.fromEntries(columns.filter((name) => Number(row[name]) > place).map((name) => [name, place])),
  });
}
