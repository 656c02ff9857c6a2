import type { EventType, DomainEvent } from '../../../../events/event-types.ts';
import { publicCollection } from '../../protocol/document.ts';
import { profileTopic, type Publisher } from '../../delivery/outbox/publisher.ts';
import { getActor } from '../documents/service.ts';
import { parseActorUri } from '../../protocol/local-uris.ts';

const profileEvents: ReadonlySet<EventType> = new Set([
  'ProfileChanged',
  'HandleChanged',
  // The forgotten handle may have been the address name.
  'HandleForgotten',
  'AccountUnlocked',
  'AliasAdded',
  'AliasRemoved',
  'AccountMoved',
  'AccountMoveCanceled',
]);

/** Other servers must learn of these however long they were out of reach. */
function isRestricting(event: DomainEvent): boolean {
  if (event.type === 'PrivacyChosen') return ['notSuggested', 'indexable'].includes(event.choice);
  return event.type === 'AccountSuspended' || event.type === 'AccountRestored' || event.type === 'AccountLocked';
}

export const profilePublisher: Publisher<'Update' | 'Delete'> = {
  name: 'profile',
  collect({ event, user }) {
    const common = { sender: user, topic: profileTopic, broadcast: 'everyone' } as const;
    if (event.type === 'AccountDeleted') return { ...common, job: 'Delete', isRetraction: true };
    if (isRestricting(event)) return { ...common, job: 'Update', isRetraction: true };
    return profileEvents.has(event.type) ? { ...common, job: 'Update', isState: true } : undefined;
  },
  async write(type, { services, actor }) {
    const object = type === 'Delete' ? actor : await getActor(services, parseActorUri(services.federation.origin, actor)!);
    return object === undefined || object === 'gone' ? undefined : { activity: { type, to: [publicCollection], object } };
  },
};
