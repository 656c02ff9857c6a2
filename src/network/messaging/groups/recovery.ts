import type { UserId } from '../../../events/ids.ts';
import type { Restriction, UndoRuleChoice } from '../../model/declarations/undo-rule.ts';
import type { GroupChange } from './change.ts';

const departures: Restriction = {
  describe: () => ({ noun: 'ended group membership' }),
  carryOver: (undone, _, others) =>
    undone.flatMap((event) => {
      const members = others.membersBefore(event['messageId'] as string);
      return members ? { ...event, to: (event['to'] as UserId[]).filter((id) => members.has(id)) } : [];
    }),
};

/** Whoever left a group or was removed from it stays out. */
export const keepDepartures: UndoRuleChoice = (message) => {
  const kind = (message['change'] as GroupChange | undefined)?.kind;
  return kind === 'leave' || kind === 'remove' ? departures : 'harmless';
};
