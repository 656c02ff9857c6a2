import { accept, parseString, type CommandDefinition, type EventHandlers } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { parseAnnouncementId, type AnnouncementId } from './events.ts';

interface DismissalState {
  dismissedAnnouncements: IdSet | undefined;
}

/** The gateway has checked that the announcement exists, so members cannot accumulate more than the staff publishes. */
type DismissAnnouncement = { readonly type: 'DismissAnnouncement'; readonly announcementId: AnnouncementId };

const dismissAnnouncement: CommandDefinition<DismissAnnouncement, DismissalState, never> = {
  type: 'DismissAnnouncement',
  format: 7,
  parse(body) {
    const announcementId = parseString(body['announcementId'], parseAnnouncementId);
    return announcementId && { type: 'DismissAnnouncement', announcementId };
  },
  fingerprintFields: ({ announcementId }) => [announcementId],
  conflictKey: () => undefined,
  decide: ({ announcementId }, { dismissedAnnouncements }) =>
    dismissedAnnouncements?.has(announcementId) ? accept() : accept({ type: 'AnnouncementDismissed', announcementId }),
};

const initial: DismissalState = { dismissedAnnouncements: undefined };

const handlers: EventHandlers<DismissalState> = {
  AnnouncementDismissed: (state, { announcementId }) => (state.dismissedAnnouncements ??= new IdSet()).add(announcementId),
};

export const announcementCommands = { initial, rejections: [], commands: [dismissAnnouncement], handlers } as const;
