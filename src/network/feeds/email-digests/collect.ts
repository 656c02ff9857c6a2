import { limits } from '../../../config/limits.ts';
import { packEventPosition } from '../../../events/position.ts';
import { msFromNow } from '../../instance/mail/tables.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { CreateSteps } from '../../model/jobs/log-consumer.ts';
import type { UserId } from '../../../events/ids.ts';
import { isSilent } from '../../content/posts/details.ts';
import { causesIn, findRecipients, type Cause, type Reason } from '../notifications/recipients.ts';

/** An event that is addressed to a user, or a new post in a channel. */
type Concerned = readonly { readonly user_id?: UserId; readonly channel_id?: UserId; readonly place: number; readonly time: number }[];

const emailedReasons: readonly Reason[] = ['addressed', 'message', 'channel', 'thread'];

const isSubscriber = (user: string): string =>
  `exists (select from ${live}.digest_subscribers subscriber where subscriber.user_id = ${user})`;

const recorded = 'json_to_recordset($1) as event (user_id uuid, channel_id uuid, place bigint, time bigint)';

/** A post in a channel only starts a digest, and writes nothing for the members who are already waiting for one. */
const selectMembers = `select follower, event.place, time from ${recorded}
  join ${live}.follows on followee = channel_id join ${live}.digest_subscribers chosen on chosen.user_id = follower and includes_channels
  where not exists (select from starling.digests queued where queued.user_id = follower and attempts = 0)`;

/** Starts or extends a digest for each subscriber whom a new event may concern. */
export const steps: CreateSteps<Concerned> = ({ log, database, clock }) => ({
  intervalMs: 15_000,
  after: ['network'],
  // The checkpoint rests while nobody subscribes, so reading starts no earlier than the oldest subscription.
  async resume() {
    const text = `select place::float8 from ${live}.digest_subscribers order by digest_subscribers.place limit 1`;
    const [oldest] = await database.query<{ place: number }>({ name: 'oldest-digest-subscription', text });
    return oldest?.place ?? 'paused';
  },
  async collect(commits) {
    const causes = causesIn(log.id, commits).filter(({ time }) => time > clock.now() - limits.mailKeptMs);
    // Notifications about new posts are not emailed, so their recipients need no query.
    const needed = causes.map((cause) => ({ ...cause, hasFollowersToNotify: false, groupThreads: true }));
    const candidates = await findRecipients({ database, namespace: log.namespace }, needed, { where: isSubscriber });
    const at = ({ position, time }: Cause) => ({ place: packEventPosition(position.commit, position.index), time });
    return [
      ...candidates
        .filter(({ reason }) => emailedReasons.includes(reason))
        .map(({ recipient, cause }) => ({ user_id: recipient, ...at(cause) })),
      ...causes.flatMap((cause) => {
        const { event } = cause;
        const channel = event.type === 'PostCreated' && !isSilent(event) && event.details?.channel;
        return channel ? { channel_id: channel.id, ...at(cause) } : [];
      }),
    ];
  },
  save: (db, concerned) =>
    db.query({
      name: 'collect-digests',
      text: `insert into starling.digests as digest (user_id, first_place, last_place, since, due_at, expires_at)
        select user_id, min(event.place), max(event.place), min(time), ${msFromNow('$2')}, ${msFromNow('$3')}
        from (select user_id, place, time from ${recorded} union all ${selectMembers}) event
        join ${live}.digest_subscribers subscriber using (user_id)
        where event.place > subscriber.place group by user_id
        on conflict (user_id) where attempts = 0
          do update set last_place = excluded.last_place, since = least(digest.since, excluded.since), expires_at = excluded.expires_at`,
      values: [JSON.stringify(concerned), limits.digestDelayMs, limits.mailKeptMs],
    }),
});
