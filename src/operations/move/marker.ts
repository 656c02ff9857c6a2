import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { EventLog } from '../../events/event-log.ts';
import type { Clock } from '../../platform/clock.ts';
import { exists } from '../../platform/disk/exists.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { MoveSource } from './source.ts';
import { openSystemStreams } from '../../network/system-streams.ts';
import { outboundBlock } from '../../network/instance/outbound/gate.ts';

// The source of a move is a second copy of the site, and a service manager may start it again. The move leaves a marker outside the log, so
// that no copy has it. Each start makes the log agree with the marker: it holds outbound traffic, or ends a hold that was copied with the log.
// A cluster has no directory, so its marker is a row. The row names its namespace, because the target may take over the database.

const markerFile = 'moved';

export async function markMoved({ address, database }: MoveSource): Promise<void> {
  if (address.engine === 'lmdb') {
    const path = join(address.directory, markerFile);
    await writeFile(path, 'This site has moved. If Starling starts here, it sends nothing until you run "starling outbound allow".\n');
    for (const each of [path, address.directory]) await syncPath(each);
    return;
  }
  await database!.query({
    text: 'insert into starling.moved_spaces values ($1) on conflict do nothing',
    values: ['space' in address ? address.space : 'starling'],
  });
}

interface Ports {
  readonly database: Database;
  readonly log: EventLog;
  readonly clock: Clock;
}

/** The data directory if the log is in it, and otherwise the NATS namespace. */
type Location = { readonly directory: string } | { readonly space: string };

/** Call this before a gateway starts its jobs. */
export async function applyMoveMarker(location: Location, ports: Ports): Promise<void> {
  const isMarked =
    'space' in location
      ? (await ports.database.query({ text: 'select from starling.moved_spaces where space = $1', values: [location.space] })).length > 0
      : await exists(join(location.directory, markerFile));
  // Every node had stopped for the move, which needs this release.
  const changing = outboundBlock.change(openSystemStreams(ports, { understands: () => true }), (reason) => {
    if (isMarked) return reason ? [] : [{ type: 'SiteMovedAway' }];
    return reason === 'moved' ? [{ type: 'OutboundAllowed' }] : [];
  });
  // Without a marker, a gateway can start while the log is unavailable. A copied hold then stays, and `status` reports it.
  await (isMarked ? changing : changing.catch(() => undefined));
}

export async function removeMoveMarker(location: Location, database: Database): Promise<void> {
  if ('space' in location) await database.query({ text: 'delete from starling.moved_spaces where space = $1', values: [location.space] });
  else await rm(join(location.directory, markerFile), { force: true });
}
