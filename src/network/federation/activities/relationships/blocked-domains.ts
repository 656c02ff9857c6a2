import type { UserId } from '../../../../events/ids.ts';
import { excludesAccount } from '../../../graph/domain-blocks/queries.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import type { Trigger } from '../../delivery/outbox/publisher.ts';
import { federationJobs, type FederatingServices } from '../../server/services.ts';
import { enqueueTasks, type Task } from '../../delivery/tasks/task.ts';
import { endFollows } from '../../stores/actors/end-follows.ts';

export const endBlockedFollowsTask: Task<UserId> = {
  name: 'end follows of blocked domains',
  async run(services, userId) {
    await waitForLogTail(services);
    await endBlockedFollows(services, userId);
  },
};

export const endFollowsWhenDomainBlocked: Trigger = ({ event, user }, services) =>
  event.type === 'DomainBlocked' ? enqueueTasks(services, endBlockedFollowsTask, [{ input: user, host: user, userId: user }]) : undefined;

/** Catches a follow that raced with the block, and a block whose task a restore has lost. */
export const jobs = federationJobs((services) => [
  {
    name: 'enforcement of domain blocks',
    sends: false,
    firstMs: 10_000,
    intervalMs: 3_600_000,
    failure: 'could not end the follows of blocked domains; retrying in an hour',
    async run(signal) {
      const members = await services.database.query<{ user_id: UserId }>({ text: `select distinct user_id from ${live}.domain_blocks` });
      for (const member of members) if (!signal.aborted) await endBlockedFollows(services, member.user_id);
    },
  },
]);

function endBlockedFollows(services: FederatingServices, member: UserId): Promise<void> {
  return endFollows(services, `pair.member = $1 and ${excludesAccount('$1::uuid', 'pair.other')}`, [member]);
}
