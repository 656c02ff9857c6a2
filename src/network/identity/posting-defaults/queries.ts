import type { EventLog } from '../../../events/event-log.ts';
import { userStreamOf, type UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isDefaultChosen } from './events.ts';
import { unrecordedDefaults } from './unrecorded-rows.ts';
import { parseSetting, toSetting, type Setting } from './setting.ts';

// Both functions return the oldest setting first, so the last one with a given name applies.

export async function findSettings(db: Queryable, userId: UserId): Promise<Setting[]> {
  const rows = await db.query<Record<string, unknown>>({
    name: 'posting-defaults',
    text: `select name, value, 0 as place from ${unrecordedDefaults} and user_id = $1
      union all select name, value::jsonb, place from ${live}.posting_defaults where user_id = $1 order by place`,
    values: [userId],
  });
  return rows.flatMap((row) => parseSetting(row) ?? []);
}

/** Reads the user's whole stream. */
export async function readSettingsFromLog(log: Pick<EventLog, 'read'>, userId: UserId): Promise<Setting[]> {
  const settings: Setting[] = [];
  for await (const commits of log.read(userStreamOf(userId)))
    settings.push(...commits.flatMap(({ events }) => events.filter(isDefaultChosen)).map(toSetting));
  return settings;
}
