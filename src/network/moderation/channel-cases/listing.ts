import type { EventType } from '../../../events/event-types.ts';
import { streamOwner } from '../../../events/ids.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import type { AfterBatchHook } from '../../../projections/tables/create-projection.ts';
import { inSchema } from '../../../projections/tables/table-sql.ts';

const triggers: readonly EventType[] = [
  'ChannelManagerAdded',
  'ChannelManagerRemoved',
  'AccountLimited',
  'AccountUnlimited',
  'AccountSuspended',
  'AccountRestored',
  'AccountDeleted',
];

/** False for a channel without managers, which only a server key can have. */
const hasOnlyRestrictedManagers = `coalesce((select bool_and(
    exists (select from schema.limitations where limitations.user_id = manager.user_id offset 0)
    or exists (select from schema.absences where absences.user_id = manager.user_id offset 0))
  from schema.channel_managers manager where channel_id = channels.id), false)`;

const refresh = `update schema.channels set delisted = not delisted where delisted <> ${hasOnlyRestrictedManagers}`;

/**
 * Keeps a channel out of the public list while all its managers are limited, suspended or deleted. The answer is stored, because a list that
 * checked it would have to skip every channel of a spammer.
 */
export const refreshListing: AfterBatchHook = {
  after: triggers,
  statements(schema, commits) {
    const changed = commits.filter(({ events }) => events.some(({ type }) => triggers.includes(type)));
    const affected = `$1::uuid[] || array(select channel_id from schema.channel_managers where user_id = any($1::uuid[]))`;
    return [
      {
        name: `${schema} refresh channel listing`,
        text: inSchema(`${refresh} and id = any(${affected})`, schema),
        values: [plainArray(changed.flatMap(({ stream }) => streamOwner(stream) ?? []))],
      },
    ];
  },
  afterLoad: refresh,
};
