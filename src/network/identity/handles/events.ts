import { defineEvent, type EventOf } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import { addedRows } from '../../model/declarations/loss-rule.ts';
import type { CarryOver } from '../../model/declarations/undo-rule.ts';
import { repeat } from '../../model/declarations/withdrawal.ts';
import { newestFirst } from '../../model/sql/address-name.ts';

/** Stored in `HandleChanged.by`. */
export const commandLineChanger = 'command-line';

const nameKey = (nameId: UserId) => `handle ${nameId}`;

/** Without its claim, a stranger could register the handle that a repeated change gives to an account. Earlier claims show who has had it. */
const keepClaims: CarryOver = { keeps: 'the reservation of handles', carryOver: (undone) => undone };

/** An erased handle is empty. */
const erasableHandle = field.text.as<Handle>().personal();

const keptUnlessForgotten = {
  outlivesStream: true,
  repair: { noneBecause: 'a recovery repeats the later change, and the read models ignore an empty handle' },
} as const;

/** Selects the fields of each `HandleChanged` that has left a row in the schema, with its `owner` and `place`. */
export const selectHandleChanges = (schema: string): string => `
  select user_id as owner, place, version, coalesce(taken.handle, '') as handle, taken.name_id as "nameId",
    nullif(not is_address, false) as "keepsAddress", case when not by_member then '${commandLineChanger}' end as by,
    case when is_rename then coalesce(before.handle, '') end as former,
    case when is_rename then coalesce(before.name_id, taken.name_id) end as "formerId"
  from ${schema}.handles taken join ${schema}.handle_changes using (user_id, place) left join lateral (
    select name_id, handle, place as since from ${schema}.handles other
    where other.user_id = taken.user_id and other.place <= taken.place and other.name_id <> taken.name_id
    order by ${newestFirst('other')} limit 1) before on true
  -- The row of the key is added together with that of the next handle.
  where taken.name_id <> user_id or since is distinct from place`;

export const handleEvents = {
  /** In the stream of a name: the account may take this name, as long as it is still at `version`. See `claims.ts`. */
  HandleClaimed: defineEvent('HandleClaimed', {
    generation: 9,
    fields: { userId: field.userId, version: field.integer, number: field.integer },
    affects: [],
    ifUndone: keepClaims,
    ifLost: { recreate: [addedRows('handle_claims', 'name_id as owner, user_id as "userId", version, number')] },
  }),

  /** The account can no longer complete its claims, because someone else wants the name. */
  HandleClaimsVoided: defineEvent('HandleClaimsVoided', {
    generation: 9,
    fields: { version: field.integer },
    affects: [],
    ifUndone: 'harmless',
  }),

  HandleChanged: defineEvent('HandleChanged', {
    generation: 9,
    fields: {
      version: field.integer,
      handle: erasableHandle,
      nameId: field.userId,
      /** Absent for the first handle of an account whose key was generated. */
      former: erasableHandle.optional(),
      formerId: field.userId.optional(),
      /** Other servers may know another account by this name, so this one keeps the address that it has there. */
      keepsAddress: field.flag,
      /** An operator's id, `serverKeyModerator` or `commandLineChanger`. Absent if the member made the change. */
      by: field.nonEmptyText.optional(),
    },
    affects: ['cache', 'timelines'],
    ifUndone: repeat('username change'),
    ifLost: {
      // A later change that has survived must remain the last one.
      recreate: [
        `select * from (${selectHandleChanges('live')}) change
          where version > coalesce((select max(version) from rebuilt.handle_changes where user_id = owner), 0) order by place`,
      ],
    },
    redaction: {
      keepBecause: 'usernames outlive their account, unless they are forgotten',
      rules: [
        { fields: ['handle'], until: ({ nameId }) => nameKey(nameId), ...keptUnlessForgotten },
        { fields: ['former'], until: ({ formerId }) => (formerId ? nameKey(formerId) : []), ...keptUnlessForgotten },
      ],
    },
  }),

  HandleForgotten: defineEvent('HandleForgotten', {
    generation: 9,
    fields: { nameId: field.userId },
    affects: ['cache'],
    ifUndone: repeat('forgotten username'),
    ifLost: { recreate: [addedRows('handles', 'user_id as owner, name_id as "nameId"', 'handle is null')] },
    redaction: { ends: ({ nameId }) => nameKey(nameId) },
  }),

  HandleChangesSet: defineEvent('HandleChangesSet', {
    generation: 9,
    fields: { allowed: field.boolean },
    affects: [],
    ifUndone: 'harmless',
  }),
};

export type HandleChanged = EventOf<typeof handleEvents, 'HandleChanged'>;
