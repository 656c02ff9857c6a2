import type { UserId } from '../../../events/ids.ts';
import type { NetworkServices } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { DecisionId } from './events.ts';
import { notifyUser, type NotificationServices } from './notify.ts';
import type { Jobs, PeriodicJob } from '../../model/jobs/job.ts';
import { expiryJob } from '../../model/jobs/expiry-job.ts';

type Services = NotificationServices & Pick<NetworkServices, 'database' | 'commands' | 'clock'>;

export const jobs: Jobs = (services) => [measureExpiry(services)];

/** Ends limits and suspensions that have expired. */
export function measureExpiry(services: Services): PeriodicJob {
  const { database, commands, clock } = services;
  return expiryJob(clock, {
    name: 'ends of measures',
    // Its notifications wait in queues that have the gate.
    sends: false,
    intervalMs: 60_000,
    failure: 'could not lift expired limits and suspensions; retrying every minute',
    selectNext: () =>
      database.query<{ user: UserId; decisionId: DecisionId; due: number }>({
        text: `select distinct user_id as "user", decision_id as "decisionId", until::float8 as due from ${live}.terms order by due limit 100`,
      }),
    async expire({ user, decisionId }) {
      const { reply } = await commands.send(user, { type: 'EndMeasures', decisionId });
      if (reply.outcome === 'accepted' && !reply.repeated) await notifyUser(services, user, { kind: 'ENDED' });
    },
  });
}
