import { defineEmptyEvent } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';

export const membersOnlyStream = 'members-only' as StreamName;

export type MembersOnlyEnabled = { readonly type: 'MembersOnlyEnabled' };
export type MembersOnlyDisabled = { readonly type: 'MembersOnlyDisabled' };

export const membersOnlyEvents = {
  MembersOnlyEnabled: defineEmptyEvent<MembersOnlyEnabled>('MembersOnlyEnabled', 5),
  MembersOnlyDisabled: defineEmptyEvent<MembersOnlyDisabled>('MembersOnlyDisabled', 5),
};
