import { defineEvent, type EventOf } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import { addedRows } from '../../model/declarations/loss-rule.ts';
import type { CarryOver } from '../../model/declarations/undo-rule.ts';
import { repeat } from '../../model/declarations/withdrawal.ts';

/** Stored in `HandleChanged.by`. */
export const commandLineChanger = 'command-line';

const nameKey = (nameId: UserId) => `handle ${nameId}`;

/** Without its claim, a stranger could register the handle that a repeated change gives to an account. */
const keepClaims: CarryOver = { keeps: 'the reservation of handles', carryOver: (undone) => undone.slice(-1) };

/** An erased handle is empty. */
const erasableHandle = field.text.as<Handle>().personal();

const keptUnlessForgotten = {
  outlivesStream: true,
  repair: { noneBecause: 'a recovery repeats the later change, and the read models ignore an empty handle' },
} as const;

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
      recreate: [
        `select id as owner, a.handle, name_id as "nameId", b.handle as former,
            coalesce((select name_id from rebuilt.handles where user_id = id and handle = b.handle), id) as "formerId",
            nullif(a.keeps_address, false) as "keepsAddress",
            (select max(version) from live.handle_changes where user_id = id) as version
          from live.users a join rebuilt.users b using (id) join live.handles on user_id = id and handles.handle = a.handle
          where a.handle <> b.handle`,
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
