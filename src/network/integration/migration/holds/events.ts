import { limits } from '../../../../config/limits.ts';
import { defineEvent } from '../../../../events/event-types.ts';
import { field } from '../../../../events/fields.ts';
import type { StreamName } from '../../../../events/ids.ts';
import { addedRows } from '../../../model/declarations/loss-rule.ts';
import type { AnyEvent, CarryOver } from '../../../model/declarations/undo-rule.ts';

// A hold is what a row has said about an audience, and what no account or post can show. Its subject may have no stream, so all holds share one.

export const holdsStream = 'migration-holds' as StreamName;

/**
 * - `user`: the user's row was rejected, and may have made them private. The subject is the user's key in the ledger.
 * - `private`: the user is private in the product, whatever their account here is. The subject is the same.
 * - `row`: a channel's row was rejected, or access must stay ended (see `EndedAccess`). The subject is the row's key in the ledger.
 * - `post`: the post has an audience in the product that it cannot get here, such as another channel. The subject is its id.
 */
export const holdKinds = ['user', 'private', 'row', 'post'] as const;

export type HoldKind = (typeof holdKinds)[number];

const keepHolds: CarryOver = {
  keeps: 'the holds on migrated posts',
  eventsPerCommit: 1,
  carryOver: (undone) =>
    holdKinds.flatMap((kind) => {
      const changes = undone.filter((event) => event['kind'] === kind);
      const latest = new Map(changes.flatMap(({ subjects, isHeld }) => (subjects as string[]).map((subject) => [subject, isHeld])));
      const held = [...latest].flatMap(([subject, isHeld]) => (isHeld ? subject : []));
      const events: AnyEvent[] = [];
      while (held.length > 0)
        events.push({ type: 'MigrationHoldsChanged', kind, subjects: held.splice(-limits.migrationRowsMax), isHeld: true });
      return events;
    }),
};

export const holdsGeneration = 9;

export const holdEvents = {
  MigrationHoldsChanged: defineEvent('MigrationHoldsChanged', {
    generation: holdsGeneration,
    fields: { kind: field.oneOf(holdKinds), subjects: field.nonEmptyText.list(), isHeld: field.boolean },
    affects: [],
    ifUndone: keepHolds,
    ifLost: { recreate: [addedRows('migration_holds', `'${holdsStream}' as stream, kind, array[subject] as subjects, true as "isHeld"`)] },
  }),
};
