import type { UserId } from '../../../../events/ids.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { profilePublisher } from '../profiles/publisher.ts';
import { profileTopic, type Outgoing, type Publisher } from '../../delivery/outbox/publisher.ts';

export function suspensionUpdate(sender: UserId): Outgoing<null> {
  return { sender, job: null, topic: profileTopic, broadcast: 'everyone', isRetraction: true };
}

/** Sends the actor of a user whose suspension was changed, which can begin or end its announcement. Queued activities store this name. */
export const suspensionPublisher: Publisher<null> = {
  name: 'suspension',
  collect({ event, user, place }, { database }) {
    if (event.type !== 'ModerationDecided' || !event.measures.includes('SUSPEND')) return undefined;
    const text = `select from ${live}.absences where user_id = $1 and place < $2`;
    return database.query({ text, values: [user, place] }).then((earlier) => earlier.map(() => suspensionUpdate(user)));
  },
  write: (_, writing) => profilePublisher.write('Update', writing),
};
