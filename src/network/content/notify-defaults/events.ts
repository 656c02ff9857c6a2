import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';

/** `NEW_MEMBERS` applies only to the memberships that begin after the event. */
const notifyDefaults = ['OFF', 'NEW_MEMBERS', 'ON'] as const;
export type NotifyDefault = (typeof notifyDefaults)[number];

export const notifyDefaultField = field.oneOf(notifyDefaults);

export const notifyDefaultEvents = {
  /** Sets the option `notify` for the members who have not chosen it themselves. Without this event, it is off. */
  ChannelNotifyDefaultSet: defineEvent('ChannelNotifyDefaultSet', {
    generation: 8,
    fields: { setting: notifyDefaultField },
    affects: [],
    ifUndone: 'harmless',
  }),
};
