import { language, t } from '../base/texts.ts';
import type { Rate } from './metrics.ts';

/** The first match wins, so `PostLiked` counts as a like. */
const subjects = [
  [/^network$/, t('dashboard.readModel.network')],
  [/^search$/, t('dashboard.readModel.search')],
  [/^statistics$/, t('dashboard.readModel.statistics')],
  [/timeline/i, t('dashboard.subject.timelines')],
  [/notification/i, t('notifications.title')],
  [/like/i, t('posts.likes')],
  [/repost/i, t('posts.reposts')],
  [/bookmark/i, t('posts.bookmarks')],
  [/follow/i, t('dashboard.subject.follows')],
  [/block|mute/i, t('dashboard.subject.blocks')],
  [/message/i, t('messages.title')],
  [/list/i, t('lists.title')],
  [/report|decide|appeal|measure|role|suspend|limit/i, t('moderation.title')],
  [/post|answer|thread|quote|poll|vote/i, t('posts.title')],
  [/user|account|profile|pass|session|identity|recover/i, t('dashboard.subject.accounts')],
] as const;

/** Type names are English, so other languages show totals by translated subject instead, highest first. */
export function localizeRates(rates: readonly Rate[]): readonly Rate[] {
  if (language === 'en') return rates;
  const sums = new Map<string, number>();
  for (const { type, perSecond } of rates) {
    const subject = subjects.find(([pattern]) => pattern.test(type))?.[1] ?? t('dashboard.subject.other');
    sums.set(subject, (sums.get(subject) ?? 0) + perSecond);
  }
  return [...sums].map(([type, perSecond]) => ({ type, perSecond })).toSorted((a, b) => b.perSecond - a.perSecond);
}
