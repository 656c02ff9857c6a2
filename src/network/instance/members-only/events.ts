import { defineEvent } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';

export const membersOnlyStream = 'members-only' as StreamName;

export const membersOnlyEvents = {
  MembersOnlyEnabled: defineEvent('MembersOnlyEnabled', { generation: 5, fields: {}, affects: ['cache'] }),
  MembersOnlyDisabled: defineEvent('MembersOnlyDisabled', { generation: 5, fields: {}, affects: ['cache'] }),
};
