import type { LogId } from '../../../../events/ids.ts';
import type { Position } from '../../../../events/position.ts';
import type { TrackedMessage, TrackerRow } from '../store.ts';
import type { Context } from '../../../model/context.ts';
import { pageRange, startOfLog, type Connection, type PageArguments } from '../../../../gateway/connections.ts';
import { formatCursor, parseCursor, type CursorKind, type ResumeArguments } from '../../../../gateway/cursors.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { Loaders } from '../../../model/loaders.ts';
import { waitForAtLeast, type AtLeast } from '../../../model/read-your-writes.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { toRowConnection, numberRange, rowEdge, rowPosition, sequenceIdOf } from '../pages.ts';
import { readVisible, visibleTo } from '../visible.ts';
import { streamTrackedMessages, type TrackedMessageItem } from '../stream.ts';
import type { LiveStream } from '../../../../gateway/live/live-stream.ts';
import { isTrackerId } from '../events.ts';

export async function listTrackers(context: Context, args: PageArguments & AtLeast): Promise<Connection<TrackerRow>> {
  const { services } = context;
  const range = pageRange(args, 'trackers', services.logId);
  await waitForAtLeast(context, ['network'], args.atLeast);
  const rows = await services.trackers.list(viewerOf(context), numberRange(range));
  return toRowConnection(rows, range, 'trackers', services.logId, await positionNow(context));
}

/** Users can only see their own trackers. */
export async function getTracker(context: Context, id: string): Promise<TrackerRow | null> {
  const owner = viewerOf(context);
  return isUuid(id) ? context.services.trackers.find(owner, id) : null;
}

/** Finds one of the viewer's trackers or tracked messages by id. Returns null for any other id. */
export async function findTracked(context: Context, id: string): Promise<TrackerRow | TrackedMessage | null> {
  const { services, viewerId } = context;
  if (viewerId === null) return null;
  if (isUuid(id)) return services.trackers.find(viewerId, id);
  const [, number] = /^tracked-(\d{1,18})$/.exec(id) ?? [];
  const message = number === undefined ? null : await services.trackers.message(viewerId, number);
  return message && ((await visibleTo(context, [message]))[0] ?? null);
}

export async function listTrackedMessages(context: Context, { id }: TrackerRow, args: PageArguments): Promise<Connection<TrackedMessage>> {
  const { logId } = context.services;
  const kind = trackerCursorKind(id);
  const range = pageRange(args, kind, logId);
  const newest = await findNewestNumber(context, id);
  // A message that is stored from here on belongs to a subscription that continues from this page.
  const rows = await readVisible(context, id, { after: String(Number(newest) + 1), ...numberRange(range) });
  return toRowConnection(rows, range, kind, logId, rowPosition(newest, sequenceIdOf(id, logId)));
}

export async function watchTracker(
  context: Context,
  args: { readonly trackerId: string } & ResumeArguments,
): Promise<LiveStream<TrackedMessageItem>> {
  const { trackers: store, clock, logId } = context.services;
  if (typeof args.after === 'string' && args.since) throw badUserInput('Use either "after" (a cursor) or "since" (a position), not both.');
  const tracker = await getTracker(context, args.trackerId);
  if (tracker === null) throw badUserInput('Tracker not found.');
  const kind = trackerCursorKind(tracker.id);
  const after = typeof args.after === 'string' ? String(parseCursor(kind, args.after, logId).commit) : undefined;
  const from = after ?? (args.since ? numberAt(args.since, sequenceIdOf(tracker.id, logId)) : await findNewestNumber(context, tracker.id));
  return streamTrackedMessages({
    store,
    tracker: tracker.id,
    after: from,
    cursor: formatCursor(kind, rowPosition(from, logId), tracker.id),
    clock,
    // Loaders cache what they read, so a long subscription needs new ones each time.
    visible: (messages) => visibleTo({ loaders: new Loaders(context.services, context.viewerId) }, messages),
    toEdge: (message) => rowEdge(kind, message, logId),
  });
}

async function findNewestNumber({ services }: Context, tracker: string): Promise<string> {
  const [newest] = await services.trackers.messages(tracker, { take: 'first', count: 1 });
  return newest?.number ?? '0';
}

/** A position of the log, such as that of `launchTracker`, starts from the first stored message. */
function numberAt(since: Position, sequenceId: LogId): string {
  return since.logId === sequenceId ? String(since.commit) : '0';
}

const trackerCursorKind = (tracker: string): CursorKind => `tracked/${tracker}`;

const isUuid = (text: string): boolean => isTrackerId(text.toLowerCase());

/** Trackers are read from state tables, which have no checkpoint, so results report the current end of the log. */
export async function positionNow({ services }: Context): Promise<Position> {
  return (await services.logTail()) ?? startOfLog(services.logId);
}
