import type { EventType } from '../../../events/event-types.ts';

export interface Rate {
  readonly type: string;
  readonly amount: number;
  readonly perSecond: number;
  readonly peakPerSecond: number;
}

/** All other types are private, including new ones: on a small site, a rising count can reveal who did what. */
const publicTypes: ReadonlySet<string> = new Set<EventType>([
  'RunStarted',
  'RunEnded',
  'CommandNoted',
  'UserRegistered',
  'ProfileChanged',
  'PasswordChanged',
  'SessionsEnded',
  'AccountSuspended',
  'AccountRestored',
  'AccountDeleted',
  'UserFollowed',
  'UserUnfollowed',
  'PostCreated',
  'PostEdited',
  'PostDeleted',
  'PostPinned',
  'PostUnpinned',
  'PostLiked',
  'PostUnliked',
  'PostReposted',
  'RepostUndone',
]);

/** Adds up the private types under the name `Private`. */
export function mergePrivateRates(rates: readonly Rate[]): readonly Rate[] {
  const hidden = rates.filter(({ type }) => !publicTypes.has(type));
  if (hidden.length === 0) return rates;
  const sum = hidden.reduce((one, other) => ({
    type: '',
    amount: one.amount + other.amount,
    perSecond: one.perSecond + other.perSecond,
    peakPerSecond: Math.max(one.peakPerSecond, other.peakPerSecond),
  }));
  return [...rates.filter((rate) => !hidden.includes(rate)), { ...sum, type: 'Private' }];
}
