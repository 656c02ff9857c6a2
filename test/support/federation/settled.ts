import { positionParameter } from '../../../src/events/position.ts';
import type { FederatingJobServices } from '../../../src/network/federation/server/services.ts';
import { eventually } from '../wait-for.ts';

type Services = Pick<FederatingJobServices, 'database' | 'logTail'>;

/** See `FederatedSystem.settled`. */
export async function untilSettled(services: Services, { duringOutage } = { duringOutage: false }): Promise<void> {
  await eventually(() => isSettled(services, duringOutage), 'federation is idle', 45_000, 40);
}

/** @throws with what is still pending. */
async function isSettled(services: Services, duringOutage: boolean): Promise<boolean> {
  const tail = (await services.logTail())!;
  const pending = await services.database.query<{ work: string }>({
    text: `select 'events to collect' as work where not exists (select from starling.federation_checkpoints where log_id = $1 and place >= $2)
        union all select 'deliveries to ' || host from starling.federation_peers where failures = 0 and (lease is not null or due_at <= now())
        union all select format('%s for %s after %s attempts', name, host, attempts) from starling.federation_tasks
          where case when attempts = 0 then due_at <= now() else not $3 and due_at <= now() + interval '1 minute' end`,
    values: [tail.logId, positionParameter(tail), duringOutage],
  });
  if (pending.length > 0) throw new Error(pending.map(({ work }) => work).join(', '));
  return (await services.logTail())!.commit === tail.commit;
}
