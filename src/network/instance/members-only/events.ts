import { defineEvent } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';
import { keepStricter } from '../../model/declarations/undo-rule.ts';

export const membersOnlyStream = 'members-only' as StreamName;

const keepMembersOnly = keepStricter('members-only access', (event) => Number(event?.type === 'MembersOnlyEnabled'));

export const membersOnlyEvents = {
  MembersOnlyEnabled: defineEvent('MembersOnlyEnabled', {
    generation: 5,
    fields: {},
    affects: ['cache'],
    ifUndone: keepMembersOnly,
    ifLost: 'precaution',
  }),
  MembersOnlyDisabled: defineEvent('MembersOnlyDisabled', {
    generation: 5,
    fields: {},
    affects: ['cache'],
    ifUndone: keepMembersOnly,
    ifLost: 'precaution',
  }),
};
