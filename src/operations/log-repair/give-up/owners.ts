import type { EventLog } from '../../../events/event-log.ts';
import { streamOwner, type StreamName } from '../../../events/ids.ts';
import { handleSetBy } from '../../../network/identity/handles/from-log.ts';

interface Owner {
  name: string;
  isDeleted: boolean;
}

export async function readOwners(streams: Iterable<StreamName>, log: EventLog): Promise<Map<StreamName, Readonly<Owner>>> {
  const owners = new Map<StreamName, Owner>();
  for (const stream of new Set(streams)) {
    const id = streamOwner(stream);
    const owner = { name: id === undefined ? `the site (${stream})` : `account ${id}`, isDeleted: false };
    owners.set(stream, owner);
    for await (const batch of log.read(stream))
      for (const event of batch.flatMap(({ events }) => events)) {
        const handle = handleSetBy(event);
        if (handle) owner.name = `@${handle}`;
        if (event.type === 'ChannelCreated') owner.name = `channel ${id}`;
        if (event.type === 'AccountDeleted') owner.isDeleted = true;
      }
  }
  return owners;
}
