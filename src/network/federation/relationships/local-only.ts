import type { UserId } from '../../../events/ids.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { isLocalOnly } from '../../identity/privacy/reach.ts';
import { live } from '../../model/live-schema.ts';
import type { Reaction } from '../outbox/publisher.ts';
import { contextFor } from '../server/services.ts';
import { enqueueTasks, type Task } from '../tasks/task.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { shortHash } from '../actors/commands.ts';

/** Ends a local-only user's follows from and to other servers, which sends Reject and Undo. */
export const leaveFediverseTask: Task<UserId> = {
  name: 'leave fediverse',
  async run(services, userId) {
    await waitForLogTail(services);
    const pairs = `(select follower, followee, place from ${live}.follows union all select follower, followee, place from ${live}.follow_requests) pairs`;
    const others = await services.database.query<{ id: UserId; isFollower: boolean; place: string }>({
      text: `select follower as id, true as "isFollower", pairs.place from ${pairs} join ${live}.remote_actors on user_id = follower where followee = $1
        union all select followee, false, pairs.place from ${pairs} join ${live}.remote_actors on user_id = followee where follower = $1`,
      values: [userId],
    });
    if (!(await isLocalOnly(services, userId))) return;
    // Without a viewer, no rate limit applies.
    const context = contextFor(services, null);
    for (const { id, isFollower, place } of others)
      await sendCommand(
        context,
        isFollower ? { type: 'RemoveFollower', followerId: id } : { type: 'UnfollowUser', followeeId: id },
        // Two gateways can run this task at once, and must end each follow only once.
        shortHash(`leave ${id} ${isFollower} ${place}`),
        userId,
      );
  },
};

export const leaveWhenLocalOnly: Reaction = ({ event, user }, services) =>
  event.type === 'PrivacyChosen' && event.choice === 'localOnly' && event.on
    ? enqueueTasks(services, leaveFediverseTask, [{ input: user, host: user, userId: user }])
    : undefined;
