import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { StreamName } from '../../../events/ids.ts';
import { removedRows } from '../../model/declarations/loss-rule.ts';
import { keepRestriction, type CarryOver } from '../../model/declarations/undo-rule.ts';

export const operatorsStream = 'operators' as StreamName;

const keepRevoked = keepRestriction('revoked moderator role', {
  types: ['RoleGiven', 'RoleTaken'],
  strictness: (event) => Number(event?.type !== 'RoleGiven'),
});

const keepRemovedOperators: CarryOver = {
  keeps: 'the removal of operators',
  carryOver(undone, kept) {
    const [before = [], after = []] = [kept, undone].map((events) => events.at(-1)?.['operatorIds'] as string[] | undefined);
    const operatorIds = before.filter((id) => after.includes(id));
    return operatorIds.length < before.length ? [{ type: 'OperatorsChanged', operatorIds }] : [];
  },
};

export const roleEvents = {
  /** Lists all appointed operators, so a gateway needs only the last event. Those in `--operators` are not recorded. */
  OperatorsChanged: defineEvent('OperatorsChanged', {
    generation: 5,
    fields: { operatorIds: field.userId.list() },
    affects: ['cache'],
    ifUndone: keepRemovedOperators,
    ifLost: 'precaution',
  }),
  // The moderator role is recorded in the moderator's own stream.
  RoleGiven: defineEvent('RoleGiven', {
    generation: 4,
    fields: { by: field.userId },
    affects: ['cache', 'subscriptions'],
    ifUndone: keepRevoked,
    ifLost: 'harmless',
  }),
  RoleTaken: defineEvent('RoleTaken', {
    generation: 4,
    fields: { by: field.userId },
    affects: ['cache', 'subscriptions'],
    ifUndone: keepRevoked,
    ifLost: { recreate: [removedRows('moderators', 'user_id as owner, user_id as "by"')] },
  }),
};
