import { limits } from '../../../../config/limits.ts';
import { rethrowAsApiError } from '../../../model/settings/append-failure.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { appendSystemEvent } from '../../../model/settings/system-stream.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { MigrationServices } from '../batch.ts';
import { holdKinds, holdsGeneration, holdsStream, type HoldKind } from './events.ts';
import { addUnlogged, removeUnlogged, selectUnlogged } from './unlogged.ts';

const selectLogged = (kind: HoldKind): string => `select hold.subject from ${live}.migration_holds hold where hold.kind = '${kind}'`;

/** An SQL condition. `subject` is a column that is qualified by its table. */
export const isHeld = (kind: HoldKind, subject: string): string =>
  `(exists (${selectLogged(kind)} and hold.subject = ${subject}::text offset 0) or exists (${selectUnlogged(kind, subject)} offset 0))`;

/** An SQL condition. The ordering makes PostgreSQL use the indexes. */
export const isAnyPostHeld = `coalesce((${selectLogged('post')} order by 1 limit 1), (${selectUnlogged('post')} order by post_id limit 1)) is not null`;

/**
 * Places and lifts holds, by their subject. Returns once the read model shows them.
 * @throws OVERLOADED, TIMEOUT, NOT_CAUGHT_UP
 */
export async function setHolds(services: MigrationServices, kind: HoldKind, wanted: ReadonlyMap<string, boolean>): Promise<void> {
  if (wanted.size === 0) return;
  const { database, cluster } = services;
  const rows = await database.query<{ subject: string }>({
    text: `select subject from unnest($1::text[]) as wanted (subject) where ${isHeld(kind, 'wanted.subject')}`,
    values: [plainArray([...wanted.keys()])],
  });
  const current = new Set(rows.map(({ subject }) => subject));
  const placed = [...wanted].flatMap(([subject, isWanted]) => (isWanted && !current.has(subject) ? subject : []));
  const lifted = [...current].filter((subject) => !wanted.get(subject));
  const canLog = cluster.understands(holdsGeneration);
  if (placed.length > 0) await (canLog ? append(services, kind, placed, true) : addUnlogged(database, kind, placed));
  if (lifted.length === 0) return;
  await removeUnlogged(database, kind, lifted);
  if (canLog) await append(services, kind, lifted, false);
}

/** If a row lifts a hold while it is being moved, it stays in force until that row is sent again. */
export async function logHolds(services: MigrationServices, signal?: AbortSignal): Promise<void> {
  const { database, cluster } = services;
  if (!cluster.understands(holdsGeneration)) return;
  for (const kind of holdKinds) {
    while (!signal?.aborted) {
      const rows = await database.query<{ subject: string }>({ text: `${selectUnlogged(kind)} limit ${limits.migrationRowsMax}` });
      if (rows.length === 0) break;
      const subjects = rows.map(({ subject }) => subject);
      await append(services, kind, subjects, true);
      await removeUnlogged(database, kind, subjects);
    }
  }
}

async function append(services: MigrationServices, kind: HoldKind, all: readonly string[], isPlaced: boolean): Promise<void> {
  const { systemStreams } = services;
  for (let done = 0; done < all.length;) {
    const subjects = all.slice(done, done + limits.migrationRowsMax);
    const event = { type: 'MigrationHoldsChanged', kind, subjects, isHeld: isPlaced } as const;
    const position = await systemStreams.log
      .head(holdsStream)
      .then((head) => appendSystemEvent(systemStreams, holdsStream, head, event))
      .catch(rethrowAsApiError);
    if (position) done += subjects.length;
  }
  await waitForLogTail(services);
}
