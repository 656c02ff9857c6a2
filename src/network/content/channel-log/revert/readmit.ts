import type { FollowOptions } from '../../../graph/follow-options/events.ts';
import type { NetworkServices } from '../../../model/context.ts';
import type { UserId } from '../../../../events/ids.ts';
import { completeAdmissionsTo } from '../../channel-admissions/complete.ts';
import { live } from '../../../model/sql/live-schema.ts';

/** Completes the admissions that a revert has begun, and turns the members' former options on again. */
export async function readmit(services: NetworkServices, channelId: UserId, userIds: readonly string[]): Promise<void> {
  const kept = await services.database.query<{ userId: UserId; options: Partial<FollowOptions> }>({
    text: `select user_id as "userId", json_object_agg(option, true) as options
      from ${live}.kept_channel_options join ${live}.channel_admissions using (channel_id, user_id)
      where channel_id = $1 and user_id = any($2::uuid[]) group by user_id`,
    values: [channelId, userIds],
  });
  await completeAdmissionsTo(services, channelId, userIds);
  await Promise.all(
    kept.map(({ userId, options }) => services.commands.send(userId, { type: 'SetFollowOptions', followeeId: channelId, ...options })),
  );
}
