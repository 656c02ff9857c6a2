import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { EventLog } from '../../events/event-log.ts';
import type { Clock } from '../../platform/clock.ts';
import { DataDirectoryError } from '../../platform/disk/data-directory-error.ts';
import { exists } from '../../platform/disk/exists.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { migrateSchema } from '../../projections/migrate-schema.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { MoveSource } from './source.ts';
import { openSystemStreams } from '../../network/system-streams.ts';
import { outboundBlock } from '../../network/instance/outbound/gate.ts';
import { stateTableSql } from '../../network/tables.ts';

// The source of a move is a second copy of the site, and a service manager may start it again. The move leaves a marker outside the log, so
// that no copy has it. A cluster on several machines has no directory, so its marker is a row. The row names its namespace, because the target may take over the
// database.

const markerFile = 'moved';

/** The data directory if the log is in it, and otherwise the NATS namespace. */
type Location = { readonly directory: string } | { readonly space: string };

export async function markMoved({ address, database }: MoveSource, target: string): Promise<void> {
  if ('directory' in address) {
    const path = join(address.directory, markerFile);
    await writeFile(path, `This site has moved to ${target}\n`);
    for (const each of [path, address.directory]) await syncPath(each);
    return;
  }
  await migrateSchema(database!, stateTableSql);
  await database!.query({
    text: 'insert into starling.moved_spaces values ($1, $2) on conflict (space) do update set target = $2',
    values: [address.space, target],
  });
}

/**
 * A namespace needs the `database`.
 * @throws {DataDirectoryError}
 */
export async function refuseMoved(location: Location, database?: Database): Promise<void> {
  const target = await findTarget(location, database);
  if (target === undefined) return;
  const command =
    'space' in location
      ? '"starling outbound allow" with the settings of this cluster'
      : `"starling outbound allow --data ${location.directory}"`;
  throw new DataDirectoryError(
    `this site has moved to ${target}, which would never see what is written here: use that system instead. ` +
      `To abandon the move, stop that system, and run ${command}`,
  );
}

export async function removeMoveMarker(location: Location, database?: Database): Promise<void> {
  if ('space' in location) await database!.query({ text: 'delete from starling.moved_spaces where space = $1', values: [location.space] });
  else await rm(join(location.directory, markerFile), { force: true });
}

/** The markers of 0.6.0 and earlier name no target. */
export async function findTarget(location: Location, database?: Database): Promise<string | undefined> {
  const unknown = 'another system';
  if ('space' in location) {
    const text = 'select target from starling.moved_spaces where space = $1';
    const [row] = await database!.query<{ target: string | null }>({ text, values: [location.space] });
    return row && (row.target ?? unknown);
  }
  const path = join(location.directory, markerFile);
  return (await exists(path)) ? (/^This site has moved to (.+)/.exec(await readFile(path, 'utf8'))?.[1] ?? unknown) : undefined;
}

/** Under 0.6.0 and earlier, a source that was started again put a hold into its log, which a copy of that log must not keep. */
export async function endCopiedHold(ports: { readonly database: Database; readonly log: EventLog; readonly clock: Clock }): Promise<void> {
  // A gateway can start while the log is unavailable. The hold then stays, and `status` reports it.
  await outboundBlock
    .change(openSystemStreams(ports, { understands: () => true }), (reason) => (reason === 'moved' ? [{ type: 'OutboundAllowed' }] : []))
    .catch(() => undefined);
}
