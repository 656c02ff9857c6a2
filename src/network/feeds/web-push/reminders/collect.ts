import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { positionParameter, type Position } from '../../../../events/position.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import type { JobServices } from '../../../model/jobs/job.ts';
import { isUnread } from '../../notifications/notification.ts';
import { findNotifications } from '../../notifications/queries.ts';
import { notifiesThread, type Candidate, type Cause } from '../../notifications/recipients.ts';
import { findBystanders, type Reminder } from './other-threads.ts';

// A device that groups threads is notified at the first unread post of a series, which is a thread or a channel, and then at most hourly.
//
// The queue has one reminder for each device and series, which announces everything that is unread from its position on. A first unread
// post makes it due at once, and any other within an hour. A row that a sender has leased is about to be deleted, so it no longer counts.

export interface Plan {
  readonly reminders: readonly Reminder[];
  /** `isInSeries` is set if a reminder takes its place on the devices that group threads. */
  readonly candidates: readonly (Candidate & { readonly isInSeries: boolean })[];
}

/** Keeps each statement short. */
const recipientsAtOnce = 500;

export const channelOf = ({ event }: Cause): UserId | undefined => (event.type === 'PostCreated' ? event.details?.channel?.id : undefined);

export async function planReminders(services: JobServices, causes: readonly Cause[], candidates: readonly Candidate[]): Promise<Plan> {
  const { database, log } = services;
  const replies = causes.filter((cause) => notifiesThread(cause) && channelOf(cause) !== undefined);
  const reminders = await findBystanders(services, replies);
  const examined = candidates.filter(({ cause }) => notifiesThread(cause) || channelOf(cause) !== undefined);
  const [inSeries, hidden] = [new Set<Candidate>(), new Set<Candidate>()];
  for (let start = 0; start < examined.length; start += recipientsAtOnce) {
    const part = examined.slice(start, start + recipientsAtOnce);
    const keys = part.map(({ recipient, cause }) => ({ recipient, position: cause.position, groupThreads: true }));
    for (const [index, found] of (await findNotifications(database, log.id, keys)).notifications.entries()) {
      if (found === null) hidden.add(part[index]!);
      if (!found?.seriesId) continue;
      inSeries.add(part[index]!);
      const { recipient, seriesId, position, awaitsReminder } = found;
      reminders.push({ user_id: recipient, series: seriesId, place: positionParameter(position), is_due: !awaitsReminder });
    }
  }
  // The followers of a thread are candidates only for devices that group threads.
  const remaining = candidates.filter((each) => each.reason !== 'thread' || !(inSeries.has(each) || hidden.has(each)));
  return { reminders, candidates: remaining.map((each) => ({ ...each, isInSeries: inSeries.has(each) })) };
}

export async function saveReminders(db: Queryable, reminders: readonly Reminder[]): Promise<void> {
  if (reminders.length === 0) return;
  await db.query({
    text: `insert into starling.pushes as job (token_hash, place, series, due_at)
      select token_hash, reminder.place, series, now() + case when is_due then interval '0' else interval '${limits.reminderIntervalMs} ms' end
      from (select user_id, series, min(place) as place, bool_or(is_due) as is_due
        from json_to_recordset($1) as planned (user_id uuid, series text, place bigint, is_due boolean) group by 1, 2) reminder
      join starling.sessions using (user_id) join starling.push_subscriptions using (token_hash)
      where subscription @> '{"threads":true}' order by reminder.place for key share of push_subscriptions
      on conflict (token_hash, series) where series is not null and attempts = 0
      do update set place = least(job.place, excluded.place), due_at = least(job.due_at, excluded.due_at)
      where excluded.place < job.place or excluded.due_at < job.due_at`,
    values: [JSON.stringify(reminders)],
  });
}

/** 0.6.0 also queues single posts of a series, and has no reminder for one that comes 15 minutes after its start. */
export async function deferToReminder(db: Queryable, recipient: UserId, position: Position): Promise<void> {
  const [found] = (await findNotifications(db, position.logId, [{ recipient, position, groupThreads: true }])).notifications;
  if (found?.seriesId && found.isQuiet && isUnread(found))
    await saveReminders(db, [{ user_id: recipient, series: found.seriesId, place: positionParameter(position) }]);
}
