import { isDeepStrictEqual } from 'node:util';
import type { MigrationOptions } from '../batch.ts';
import { grantsAccess, identityOf, isDeletion, isPastPeriod, versionOf } from './identity.ts';
import type { MigrationRow } from './types.ts';

// A file or a request can have several rows about one thing. At most one of them is written.

export function groupByIdentity<Row extends MigrationRow>(rows: readonly Row[]): Row[][] {
  const groups = new Map<string, Row[]>();
  for (const row of rows) {
    const identity = identityOf(row);
    if (!groups.get(identity)?.push(row)) groups.set(identity, [row]);
  }
  return [...groups.values()];
}

/** Returns the newest row or, where the dates do not decide, the one that reveals least. A ban or a manager's role can be older. */
export function chooseRow<Row extends MigrationRow>(rows: readonly Row[], mode: MigrationOptions['mode']): Row {
  if (rows.length === 1) return rows[0]!;
  const ordered = mode === 'create' ? rows : rows.toReversed();
  if ('id' in rows[0]!) {
    const candidates = currentRows(rows.some(isDeletion) ? ordered.filter(isDeletion) : ordered, mode);
    return candidates.toSorted((a, b) => narrowestFirst(a, b) || (mode === 'create' ? 0 : newestFirst(a, b)))[0]!;
  }
  const ranked = ordered.toSorted((a, b) => newestFirst(a, b) || narrowestFirst(a, b));
  // Products keep members, managers and bans in separate tables, whose dates do not say which of them counts.
  const ban = ranked.find((row) => hasRole(row, 'BANNED') && !rows.some((other) => other.deleted && isLaterVersion(other, row)));
  const manager = ranked.find((row) => hasRole(row, 'MANAGER') && !rows.some((other) => isLaterVersion(other, row)));
  return ban ?? (hasRole(ranked[0]!, 'MEMBER') ? manager : undefined) ?? ranked[0]!;
}

/** For rows with an id. In an update, a row replaces those with an earlier `updatedAt`, unless they are evidently about another post. */
export function currentRows<Row extends MigrationRow>(rows: readonly Row[], mode: MigrationOptions['mode']): readonly Row[] {
  const replaces = (later: MigrationRow, row: MigrationRow) =>
    (later.updatedAt ?? 0) > (row.updatedAt ?? Infinity) &&
    (later.type !== 'post' || row.type !== 'post' || later.author === row.author || later.createdAt === row.createdAt);
  return mode === 'create' ? rows : rows.filter((row) => !rows.some((other) => replaces(other, row)));
}

/** Whether a row says something else than the one that was chosen in its place. An earlier period does not. */
export function contradicts(row: MigrationRow, chosen: MigrationRow): boolean {
  if (row === chosen || (row.deleted && chosen.deleted)) return false;
  if (isPastPeriod(row) && versionOf(row)! < (versionOf(chosen) ?? Infinity)) return false;
  const ignored = { line: 0, updatedAt: 0, ...(!('id' in row) && { createdAt: 0 }) };
  return !isDeepStrictEqual({ ...row, ...ignored }, { ...chosen, ...ignored });
}

export function describeContradiction(chosen: MigrationRow): string {
  const what = 'id' in chosen ? `${chosen.type} ${JSON.stringify(chosen.id)}` : `same ${chosen.type}`;
  return `The ${what} ${chosen.deleted ? 'is deleted' : 'has other content'} in line ${chosen.line}, which takes precedence.`;
}

const newestFirst = (a: MigrationRow, b: MigrationRow): number => (versionOf(b) ?? Number.MAX_VALUE) - (versionOf(a) ?? Number.MAX_VALUE);
const narrowestFirst = (a: MigrationRow, b: MigrationRow): number => opennessOf(a) - opennessOf(b);

const visibilities = ['FOLLOWERS', undefined, 'UNLISTED', 'PUBLIC'];

function opennessOf(row: MigrationRow): number {
  if (row.type === 'user') return [true, undefined, false].indexOf(row.locked);
  if (row.type === 'channel') return ['INVITATION', 'APPROVAL', undefined, 'OPEN'].indexOf(row.access);
  if (row.type === 'post') return visibilities.indexOf(row.visibility) + (row.removed ? 0 : visibilities.length);
  return Number(row.type === 'block' ? row.deleted === true : grantsAccess(row));
}

const hasRole = (row: MigrationRow, role: string): boolean => row.type === 'membership' && !row.deleted && row.role === role;

/** Both come from one row of the product's tables, which has changed in between. */
export function isLaterVersion({ createdAt, updatedAt, deleted }: MigrationRow, earlier: MigrationRow): boolean {
  const isSameOrigin = createdAt === earlier.createdAt || (deleted === true && createdAt === undefined);
  return isSameOrigin && (updatedAt ?? 0) > (earlier.updatedAt ?? earlier.createdAt ?? Infinity);
}
