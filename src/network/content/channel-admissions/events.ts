import { withAddedField } from '../../../events/added-field.ts';
import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';

export const channelAdmissionEvents = {
  /** In a new member's stream, in the commit that creates the account: their invitation to the site included this private channel. */
  ChannelAdmissionRequested: withAddedField(
    7,
    defineEvent('ChannelAdmissionRequested', {
      version: 2,
      generation: 8,
      fields: {
        channelId: field.userId,
        inviterId: field.userId,
        /** Set if the invitation belongs to a link to the channel. */
        linkCode: field.nonEmptyText.optional(),
      },
      affects: [],
      ifUndone: 'harmless',
      redaction: { placeholder: true },
    }),
  ),
};
