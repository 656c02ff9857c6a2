import type { UserId } from '../../../../events/ids.ts';
import { isLocalOnly } from '../../../identity/privacy/reach.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { Trigger } from '../../delivery/outbox/publisher.ts';
import { enqueueTasks, type Task } from '../../delivery/tasks/task.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { endFollows } from '../../stores/actors/end-follows.ts';

/** Ends a local-only user's follows from and to other servers, which sends Reject and Undo. */
export const leaveFediverseTask: Task<UserId> = {
  name: 'leave fediverse',
  async run(services, userId) {
    await waitForLogTail(services);
    if (await isLocalOnly(services, userId))
      await endFollows(services, `pair.member = $1 and exists (select from ${live}.remote_actors where user_id = pair.other)`, [userId]);
  },
};

export const leaveWhenLocalOnly: Trigger = ({ event, user }, services) =>
  event.type === 'PrivacyChosen' && event.choice === 'localOnly' && event.on
    ? enqueueTasks(services, leaveFediverseTask, [{ input: user, host: user, userId: user }])
    : undefined;
