import type { AnyEvent, CarryOver, Restriction, Withdrawal } from '../../model/declarations/undo-rule.ts';
import { repeat } from '../../model/declarations/withdrawal.ts';

export const keepDeleted: Withdrawal = { ...repeat(), describe: (_, isChannel) => ({ noun: isChannel ? 'deletion' : 'account deletion' }) };

/** Added login methods stay too, because each may replace a removed one, without which its user would be locked out. */
export const keepLoginChange = repeat('login change');

/** The source's rows of sessions may be older than its log. */
export const keepLoggedOut: CarryOver = { keeps: 'the end of sessions', carryOver: (undone) => undone };

const nouns: Readonly<Record<string, string>> = {
  AccountSuspended: 'suspension',
  AccountRestored: 'lifted suspension',
  AccountLimited: 'account limit',
  AccountUnlimited: 'lifted limit',
  ModerationDecided: 'moderation decision',
  AppealMade: 'appeal',
};

const isSuspended = (events: readonly AnyEvent[]): boolean =>
  events.findLast(({ type }) => type === 'AccountSuspended' || type === 'AccountRestored')?.type === 'AccountSuspended';

/** A restoration stays too, because the suspension may have been the beginning of a migration's deletion. */
export const keepChannelStanding: Restriction = {
  describe: ({ type }) => (type === 'ChannelModerated' ? undefined : { noun: nouns[type]! }),
  carryOver(undone, kept) {
    const last = undone.findLastIndex(({ type }) => type !== 'ChannelModerated');
    // The event before it names the moderator.
    return last >= 0 && isSuspended(undone) !== isSuspended(kept) ? undone.slice(Math.max(0, last - 1), last + 1) : [];
  },
};

const measures = [
  { name: 'SUSPEND', imposedBy: 'AccountSuspended', liftedBy: 'AccountRestored' },
  { name: 'LIMIT', imposedBy: 'AccountLimited', liftedBy: 'AccountUnlimited' },
] as const;

/** An account's suspensions and limits stay together with the decisions behind them, so that they can still expire and be appealed. */
export const keepStanding: Withdrawal = {
  outlastsImport: true,
  describe: ({ type }) => (nouns[type] === undefined ? undefined : { noun: nouns[type] }),
  repeat({ kept }) {
    const inForce = new Set<string>();
    const decisions = new Set<unknown>();

    function apply(event: AnyEvent): AnyEvent[] {
      const { type, decisionId } = event;
      if (type === 'ModerationDecided') {
        decisions.add(decisionId);
        // The decision had no effect of its own if an earlier one, to which the operator objects, was in force.
        const imposed = measures.filter(({ name }) => (event['measures'] as string[]).includes(name));
        return [event, ...imposed.flatMap(({ imposedBy }) => apply({ type: imposedBy }))];
      }
      const measure = measures.find(({ imposedBy, liftedBy }) => type === imposedBy || type === liftedBy);
      if (measure === undefined)
        return decisionId === undefined || decisionId === 'command-line' || decisions.has(decisionId) ? [event] : [];
      if (type === measure.liftedBy) return inForce.delete(measure.name) ? [event] : [];
      if (inForce.has(measure.name)) return [];
      inForce.add(measure.name);
      return [event];
    }

    for (const event of kept) apply(event);
    return apply;
  },
};
