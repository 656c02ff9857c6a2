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
import { limits } from '../../../../config/limits.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import { tokenizeForIndex, tokenizeQuery } from '../../../../text/search-words.ts';

export async function listAnnouncements(
  context: Context,
  { atLeast, matching = null }: AtLeast & { readonly matching?: string | null } = {},
): Promise<Announcement[]> {
  const viewerId = viewerOf(context);
  if (matching !== null && matching.length > limits.searchLengthMax)
    throw badUserInput(serverMessage('error.searchTooLong', { max: limits.searchLengthMax, length: matching.length }));
  await waitForAtLeast(context, ['network'], atLeast);
  const current = await readCurrentAnnouncements(context.services.database, viewerId, context.services.clock.now());
  return matching === null ? current : current.filter(({ text }) => hasPrefixes(tokenizeForIndex(text), tokenizeQuery(matching)));
}

const hasPrefixes = (words: readonly string[], prefixes: readonly string[]): boolean =>
  prefixes.length > 0 && prefixes.every((prefix) => words.some((word) => word.startsWith(prefix)));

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
