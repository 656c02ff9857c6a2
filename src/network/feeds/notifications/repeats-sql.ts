import { limits } from '../../../config/limits.ts';

// A series of posts that the recipient has not read alerts their devices at its start, and then hourly. That follows from the posts and the
// read markers, so nothing has to remember what was sent.

const hour = limits.reminderIntervalMs;

/**
 * A `jsonb` expression for a post that follows an unread one. It takes three times, and `began` is that of the first unread post.
 *
 * - `isQuiet` is for the notification feed, which has no timer. It lets through the first post of each hour of the series.
 * - `awaitsReminder` is for Web Push. The previous post may itself have waited for an hour, so only after two is another alert certainly due.
 */
export const repeatState = (began: string, previous: string, current: string): string =>
  `(select jsonb_strip_nulls(jsonb_build_object('isQuiet', (${previous} - series.began) / ${hour} = (${current} - series.began) / ${hour},
      'awaitsReminder', ${current} - ${previous} < ${2 * hour}))
    from (select ${began} as began offset 0) series)`;
