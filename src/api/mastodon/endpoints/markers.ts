import { comparePositions, numberOf } from '../../../events/position.ts';
import { getReadMarker, markNotificationsRead } from '../../../network/feeds/notifications/service.ts';
import { appStateOf } from '../../../network/identity/oauth/app-state.ts';
import type { Context } from '../../../network/model/context.ts';
import { timeOf } from '../entities/time.ts';
import { markOf } from '../paging.ts';
import { route } from '../route.ts';
import type { Call } from '../route.ts';

/** Elk fails where a marker is missing. */
const neverRead = { last_read_id: '0', version: 0, updated_at: timeOf(0) };
const markers = appStateOf<typeof neverRead>('marker');
const timelines = ['home', 'notifications'];

export const markerRoutes = [
  route('GET markers', 'read:statuses', ({ params, context }) => markersOf(params.list('timeline'), context)),
  route('POST markers', 'write:statuses', move),
];

/** That of notifications is the site's read mark. */
async function markersOf(names: readonly string[], context: Context) {
  const [kept, read] = await Promise.all([markers.read(context), getReadMarker(context)]);
  const markerOf = (name: string) => ({
    ...(kept.get(name) ?? neverRead),
    ...(name === 'notifications' && read.commit > 0 && { last_read_id: numberOf(read) }),
  });
  return Object.fromEntries(timelines.filter((name) => names.includes(name)).map((name) => [name, markerOf(name)]));
}

async function move(call: Call) {
  const { context } = call;
  const { services } = context;
  const named = timelines.filter((name) => markOf(`${name}[last_read_id]`, call));
  const [kept, tail] = await Promise.all([markers.read(context), services.logTail()]);
  for (const name of named) {
    const mark = markOf(`${name}[last_read_id]`, call)!;
    // A read mark never goes back, so one of the future would silence all that is to come.
    const position = tail && comparePositions(mark, tail) > 0 ? tail : mark;
    if (name === 'notifications') await markNotificationsRead(context, position);
    const version = (kept.get(name)?.version ?? 0) + 1;
    await markers.set(context, name, { last_read_id: numberOf(position), version, updated_at: timeOf(services.clock.now()) });
  }
  return markersOf(named, context);
}
