import { accept, defineCommand, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { parseAnnouncementId } from './events.ts';

interface DismissalState {
  dismissedAnnouncements: IdSet | undefined;
}

/** The gateway has checked that the announcement exists, so members cannot accumulate more than the staff publishes. */
const dismissAnnouncement = defineCommand('DismissAnnouncement', {
  format: 7,
  fields: { announcementId: field.id(parseAnnouncementId) },
  fingerprint: ['announcementId'],
  decide: ({ announcementId }, { dismissedAnnouncements }: DismissalState) =>
    dismissedAnnouncements?.has(announcementId) ? accept() : accept({ type: 'AnnouncementDismissed', announcementId }),
});

const initial: DismissalState = { dismissedAnnouncements: undefined };

const handlers: EventHandlers<DismissalState> = {
  AnnouncementDismissed: (state, { announcementId }) => (state.dismissedAnnouncements ??= new IdSet()).add(announcementId),
};

export const announcementCommands = { initial, rejections: [], commands: [dismissAnnouncement], handlers } as const;
