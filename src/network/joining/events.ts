import { defineEvent } from '../../events/event-types.ts';
import type { StreamName } from '../../events/ids.ts';
import { ways } from './ways.ts';
import type { Way } from './ways.ts';

/** Holds nothing but changes of the registration mode, so its last event is the current mode. */
export const registrationStream = 'registration' as StreamName;

export type RegistrationModeChanged = { readonly type: 'RegistrationModeChanged'; readonly mode: Way };

export const registrationEvents = {
  RegistrationModeChanged: defineEvent<RegistrationModeChanged, [Way]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ mode }) => [mode],
    fits: ([mode, ...rest]) => ways.includes(mode as Way) && rest.length === 0,
    fromFields: ([mode]) => ({ type: 'RegistrationModeChanged', mode }),
  }),
};
