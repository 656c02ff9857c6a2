import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import type { NetworkServices } from '../../model/context.ts';
import { FollowedSetting } from '../../model/settings/site-setting.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { ChannelRow } from '../../model/values/channel.ts';

interface DefaultChannels {
  readonly ids: readonly UserId[];
  /** Includes former default channels, which keep the members that they were given. Null while it is unknown. */
  readonly everIds: readonly UserId[] | null;
}

const none: DefaultChannels = { ids: [], everIds: [] };

export const defaultChannels = new FollowedSetting({
  stream: 'default-channels',
  events: ['DefaultChannelsSet'],
  initial: none,
  untilLoaded: { ids: [], everIds: null },
  evolve: ({ everIds }, events) => ({
    ids: events.at(-1)!.channelIds,
    everIds: [...new Set([...(everIds ?? []), ...events.flatMap(({ channelIds }) => channelIds)])],
  }),
});

/** Whether the channel may have members who never chose to join it. */
export const wasEverDefault = ({ settings }: Pick<NetworkServices, 'settings'>, { id, access }: ChannelRow): boolean =>
  settings.current(defaultChannels).everIds?.includes(id) ?? access === 'OPEN';

/**
 * The channels that a new member joins now. It reads the log, because another gateway may have changed the list a moment ago.
 * @throws {LogUnavailable}
 */
export async function findDefaultChannels({ systemStreams, database }: Pick<NetworkServices, 'systemStreams' | 'database'>) {
  return withoutInactive(database, (await defaultChannels.read(systemStreams.log)).value.ids);
}

/** A channel that the read model does not have yet stays in the list, so that a rebuild leaves no newcomer out. */
export async function withoutInactive(db: Queryable, ids: readonly UserId[]): Promise<readonly UserId[]> {
  if (ids.length === 0) return ids;
  // A migration can make a default channel private.
  const text = `select user_id as id from ${live}.absences where user_id = any($1::uuid[])
    union all select id from ${live}.channels where id = any($1::uuid[]) and access <> 'OPEN'`;
  const inactive = await db.query<{ id: UserId }>({ name: 'inactive-channels', text, values: [plainArray(ids)] });
  return ids.filter((id) => !inactive.some((row) => row.id === id));
}
