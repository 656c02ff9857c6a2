import type { UserId } from '../../../../events/ids.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isInactive } from '../../../visibility/accounts-sql.ts';
import type { FederatingServices } from '../../server/services.ts';
import { enqueueTasks, type Task } from '../tasks/task.ts';
import type { Trigger } from './publisher.ts';
import { endFollows } from '../../stores/actors/end-follows.ts';

/** A suspended account's server would go on showing it followers-only posts, so its follows end, which sends each Reject. */
export const endFollowsTask: Task<UserId> = {
  name: 'end follows',
  async run(services, followerId) {
    await waitForLogTail(services);
    if (await isShutOut(services, followerId)) await endFollows(services, 'pair.other = $1 and is_followed', [followerId]);
  },
};

export async function endFollowsIfShutOut(services: FederatingServices, userId: UserId): Promise<void> {
  if (await isShutOut(services, userId)) await enqueueTasks(services, endFollowsTask, [{ input: userId, host: userId, userId }]);
}

export const endFollowsWhenSuspended: Trigger = ({ event, user }, services) =>
  event.type === 'AccountSuspended' || (event.type === 'ModerationDecided' && event.measures.includes('SUSPEND'))
    ? endFollowsIfShutOut(services, user)
    : undefined;

/** Whether a remote account is suspended here while its server still gets posts. The suspension of a whole server keeps its follows. */
async function isShutOut({ database, federation: { domains } }: FederatingServices, userId: UserId): Promise<boolean> {
  const [account] = await database.query<{ server: string; host: string; isAutomatic: boolean }>({
    name: 'suspended-remote-account',
    text: `select server, host, exists (select from ${live}.domain_measures where user_id = $1 and measure = 'suspend') as "isAutomatic"
      from ${live}.remote_actors join ${live}.users on users.id = user_id where user_id = $1 and ${isInactive('users.id')}`,
    values: [userId],
  });
  if (account === undefined) return false;
  return !account.isAutomatic || (domains.allows(account.server) && domains.measureFor(account.server, account.host) === 'suspend');
}
