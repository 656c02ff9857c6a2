import type { EventLog } from '../../../events/event-log.ts';
import { userStreamOf } from '../../../events/ids.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import type { AddressBook } from '../../instance/mail/recipient.ts';
import { markRefused } from './outbox.ts';
import { findAddresses, type OwnedAddress } from './queries.ts';

interface Ports extends Pick<GatewayServices, 'database' | 'caughtUp'> {
  readonly log: Pick<EventLog, 'tail' | 'read'>;
}

const catchUpMs = 1_000;

export function createAddressBook({ database, caughtUp, log }: Ports): AddressBook {
  async function isOutdated({ userId, revision }: OwnedAddress): Promise<boolean> {
    for await (const commits of log.read(userStreamOf(userId)))
      for (const event of commits.flatMap(({ events }) => events)) {
        if (event.type === 'AccountDeleted') return true;
        if ((event.type === 'EmailAddressSet' || event.type === 'EmailAddressRemoved') && event.revision > revision) return true;
      }
    return false;
  }

  return {
    markRefused: (userId, address, refused) => markRefused(database, userId, address, refused),

    async findRecipients(users) {
      const tail = await log.tail();
      const isCaughtUp = tail === undefined || (await caughtUp.waitFor(['network'], tail.position, catchUpMs));
      const recipients: OwnedAddress[] = [];
      // A lagging read model must neither suppress a security notice nor direct it to a former address, so the log decides then.
      for (const owner of await findAddresses(database, users))
        if (!owner.refused && (isCaughtUp || !(await isOutdated(owner)))) recipients.push(owner);
      return recipients;
    },
  };
}
