import { isDeepStrictEqual } from 'node:util';
import type { MigrationOptions } from '../batch.ts';
import { identityOf, isFinal, isPastPeriod, versionOf } from './identity.ts';
import type { MigrationRow } from './types.ts';

// A file or a request can have several rows about one thing. Only one of them is written.

export function groupByIdentity<Row extends MigrationRow>(rows: readonly Row[]): Row[][] {
  const groups = new Map<string, Row[]>();
  for (const row of rows) {
    const identity = identityOf(row);
    if (!groups.get(identity)?.push(row)) groups.set(identity, [row]);
  }
  return [...groups.values()];
}

/** Returns the newest row or, of those with an id and without `update`, the first that reveals least. A ban or a manager's role can be older. */
export function chooseRow<Row extends MigrationRow>(rows: readonly Row[], mode: MigrationOptions['mode']): Row {
  if (rows.length === 1) return rows[0]!;
  function rankOf(row: MigrationRow): number {
    if (isFinal(row)) return Infinity;
    if (mode !== 'create' || !('id' in row)) return versionOf(row) ?? Number.MAX_VALUE;
    return Number(('locked' in row && row.locked === true) || ('access' in row && row.access !== 'OPEN'));
  }
  const ranked = (mode === 'create' ? rows : rows.toReversed()).toSorted((a, b) => rankOf(b) - rankOf(a) || 0);
  // Products keep members, managers and bans in separate tables, whose dates do not say which of them counts.
  const ban = ranked.find((row) => hasRole(row, 'BANNED') && !rows.some((other) => other.deleted && isLaterVersion(other, row)));
  const manager = ranked.find((row) => hasRole(row, 'MANAGER') && !rows.some((other) => isLaterVersion(other, row)));
  return ban ?? (hasRole(ranked[0]!, 'MEMBER') ? manager : undefined) ?? ranked[0]!;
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

const hasRole = (row: MigrationRow, role: string): boolean => row.type === 'membership' && !row.deleted && row.role === role;

/** Both come from one row of the product's tables, which has changed in between. */
function isLaterVersion({ createdAt, updatedAt, deleted }: MigrationRow, earlier: MigrationRow): boolean {
  const isSameOrigin = createdAt === earlier.createdAt || (deleted === true && createdAt === undefined);
  return isSameOrigin && (updatedAt ?? 0) > (earlier.updatedAt ?? earlier.createdAt ?? Infinity);
}
