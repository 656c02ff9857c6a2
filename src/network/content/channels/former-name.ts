import type { UserId } from '../../../events/ids.ts';
import { unpackPosition } from '../../../events/position.ts';
import type { NetworkServices } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';

/** The name of a channel just before a log position. If that name has been erased, it is `fallback` or the present one. */
export async function findChannelName(
  { database, evidenceLog: log }: Pick<NetworkServices, 'database' | 'evidenceLog'>,
  id: UserId,
  place: string,
  fallback?: string,
): Promise<string> {
  const [found] = await database.query<{ name: string; changed: string | null }>({
    text: `select name, (select max(place) from ${live}.profile_changes change where user_id = $1 and field = 'name' and change.place < $2) as changed
      from ${live}.channels where id = $1`,
    values: [id, place],
  });
  const position = found?.changed ? unpackPosition(log.id, found.changed) : undefined;
  const event = position && (await log.commitAt(position))?.events[position.index];
  return (event?.type === 'ProfileChanged' && event.name) || (fallback ?? found?.name ?? '');
}
