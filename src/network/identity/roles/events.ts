import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { StreamName } from '../../../events/ids.ts';

export const operatorsStream = 'operators' as StreamName;

export const roleEvents = {
  /** Lists all appointed operators, so a gateway needs only the last event. Those in `--operators` are not recorded. */
  OperatorsChanged: defineEvent('OperatorsChanged', {
    generation: 5,
    fields: { operatorIds: field.userId.list() },
    affects: ['cache'],
    ifUndone: { warn: 'operator change' },
  }),
  // The moderator role is recorded in the moderator's own stream.
  RoleGiven: defineEvent('RoleGiven', {
    generation: 4,
    fields: { by: field.userId },
    affects: ['cache', 'subscriptions'],
    ifUndone: 'harmless',
  }),
  RoleTaken: defineEvent('RoleTaken', {
    generation: 4,
    fields: { by: field.userId },
    affects: ['cache', 'subscriptions'],
    ifUndone: { warn: 'role removal' },
  }),
};
