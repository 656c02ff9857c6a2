import { limits } from '../../../config/limits.ts';

// A series of posts that the recipient has not read alerts their devices at its start, and then only as reminders. That follows from the
// posts and the read markers, so nothing has to remember what was sent. Web Push adds a reminder for the end of a series.

/** How many reminders are due after this many milliseconds. */
const remindersAfter = (ageMs: string): string =>
  `((${ageMs}) >= ${limits.firstReminderMs})::int + (${ageMs}) / ${limits.reminderIntervalMs}`;

/** An SQL condition on three times: no reminder has fallen due between the previous post and this one. `began` is that of the first. */
export const needsNoReminder = (began: string, previous: string, current: string): string =>
  `(select ${remindersAfter(`${previous} - series.began`)} = ${remindersAfter(`${current} - series.began`)}
    from (select ${began} as began offset 0) series)`;
