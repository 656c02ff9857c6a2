import type { EventLog } from '../../../events/event-log.ts';
import { unpackPosition } from '../../../events/position.ts';
import { imagesInEvent } from '../../../network/instance/media/images-in-event.ts';
import type { Image } from '../../../network/model/values/image.ts';
import { live } from '../../../network/model/sql/live-schema.ts';
import type { ScrubPorts } from '../../../projections/postgres/scrub/waiting.ts';
import { isLastingUse } from '../../../network/instance/media/uploads.ts';

const imagesPerBatch = 500;

/**
 * An image can outlive its first post, as when a user deletes and redrafts it, and its upload row still has that post's alt text. This
 * replaces it with the alt text of the latest current use.
 */
export async function eraseFormerAltText(log: EventLog, { database, signal, pauseIfDue }: ScrubPorts): Promise<void> {
  for (let after = ''; ;) {
    const reused = await database.query<{ id: string; picture: string; place: string }>({
      text: `select id, picture, place from starling.uploads join (
          select id, max(place) filter (where lasts) as place
          from (select id, place, ${isLastingUse('uses')} as lasts from ${live}.picture_uses uses) uses
          where id > $1 group by id having bool_or(lasts) and not bool_and(lasts)) reused using (id)
        where id > $1 and picture like '%"description":%' order by id limit ${imagesPerBatch}`,
      values: [after],
    });
    if (reused.length === 0) return;
    for (const { id, picture, place } of reused) {
      signal.throwIfAborted();
      const commit = await log.commitAt(unpackPosition(log.id, place));
      const description = commit?.events.flatMap(imagesInEvent).find((image) => image.id === id)?.description;
      const updated = JSON.stringify({ ...(JSON.parse(picture) as Image), description });
      if (updated !== picture)
        await database.query({
          text: 'update starling.uploads set picture = $3 where id = $1 and picture = $2',
          values: [id, picture, updated],
        });
      await pauseIfDue();
    }
    after = reused.at(-1)!.id;
  }
}
