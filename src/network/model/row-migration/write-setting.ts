import { commandBackoffMsMax, commandStuckMs } from '../../../actors/command-client.ts';
import { apiError, retryAfterMs } from '../../../gateway/errors.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { freezeRows, writeUnlessFrozen } from './freeze.ts';
import { migrateKeys } from './migrate-keys.ts';
import { migrationGeneration } from './row-migration.ts';
import type { MigrationServices, RowMigration } from './row-migration.ts';

interface Writers<Value> {
  /** Writes the legacy row as earlier versions do. `db` is a transaction. */
  readonly asRow: (db: Queryable) => Promise<Value>;
  /** Appends the event. By now, the key has no legacy rows, and the read model has their events. */
  readonly asEvent: () => Promise<Value>;
}

/**
 * Changes a setting that earlier versions keep in a row, by calling exactly one of the writers.
 * @throws OVERLOADED if neither is safe at the moment.
 */
export async function writeSetting<Services extends MigrationServices, Value>(
  services: Services,
  migration: RowMigration<Services>,
  key: string,
  { asRow, asEvent }: Writers<Value>,
): Promise<Value> {
  if (await hasOlderNode(services)) {
    const written = await writeUnlessFrozen(services.database, asRow);
    if (written) return written.value;
    if (!(await waitUntil(services, () => isUpgraded(services)))) throw upgradeInProgress();
  }
  await migrateKeyNow(services, migration, key);
  return asEvent();
}

/** Migrates the rows of one key ahead of the background task. Call it only after `isUpgraded` has returned true. */
export async function migrateKeyNow<Services extends MigrationServices>(
  services: Services,
  migration: RowMigration<Services>,
  key: string,
): Promise<void> {
  const { database } = services;
  await freezeRows(database);
  const rows = await database.query({ text: `select from (${migration.selectKeys}) legacy where key = $1 limit 1`, values: [key] });
  if (rows.length > 0) await migrateKeys(services, migration, [key]);
}

export const isUpgraded = ({ cluster }: Pick<MigrationServices, 'cluster'>): boolean => cluster.understands?.(migrationGeneration) ?? false;

/** A node that has just started or reconnected needs a moment to learn which other nodes exist. */
async function hasOlderNode(services: MigrationServices): Promise<boolean> {
  const seesOlderNode = () => services.cluster.nodes().some(({ understands }) => understands.events < migrationGeneration);
  if (!(await waitUntil(services, () => isUpgraded(services) || seesOlderNode())))
    throw apiError('OVERLOADED', serverMessage('error.writesUnavailable'), { retryAfterMs });
  return !isUpgraded(services);
}

/** Returns false if the condition does not hold within the time that a command would wait. */
async function waitUntil({ clock }: MigrationServices, condition: () => boolean): Promise<boolean> {
  const deadline = clock.monotonicMs() + commandStuckMs;
  while (!condition()) {
    if (clock.monotonicMs() >= deadline) return false;
    await clock.sleep(commandBackoffMsMax);
  }
  return true;
}

export const upgradeInProgress = (): Error => apiError('OVERLOADED', serverMessage('error.upgradeInProgress'), { retryAfterMs });
