import { findLastCommit } from '../../events/confirmed-end.ts';
import { unpackCommitNumber } from '../../events/position.ts';
import { findCheckpoint, assertDatabaseMatchesLog } from '../../projections/runner/checkpoints.ts';
import { waitingUntilClean, waitUntilClean } from '../../projections/runner/until-clean.ts';
import { findOtherSchemas } from '../../network/extension/tables/schemas.ts';
import { systemClock } from '../../platform/clock.ts';
import type { Database, Queryable } from '../../projections/postgres/database.ts';
import type { Projection } from '../../projections/projection.ts';
import { compareQueries } from './compare-queries.ts';
import { compareSearch } from './compare-search.ts';
import { compareTables, type Comparison } from './compare-tables.ts';
import { checkRestrictedPosts } from './restricted-posts-check.ts';
import { backgroundSettings, withRebuildConnection, type RebuildConnection } from './rebuild.ts';
import type { Sample } from './sample.ts';
import { damageOf, unlessDamaged } from '../../network/instance/damage/damage.ts';
import { locateDamage } from '../../network/instance/damage/record.ts';

interface Ports extends Omit<Comparison, 'live' | 'rebuilt'> {
  readonly database: Database;
  readonly scratch: Database;
  readonly sample: Sample;
  readonly projections: readonly Projection[];
}

/** Rebuilds each projection from the log up to its checkpoint, and compares a snapshot of the live rows with that. */
export async function compareReadModels(ports: Ports): Promise<void> {
  const { database, log, projections, findings, report, signal } = ports;
  const onWait = () => report({ phase: waitingUntilClean, done: 0, total: 0, unit: 'rows' });
  const waiting = { database, clock: systemClock, signal, onWait };
  if (!(await hasRows(database, `select where to_regclass('starling.checkpoints') is not null`))) return;
  await assertDatabaseMatchesLog(database, log.id);
  for (const { schema } of await findOtherSchemas(database, projections)) findings.markUnchecked(schema);
  for (const projection of projections) {
    const commit = await readValidCheckpoint(projection, database, ports);
    if (commit === undefined) continue;
    const postpone = () => (projection.isOptional ? findings.markUnchecked(projection.schema) : findings.markPostponed());
    // The comparison meets the same damage, and reports it.
    if (!(await unlessDamaged(waitUntilClean(projection, waiting), true))) return postpone();
    await withRebuildConnection(projection, ports, async (rebuilt) => {
      // Apply most of the log before taking the snapshot, to keep the snapshot's transaction short.
      await rebuilt.advanceTo(commit);
      while (!(await compareSnapshot(projection, rebuilt, ports))) if (!(await waitUntilClean(projection, waiting))) return postpone();
    }).catch(async (error: unknown) => {
      const damage = damageOf(error);
      if (damage?.part === 'database') return findings.addUnreadableTable(await locateDamage(database, damage));
      // The check of the log reports its damage.
      if (damage) return;
      // SQLSTATE class 23: the events violate a constraint, for example with two posts that share an id.
      if (!/^23...$/.test(String((error as { code?: unknown }).code))) throw error;
      findings.markChecked('read models', {});
      findings.addFault('rows', `${projection.name}: cannot be rebuilt from the log, and was not compared: ${(error as Error).message}`);
    });
    if (findings.report().postponed) return;
  }
}

/** Returns false if an account was deleted in the meantime and its rows have not been cleaned up yet. */
function compareSnapshot(projection: Projection, rebuilt: RebuildConnection, ports: Ports): Promise<boolean> {
  const { database, findings } = ports;
  const { schema } = projection;
  return database.transaction({ isolation: 'repeatable read', readOnly: true, noTimeout: true }, async (live) => {
    // The lock stops a replay from swapping in tables that the snapshot cannot see, so it must precede the snapshot. `noTimeout` has
    // already taken a snapshot, so start a new transaction.
    await live.query({
      text: `commit and chain; lock table ${schema}.${projection.tables[0]!.name} in access share mode; ${backgroundSettings}`,
    });
    if (await projection.cleanUp?.isNeeded(live, schema)) return false;
    const commit = await readValidCheckpoint(projection, live, ports);
    if (commit === undefined) return true;
    findings.markChecked('read models', { [`${projection.name} at commit`]: commit });
    await rebuilt.advanceTo(commit);
    await compareProjection({ ...ports, live, rebuilt }, projection, ports.sample);
    return true;
  });
}

export async function compareProjection(comparison: Comparison, projection: Projection, sample: Sample): Promise<void> {
  await compareTables(comparison, projection);
  await compareSearch(comparison, projection);
  await checkRestrictedPosts(comparison, projection);
  if (projection.name === 'network') await compareQueries(comparison, sample);
}

/** Returns the checkpoint of the live rows, or undefined if there is nothing to compare. */
async function readValidCheckpoint({ name, schema }: Projection, db: Queryable, { log, findings }: Ports): Promise<number | undefined> {
  const checkpoint = await findCheckpoint(db, schema);
  if (checkpoint === undefined) {
    // Tables and their checkpoint are always created together.
    const orphanQuery = 'select from pg_namespace where nspname = $1 and nspname not in (select projection from starling.checkpoints)';
    if (!(await hasRows(db, orphanQuery, schema))) return undefined;
    findings.markChecked('read models', {});
    findings.addFault('noCheckpoint', `${schema}: has tables but no checkpoint, so it is not being updated`);
    return undefined;
  }
  const commit = unpackCommitNumber(checkpoint.place ?? '0');
  const end = await findLastCommit(log, commit);
  if (commit <= end) return commit;
  findings.markChecked('read models', { [`${name} at commit`]: commit });
  findings.addFault('beyondLog', `${name}: the checkpoint is at commit ${commit}, but the log ends at commit ${end}`);
  return undefined;
}

async function hasRows(db: Queryable, text: string, ...values: string[]): Promise<boolean> {
  return (await db.query({ text, values })).length > 0;
}
