import type { EventType } from '../../../events/event-types.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Publisher } from '../outbox/publisher.ts';
import { publicCollection } from '../protocol/document.ts';
import { writeActor } from './actor.ts';

const profileEvents: ReadonlySet<EventType> = new Set([
  'ProfileChanged',
  'AccountLocked',
  'AccountUnlocked',
  'AliasAdded',
  'AliasRemoved',
  'AccountMoved',
  'AccountMoveCanceled',
]);

export const profilePublisher: Publisher<'Update' | 'Delete'> = {
  name: 'profile',
  collect({ event, user }) {
    if (event.type === 'AccountDeleted') return { sender: user, job: 'Delete', broadcast: 'everyone', isRetraction: true };
    return profileEvents.has(event.type) ? { sender: user, job: 'Update', broadcast: 'everyone' } : undefined;
  },
  async write(type, { services, context, actor }) {
    if (type === 'Delete') return { activity: { type, to: [publicCollection], object: actor } };
    const user = await context.loaders.users.load(viewerOf(context));
    return user ? { activity: { type, to: [publicCollection], object: await writeActor(services, user) } } : undefined;
  },
};
