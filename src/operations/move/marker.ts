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
// that it can be repeated without copying the marker. The source's next start turns the marker into an event that holds outbound traffic.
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

/** Call this before a gateway starts its jobs. Pass the data directory if the log is in it, and otherwise the NATS namespace. */
export async function holdIfMoved(location: { directory: string } | { space: string }, { database, log, clock }: Ports): Promise<void> {
  const row = (verb: string, space: string) =>
    database.query({ text: `${verb} from starling.moved_spaces where space = $1`, values: [space] });
  const isMarked =
    'space' in location ? (await row('select', location.space)).length > 0 : await exists(join(location.directory, markerFile));
  if (!isMarked) return;
  // Every node had stopped for the move, which needs this release.
  const streams = openSystemStreams({ log, database, clock }, { understands: () => true });
  await outboundBlock.change(streams, (reason) => (reason === 'moved' ? [] : [{ type: 'SiteMovedAway' }]));
  await ('space' in location ? row('delete', location.space) : rm(join(location.directory, markerFile)));
}
