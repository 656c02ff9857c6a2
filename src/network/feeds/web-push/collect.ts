import { positionParameter, type Position } from '../../../events/position.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { pushTtlSeconds, hasDevice, hasSubscriptions } from './queue.ts';
import { limits } from '../../../config/limits.ts';
import { turnsOnNotifications } from '../../graph/follow-options/events.ts';
import type { CreateSteps } from '../../model/jobs/log-consumer.ts';
import type { JobServices } from '../../model/jobs/job.ts';
import { causesIn, findRecipients, needsReadModel, notifiesThread, type Cause, type Reason } from '../notifications/recipients.ts';
import { channelOf, planReminders, saveReminders, type Plan } from './reminders/collect.ts';

/** The checkpoint does not advance while there are no subscriptions, so the first subscription moves it to the end of the log. */
export async function beginCollecting(database: Queryable, tail: Position | undefined): Promise<void> {
  if (tail === undefined) return;
  await database.query({
    text: `insert into starling.push_checkpoints values ($1, $2)
      on conflict (log_id) do update set place = excluded.place where not exists (select from starling.push_subscriptions)`,
    values: [tail.logId, positionParameter(tail)],
  });
}

/**
 * Browsers are not alerted to reactions and updates. Only the product knows how to word the notification of a record. Notifications
 * about channels go to the browsers that have asked for them.
 */
const devicesByReason: Readonly<Record<Reason, 'all' | 'apps' | 'channels' | 'threads' | 'none'>> = {
  addressed: 'all',
  message: 'all',
  follow: 'all',
  'new-post': 'all',
  reaction: 'apps',
  update: 'apps',
  backdated: 'none',
  record: 'none',
  channel: 'channels',
  thread: 'threads',
};

/** Queues a notification for each device that a new event may concern. */
export const steps: CreateSteps<Plan> = (services) => {
  const { log, database, clock, webPush } = services;
  return {
    // Most recipients follow from the events alone, and `waitForRecipients` waits for the rest.
    after: [],
    resume: async () => ((await hasSubscriptions(database)) ? 'at-checkpoint' : 'paused'),
    async collect(commits) {
      const causes = causesIn(log.id, commits)
        .filter(({ time }) => time > clock.now() - pushTtlSeconds * 1_000)
        .map((cause) => ({ ...cause, groupThreads: true }));
      await waitForRecipients(services, causes);
      const candidates = await findRecipients(services, causes, { where: hasDevice });
      const wanted = candidates.filter(({ reason }) => devicesByReason[reason] !== 'none');
      return planReminders(services, causes, wanted);
    },
    async save(db, { reminders, candidates }) {
      await saveReminders(db, reminders);
      if (candidates.length === 0) return;
      await db.query({
        name: 'collect-pushes',
        text: `insert into starling.pushes (token_hash, place)
          select token_hash, notified.place from unnest($1::uuid[], $2::bigint[], $3::text[], $4::boolean[]) as notified (user_id, place, devices, is_in_series)
          join starling.sessions using (user_id) join starling.push_subscriptions using (token_hash)
          where case devices when 'apps' then subscription ? 'app' when 'channels' then subscription @> '{"channels":true}'
            when 'threads' then subscription @> '{"threads":true,"answers":true}' else true end
            and not (is_in_series and subscription @> '{"threads":true}')
          order by notified.place for key share of push_subscriptions`,
        values: [
          plainArray(candidates.map(({ recipient }) => recipient)),
          plainArray(candidates.map(({ cause }) => positionParameter(cause.position))),
          plainArray(candidates.map(({ reason }) => devicesByReason[reason])),
          plainArray(candidates.map(({ isInSeries }) => String(isInSeries))),
        ],
      });
    },
    onSaved({ reminders, candidates }) {
      if (candidates.length > 0 || reminders.some(({ is_due }) => is_due)) webPush.wake();
    },
  };
};

/**
 * For a post that is neither a reply nor in a channel, the read model only needs the requests to be notified. It must have each of them
 * before the checkpoint passes it.
 */
async function waitForRecipients({ caughtUp }: JobServices, causes: readonly Cause[]): Promise<void> {
  const last = causes.findLast(
    (cause) =>
      turnsOnNotifications(cause.event) ||
      notifiesThread(cause) ||
      channelOf(cause) !== undefined ||
      (cause.event.type !== 'PostCreated' && needsReadModel(cause)),
  );
  if (last && !(await caughtUp.waitFor(['network'], last.position, limits.caughtUpTimeoutMs, true)))
    throw new Error('the read model is behind');
}
