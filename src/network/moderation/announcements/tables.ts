import type { EventContext } from '../../../projections/tables/table.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import type { AnnouncementSaved } from './events.ts';

const toVersion = ({ announcementId, revision, text, endsAt }: AnnouncementSaved, { time, place }: EventContext) => ({
  id: announcementId,
  revision,
  text,
  ends_at: endsAt,
  saved_at: time,
  saved_place: place,
});

/** A removed announcement keeps a row without text, so that a late retry does not publish it again. Times are in epoch milliseconds. */
export const announcements = readModelTable({
  name: 'announcements',
  columns: {
    id: 'uuid not null',
    place: 'bigint not null',
    published_at: 'bigint not null',
    revision: 'integer not null',
    text: 'text not null',
    ends_at: 'bigint',
    saved_at: 'bigint not null',
    // Identifies the entry of the moderation log that wrote the current text.
    saved_place: 'bigint not null',
    removed: 'boolean not null',
  },
  key: ['id'],
  indexes: { announcements_by_end: '(ends_at) where not removed', announcements_by_entry: '(saved_place)' },
  readsSystemStreams: true,
  addedBy: {
    AnnouncementSaved: (event, context) =>
      event.revision === 1 ? { ...toVersion(event, context), published_at: context.time, removed: false } : [],
  },
  changedBy: {
    AnnouncementSaved: (event, context) => (event.revision === 1 ? [] : toVersion(event, context)),
    AnnouncementRemoved: ({ announcementId }) => ({ id: announcementId, text: '', removed: true }),
  },
  onAccountDeletion: { keepBecause: 'announcements belong to the site, and do not name their author' },
});

export const dismissals = readModelTable({
  name: 'announcement_dismissals',
  columns: { user_id: 'uuid not null', announcement_id: 'uuid not null', place: 'bigint not null' },
  key: ['user_id', 'announcement_id'],
  addedBy: { AnnouncementDismissed: ({ announcementId }, { user }) => ({ user_id: user, announcement_id: announcementId }) },
  onAccountDeletion: { deleteBy: ['user_id'] },
});
