import type { KeptMessage, TrackerRow } from './store.ts';
import type { Context } from '../../model/context.ts';
import { visibleTo } from './visible.ts';

/** A tracker of the viewer, or a message that one of them has kept, by its id; null for any other id. */
export async function findTracked(id: string, context: Context): Promise<TrackerRow | KeptMessage | null> {
  const { services, viewerId } = context;
  if (viewerId === null) return null;
  if (isUuid(id)) return services.trackers.find(viewerId, id);
  const [, number] = /^tracked-(\d{1,18})$/.exec(id) ?? [];
  const message = number === undefined ? null : await services.trackers.message(viewerId, number);
  return message && ((await visibleTo(context, [message]))[0] ?? null);
}

export function isUuid(text: string): boolean {
  return /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i.test(text);
}
