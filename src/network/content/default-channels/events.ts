import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';

export const defaultChannelEvents = {
  /** The whole list. It can include channels that have been suspended or deleted since. */
  DefaultChannelsSet: defineEvent('DefaultChannelsSet', {
    generation: 7,
    fields: { channelIds: field.userId.list() },
    affects: [],
    ifUndone: 'harmless',
  }),
};
