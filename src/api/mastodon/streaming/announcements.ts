import { getAnnouncementPlace, listAnnouncements, watchAnnouncements } from '../../../network/moderation/announcements/service/read.ts';
import { AnnouncementItem } from '../../../network/moderation/announcements/watchers.ts';
import { toAnnouncement } from '../entities/announcement.ts';
import { relay, type Listener } from './sources.ts';

/** All listeners share an item, so a removal costs one lookup however many apps are connected. */
const places = new WeakMap<AnnouncementItem, Promise<string | undefined>>();

export async function relayAnnouncements(listener: Listener): Promise<void> {
  relay(listener, 'announcementChanges', await watchAnnouncements(listener.context), async (item, context) => {
    if (!(item instanceof AnnouncementItem) || item.changedId === undefined) return [];
    const current = (await listAnnouncements(context)).find(({ id }) => id === item.changedId);
    if (current) return [['announcement', await toAnnouncement(current, context)]];
    if (!places.has(item)) places.set(item, getAnnouncementPlace(context, item.changedId));
    return [['announcement.delete', await places.get(item)]];
  });
}
