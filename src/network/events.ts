import { aboutEvents } from './about/events.ts';
import { joiningEvents, registrationEvents } from './joining/events.ts';
import { accountEvents } from './accounts/events.ts';
import { passkeyEvents } from './passkeys/events.ts';
import { identityEvents } from './identities/events.ts';
import { blockEvents } from './blocks/events.ts';
import { filterEvents } from './filters/events.ts';
import { followedTagEvents } from './followed-tags/events.ts';
import { listEvents } from './lists/events.ts';
import { privacyEvents } from './privacy/events.ts';
import { followEvents } from './follows/events.ts';
import { lockEvents } from './locks/events.ts';
import { postEvents } from './posts/events.ts';
import { editEvents } from './edits/events.ts';
import { pollEvents } from './polls/events.ts';
import { quoteEvents } from './quotes/events.ts';
import { threadEvents } from './threads/events.ts';
import { reactionEvents } from './reactions/events.ts';
import { moderationEvents } from './moderation/events.ts';
import { messageEvents } from './messages/events.ts';
import { rateEvents } from './rates/events.ts';
import { reportEvents } from './reports/events.ts';
import { machineEvents } from '../events/event-types.ts';
import type { EventOf, EventTypes } from '../events/event-types.ts';
import { pinEvents } from './pins/events.ts';

// WHAT HAPPENED: every event that a log can hold. A new event is one entry in `events.ts` of its subject.

const userEvents = {
  ...accountEvents,
  ...passkeyEvents,
  ...identityEvents,
  ...joiningEvents,
  ...followEvents,
  ...lockEvents,
  ...blockEvents,
  ...filterEvents,
  ...followedTagEvents,
  ...listEvents,
  ...privacyEvents,
  ...postEvents,
  ...editEvents,
  ...quoteEvents,
  ...pollEvents,
  ...threadEvents,
  ...reactionEvents,
  ...reportEvents,
  ...rateEvents,
  ...messageEvents,
  ...moderationEvents,
  ...pinEvents,
};

export const eventTypes: EventTypes = { ...userEvents, ...aboutEvents, ...registrationEvents, ...machineEvents };

declare module '../registered.ts' {
  interface Registered {
    event: EventOf<typeof userEvents> | EventOf<typeof aboutEvents> | EventOf<typeof registrationEvents>;
  }
}
