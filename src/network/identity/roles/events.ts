import { defineEvent, defineIdEvent, isId } from '../../../events/event-types.ts';
import type { StreamName, UserId } from '../../../events/ids.ts';

export const operatorsStream = 'operators' as StreamName;

/** Lists all appointed operators, so a gateway needs only the last event. Those in `--operators` are not recorded. */
export type OperatorsChanged = { readonly type: 'OperatorsChanged'; readonly operatorIds: readonly UserId[] };

// The moderator role is recorded in the moderator's own stream.

export type RoleGiven = { readonly type: 'RoleGiven'; readonly by: UserId };
export type RoleTaken = { readonly type: 'RoleTaken'; readonly by: UserId };

export const roleEvents = {
  OperatorsChanged: defineEvent<OperatorsChanged, [readonly UserId[]]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ operatorIds }) => [operatorIds],
    fits: ([ids, ...rest]) => Array.isArray(ids) && ids.every(isId) && rest.length === 0,
    fromFields: ([operatorIds]) => ({ type: 'OperatorsChanged', operatorIds }),
  }),
  RoleGiven: defineIdEvent<RoleGiven>('RoleGiven', 'by', 4),
  RoleTaken: defineIdEvent<RoleTaken>('RoleTaken', 'by', 4),
};
