import type { UserId } from '../../../events/ids.ts';
import type { RateName } from '../../../config/rate-settings.ts';

/** The amount that an action adds to one rate limit counter. */
export interface Charge {
  readonly rate: RateName;
  readonly key: string;
  readonly amount: number;
  /** The recipient. The limit does not apply if they follow the sender, or are in a private channel with them. */
  readonly to?: UserId;
  /** The limit does not apply either if one of these counters shows that the recipient has written back. */
  readonly waivedBy?: readonly string[];
  /** If the limit is exceeded, the action takes place without notifying the recipient. */
  readonly isOptional?: true;
}

export const createCharge = (rate: RateName, user: UserId, amount = 1): Charge => ({ rate, key: `${rate} ${user}`, amount });

/** The separate counter of one type of command. */
export const ownCharge = (type: string, user: UserId): Charge => ({ rate: 'commands', key: `${type} ${user}`, amount: 1 });

const directKey = (from: UserId, to: UserId): string => `${from} ${to}`;
const bystanderKey = (from: UserId, to: UserId): string => `thread ${from} ${to}`;

export function directCharge(from: UserId, to: UserId): Charge {
  return { rate: 'unanswered', key: directKey(from, to), amount: 1, to, waivedBy: [directKey(to, from)] };
}

/**
 * Bystanders have a separate counter, because replying to someone else in a thread does not invite unlimited mentions from every
 * participant.
 */
export function bystanderCharge(from: UserId, to: UserId): Charge {
  return {
    rate: 'unanswered',
    key: bystanderKey(from, to),
    amount: 1,
    to,
    waivedBy: [directKey(to, from), bystanderKey(to, from)],
    isOptional: true,
  };
}
