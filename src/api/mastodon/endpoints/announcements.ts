import { dismissAnnouncement, listAnnouncements } from '../../../network/moderation/announcements/service/read.ts';
import { completeWrite } from '../complete-write.ts';
import { toAnnouncement } from '../entities/announcement.ts';
import { publicRoute, route, type Call } from '../route.ts';
import { orNotFound } from '../transport/errors.ts';

export const announcementRoutes = [
  publicRoute('GET announcements', 'read:statuses', list),
  route('POST announcements/:id/dismiss', 'write:accounts', dismiss),
];

/** As in Mastodon, the oldest comes first, and dismissed ones are included. Visitors get none. */
async function list({ context }: Call) {
  const announcements = context.viewerId === null ? [] : await listAnnouncements(context);
  return Promise.all(announcements.toReversed().map((announcement) => toAnnouncement(announcement, context)));
}

async function dismiss({ context, params }: Call) {
  const found = (await listAnnouncements(context)).find(({ place }) => place === params.required('id'));
  await completeWrite(context, dismissAnnouncement(context, { id: orNotFound(found).id }));
  return {};
}
