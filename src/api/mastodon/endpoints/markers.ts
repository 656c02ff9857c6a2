import { comparePositions } from '../../../events/position.ts';
import { getReadMarker, markNotificationsRead } from '../../../network/feeds/notifications/service.ts';
import { createAppStateStore } from '../../../network/identity/oauth/app-state.ts';
import type { Context } from '../../../network/model/context.ts';
import { formatTime } from '../entities/time.ts';
import { parseBound } from '../pagination.ts';
import { route, type Call } from '../route.ts';

/** The default marker. Elk fails if one is missing. */
const neverRead = { last_read_id: '0', version: 0, updated_at: formatTime(0) };
const markers = createAppStateStore<typeof neverRead>('marker');
const timelines = ['home', 'notifications'];

export const markerRoutes = [
  route('GET markers', 'read:statuses', ({ params, context }) => loadMarkers(params.list('timeline'), context)),
  route('POST markers', 'write:statuses', saveMarkers),
];

/** The notifications marker is shared with the website. */
async function loadMarkers(names: readonly string[], context: Context) {
  const [stored, read] = await Promise.all([markers.read(context), getReadMarker(context)]);
  const toMarker = (name: string) => ({
    ...(stored.get(name) ?? neverRead),
    ...(name === 'notifications' && read.commit > 0 && { last_read_id: context.services.numericIds.format(read) }),
  });
  return Object.fromEntries(timelines.filter((name) => names.includes(name)).map((name) => [name, toMarker(name)]));
}

async function saveMarkers(call: Call) {
  const { context } = call;
  const { services } = context;
  const requested = timelines.filter((name) => parseBound(`${name}[last_read_id]`, call));
  const [stored, tail] = await Promise.all([markers.read(context), services.logTail()]);
  for (const name of requested) {
    const mark = parseBound(`${name}[last_read_id]`, call)!;
    // Clamp to the end of the log. Read markers never move back, so one in the future would mark new notifications as read.
    const position = tail && comparePositions(mark, tail) > 0 ? tail : mark;
    if (name === 'notifications') await markNotificationsRead(context, position);
    const version = (stored.get(name)?.version ?? 0) + 1;
    await markers.set(context, name, {
      last_read_id: context.services.numericIds.format(position),
      version,
      updated_at: formatTime(services.clock.now()),
    });
  }
  return loadMarkers(requested, context);
}
