import { createAddressBook } from '../../identity/email/address-book.ts';
import type { Jobs } from '../../model/jobs/job.ts';
import { startDigestSender } from './sender.ts';

export const jobs: Jobs = (services, { mail, publicUrl }) => [
  {
    name: 'email digests',
    sends: true,
    start: () => startDigestSender({ ...services, addressBook: createAddressBook(services) }, mail!, publicUrl!).stop,
  },
];
