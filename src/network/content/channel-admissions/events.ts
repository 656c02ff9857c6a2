import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';

export const channelAdmissionEvents = {
  /** In a new member's stream, in the commit that creates the account: their invitation to the site included this private channel. */
  ChannelAdmissionRequested: defineEvent('ChannelAdmissionRequested', {
    generation: 7,
    fields: { channelId: field.userId, inviterId: field.userId },
    affects: [],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
};
