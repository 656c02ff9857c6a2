import { aboutEvents } from './instance/about/events.ts';
import { joiningEvents, registrationEvents } from './identity/registration/events.ts';
import { accountEvents } from './identity/accounts/events.ts';
import { passkeyEvents } from './identity/passkeys/events.ts';
import { identityEvents } from './identity/oidc/events.ts';
import { blockEvents } from './graph/blocks/events.ts';
import { filterEvents } from './graph/filters/events.ts';
import { followedTagEvents } from './graph/followed-tags/events.ts';
import { listEvents } from './feeds/lists/events.ts';
import { privacyEvents } from './identity/privacy/events.ts';
import { followEvents } from './graph/follows/events.ts';
import { lockEvents } from './graph/follow-requests/events.ts';
import { postEvents } from './content/posts/events.ts';
import { editEvents } from './content/edits/events.ts';
import { pollEvents } from './content/polls/events.ts';
import { quoteEvents } from './content/quotes/events.ts';
import { threadEvents } from './content/threads/events.ts';
import { reactionEvents } from './content/reactions/events.ts';
import { moderationEvents } from './moderation/cases/events.ts';
import { messageEvents } from './messaging/direct-messages/events.ts';
import { rateEvents } from './instance/rate-limits/events.ts';
import { reportEvents } from './moderation/reports/events.ts';
import { machineEvents } from '../events/event-types.ts';
import type { EventOf, EventTypes } from '../events/event-types.ts';
import { pinEvents } from './content/pins/events.ts';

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

declare module '../platform/registered.ts' {
  interface Registered {
    event: EventOf<typeof userEvents> | EventOf<typeof aboutEvents> | EventOf<typeof registrationEvents>;
  }
}
