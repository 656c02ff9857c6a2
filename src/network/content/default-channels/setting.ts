import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import type { NetworkServices } from '../../model/context.ts';
import { FollowedSetting } from '../../model/settings/site-setting.ts';
import { live } from '../../model/sql/live-schema.ts';

const none: readonly UserId[] = [];

export const defaultChannels = new FollowedSetting({
  stream: 'default-channels',
  events: ['DefaultChannelsSet'],
  initial: none,
  untilLoaded: none,
  fromLast: ({ channelIds }) => channelIds,
});

/**
 * The channels that a new member joins now. It reads the log, because another gateway may have changed the list a moment ago.
 * @throws {LogUnavailable}
 */
export async function findDefaultChannels({ systemStreams, database }: Pick<NetworkServices, 'systemStreams' | 'database'>) {
  return withoutInactive(database, (await defaultChannels.read(systemStreams.log)).value);
}

/** A channel that the read model does not have yet stays in the list, so that a rebuild leaves no newcomer out. */
export async function withoutInactive(db: Queryable, ids: readonly UserId[]): Promise<readonly UserId[]> {
  if (ids.length === 0) return ids;
  const text = `select user_id as id from ${live}.absences where user_id = any($1::uuid[])`;
  const inactive = await db.query<{ id: UserId }>({ name: 'inactive-channels', text, values: [plainArray(ids)] });
  return ids.filter((id) => !inactive.some((row) => row.id === id));
}
