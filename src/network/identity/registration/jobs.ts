import type { Jobs } from '../../model/jobs/job.ts';
import { invitationExpiry } from './invitations/expiry.ts';

export const jobs: Jobs = (services) => [
  {
    name: 'registration mode',
    sends: false,
    intervalMs: 60_000,
    failure: 'could not synchronize the registration mode with the event log; retrying every minute',
    prepare: () => services.registrationMode.synchronize(),
    run: () => services.registrationMode.synchronize(),
  },
  invitationExpiry(services),
];
