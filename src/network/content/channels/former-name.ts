import type { UserId } from '../../../events/ids.ts';
import { live } from '../../model/sql/live-schema.ts';
import { readEventAt, type EvidenceServices } from '../../model/read-event.ts';

/** The name of a channel just before a log position. If that name has been erased, it is `fallback` or the present one. */
export async function findChannelName(sources: EvidenceServices, id: UserId, place: string, fallback?: string): Promise<string> {
  const [found] = await sources.database.query<{ name: string; changed: string | null }>({
    text: `select name, (select max(place) from ${live}.profile_changes change where user_id = $1 and field = 'name' and change.place < $2) as changed
      from ${live}.channels where id = $1`,
    values: [id, place],
  });
  const event = found?.changed ? await readEventAt(sources, found.changed) : undefined;
  return (event?.type === 'ProfileChanged' && event.name) || (fallback ?? found?.name ?? '');
}
