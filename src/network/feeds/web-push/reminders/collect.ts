import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { positionParameter } from '../../../../events/position.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import type { JobServices } from '../../../model/jobs/job.ts';
import { findNotifications } from '../../notifications/queries.ts';
import { notifiesThread, type Candidate, type Cause } from '../../notifications/recipients.ts';
import { findBystanders, type Reminder } from './other-threads.ts';

// A quiet post alerts nobody, and only a later post of its series would. If none comes, a reminder does: a row in the queue that is not
// due yet. A device has one for each series, with the position of the first quiet post. Each further one postpones it, and it is canceled
// when the series alerts by itself. A row that a sender has leased is about to be deleted, so it no longer counts.

export interface Plan {
  /** To be queued at once. */
  readonly candidates: readonly Candidate[];
  readonly canceled: readonly Reminder[];
  readonly ofSeries: readonly Reminder[];
  readonly ofOtherThreads: readonly Reminder[];
}

/** Keeps each statement short. */
const recipientsAtOnce = 500;

export const channelOf = ({ event }: Cause): UserId | undefined => (event.type === 'PostCreated' ? event.details?.channel?.id : undefined);

export async function planReminders(
  { database, log }: JobServices,
  causes: readonly Cause[],
  candidates: readonly Candidate[],
): Promise<Plan> {
  const inSeries = candidates.filter(({ reason, cause }) => reason === 'thread' || channelOf(cause) !== undefined);
  const omitted = new Set<Candidate>();
  const [canceled, ofSeries] = [new Map<string, Reminder>(), new Map<string, Reminder>()];
  for (let start = 0; start < inSeries.length; start += recipientsAtOnce) {
    const part = inSeries.slice(start, start + recipientsAtOnce);
    const keys = part.map(({ recipient, cause }) => ({ recipient, position: cause.position, groupThreads: true }));
    for (const [index, found] of (await findNotifications(database, log.id, keys)).notifications.entries()) {
      // The other candidates also concern devices that do not group threads.
      if (part[index]!.reason === 'thread' && (found === null || found.isQuiet)) omitted.add(part[index]!);
      if (!found?.seriesId) continue;
      const key = `${found.recipient} ${found.seriesId}`;
      const reminder = { user_id: found.recipient, series: found.seriesId, place: positionParameter(found.position) };
      if (found.isQuiet) ofSeries.set(key, ofSeries.get(key) ?? reminder);
      else {
        ofSeries.delete(key);
        canceled.set(key, reminder);
      }
    }
  }
  const replies = causes.filter((cause) => notifiesThread(cause) && channelOf(cause) !== undefined);
  return {
    candidates: candidates.filter((candidate) => !omitted.has(candidate)),
    canceled: [...canceled.values()],
    ofSeries: [...ofSeries.values()],
    ofOtherThreads: await findBystanders(database, replies),
  };
}

const withSessions = `json_to_recordset($1) as reminder (user_id uuid, series text, place bigint) join starling.sessions using (user_id)`;
const interval = (ms: number): string => `interval '${ms} ms'`;

const insertSql = (delayMs: number): string => `insert into starling.pushes as job (token_hash, place, series, due_at)
  select token_hash, reminder.place, series, now() + ${interval(delayMs)} from ${withSessions} join starling.push_subscriptions using (token_hash)
  where subscription @> '{"threads":true}' for key share of push_subscriptions
  on conflict (token_hash, series) where series is not null and attempts = 0`;

const cancelSql = `delete from starling.pushes job using ${withSessions}
  where (job.token_hash, job.series) = (sessions.token_hash, reminder.series) and job.attempts = 0`;

const postponeSql = `${insertSql(limits.firstReminderMs)}
  do update set due_at = least(excluded.due_at, job.created_at + ${interval(limits.reminderIntervalMs)})`;

const addSql = `${insertSql(limits.reminderIntervalMs)} do nothing`;

export async function saveReminders(db: Queryable, { canceled, ofSeries, ofOtherThreads }: Plan): Promise<void> {
  const run = async (text: string, rows: readonly Reminder[]) => rows.length > 0 && db.query({ text, values: [JSON.stringify(rows)] });
  await run(cancelSql, canceled);
  await run(postponeSql, ofSeries);
  await run(addSql, ofOtherThreads);
}
