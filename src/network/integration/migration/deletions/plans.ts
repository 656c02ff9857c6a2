import type { UserId } from '../../../../events/ids.ts';
import type { Pass } from '../batch.ts';
import { findRowEntries } from '../ledger/rows.ts';
import type { Refusal } from '../outcome.ts';
import { differing, missing, type Change, type Plan } from '../plans/plan.ts';
import type { MigrationRow } from '../rows/types.ts';

export const notRestored: Refusal = {
  code: 'outdated',
  message: 'A row has deleted it. To restore it, give this row a later "updatedAt" than all earlier ones.',
};

/** For each deleted row, the `updatedAt` that a row must exceed to undo it. Otherwise, repeating an old export would do that. */
export async function findDeletionTimes<Row extends MigrationRow>({ services }: Pass, rows: readonly Row[]): Promise<Map<Row, number>> {
  const entries = await findRowEntries(
    services,
    rows.filter(({ deleted }) => deleted),
  );
  return new Map([...entries].map(([row, { version }]) => [row, Math.max(row.updatedAt ?? 0, version ?? 0)]));
}

export const isLaterThan = ({ updatedAt = 0 }: MigrationRow, deletedAsOf: number): boolean => updatedAt > deletedAsOf;

/** For the live row of a user or a channel that another row has deleted. `update` is its plan otherwise, and comes first. */
export function planAccountRestoration(
  row: MigrationRow,
  { userId, actor, deletedAsOf }: { readonly userId: UserId; readonly actor: string; readonly deletedAsOf: number },
  update: 'unchanged' | Change,
): Plan {
  if (!isLaterThan(row, deletedAsOf)) return missing(actor, { refusal: notRestored });
  const { prepare, writes = [], refusal } = update === 'unchanged' ? {} : update;
  const command = { type: 'CancelAccountDeletion', updatedAt: row.updatedAt! } as const;
  return differing(actor, ['deleted'], { prepare, writes: [...writes, { userId, actor, command, after: writes.at(-1) }], refusal });
}
