import { randomUUID } from 'node:crypto';
import type { EventLog } from '../../src/events/event-log.ts';
import type { UserId } from '../../src/events/ids.ts';
import { announcementStream, type AnnouncementId } from '../../src/network/moderation/announcements/events.ts';

/** Writes directly to the log, for systems without staff and for announcements that have already ended. */
export async function appendAnnouncement(
  log: EventLog,
  by: UserId,
  text: string,
  { endsAt = null, isRemoved = false }: { readonly endsAt?: number | null; readonly isRemoved?: boolean } = {},
): Promise<AnnouncementId> {
  const [announcementId, time] = [randomUUID() as AnnouncementId, Date.now()];
  const saved = { type: 'AnnouncementSaved', announcementId, by, revision: 1, text, endsAt } as const;
  const head = await log.append(announcementStream, await log.head(announcementStream), { time, events: [saved] });
  if (isRemoved) await log.append(announcementStream, head, { time, events: [{ type: 'AnnouncementRemoved', announcementId, by }] });
  return announcementId;
}
