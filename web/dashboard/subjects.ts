import { language, t } from '../base/texts.ts';
import type { Rate } from './metrics.ts';

/** The first that fits counts: `PostLiked` is a like. */
const subjects = [
  [/^network$/, t('network')],
  [/^statistics$/, t('statistics')],
  [/timeline/i, t('Timelines')],
  [/notification/i, t('Notifications')],
  [/like/i, t('Likes')],
  [/repost/i, t('Reposts')],
  [/bookmark/i, t('Bookmarks')],
  [/follow/i, t('Follows')],
  [/block|mute/i, t('Blocks and mutes')],
  [/message/i, t('Messages')],
  [/list/i, t('Lists')],
  [/report|decide|appeal|measure|role|suspend|limit/i, t('Moderation')],
  [/post|answer|thread|quote|poll|vote/i, t('Posts')],
  [/user|account|profile|pass|session|identity|recover/i, t('Accounts')],
] as const;

/** The types of commands, events and pushes are English words. In other languages they are added up by subject, the busiest first. */
export function readable(rates: readonly Rate[]): readonly Rate[] {
  if (language === 'en') return rates;
  const sums = new Map<string, number>();
  for (const { type, perSecond } of rates) {
    const subject = subjects.find(([pattern]) => pattern.test(type))?.[1] ?? t('Other');
    sums.set(subject, (sums.get(subject) ?? 0) + perSecond);
  }
  return [...sums].map(([type, perSecond]) => ({ type, perSecond })).toSorted((a, b) => b.perSecond - a.perSecond);
}
