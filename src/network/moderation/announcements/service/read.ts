import { viewerOf } from '../../../../gateway/context.ts';
import type { LiveStream } from '../../../../gateway/live/live-stream.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import type { Context } from '../../../model/context.ts';
import type { FeedItem } from '../../../model/live/feed-item.ts';
import { waitForAtLeast, waitForLogTail, type AtLeast } from '../../../model/read-your-writes.ts';
import { fail, toResult, type IdempotentInput, type Result } from '../../../model/result.ts';
import { requireReviewer } from '../../cases/service/access.ts';
import { parseAnnouncementId, type AnnouncementId } from '../events.ts';
import { findAnnouncement, readCurrentAnnouncements, readEndedAnnouncements, type Announcement } from '../queries.ts';

export async function listAnnouncements(context: Context, { atLeast }: AtLeast = {}): Promise<Announcement[]> {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return readCurrentAnnouncements(context.services.database, viewerId, context.services.clock.now());
}

export async function listEndedAnnouncements(context: Context): Promise<Announcement[]> {
  const viewerId = await requireReviewer(context);
  return readEndedAnnouncements(context.services.database, viewerId, context.services.clock.now());
}

/** Returns the log position of an announcement's publication, even if it has since been removed. */
export async function getAnnouncementPlace(context: Context, id: AnnouncementId): Promise<string | undefined> {
  return (await findAnnouncement(context.services.database, viewerOf(context), id))?.place;
}

export function watchAnnouncements(context: Context): Promise<LiveStream<FeedItem>> {
  const viewerId = viewerOf(context);
  const { liveUpdates, announcementWatchers: watchers } = context.services;
  return liveUpdates.watch('announcementChanges', watchers, (stream, position) => watchers.join(viewerId, stream, position));
}

export async function dismissAnnouncement(context: Context, input: IdempotentInput & { readonly id: string }): Promise<Result> {
  const viewerId = viewerOf(context);
  const id = parseAnnouncementId(input.id);
  await waitForLogTail(context.services);
  if (!id || !(await findAnnouncement(context.services.database, viewerId, id))) return fail('announcement-not-found', 'id');
  return toResult(await sendCommand(context, { type: 'DismissAnnouncement', announcementId: id }, input.commandId), 'id');
}
