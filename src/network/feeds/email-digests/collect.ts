import { limits } from '../../../config/limits.ts';
import { packEventPosition } from '../../../events/position.ts';
import { msFromNow } from '../../instance/mail/tables.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { CreateSteps } from '../../model/jobs/log-consumer.ts';
import { streamOwner, type UserId } from '../../../events/ids.ts';
import { namedRecipients } from '../notifications/recipients.ts';

type Concerned = readonly { readonly user_id: UserId; readonly place: number; readonly time: number }[];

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
  collect: (commits) =>
    commits
      .filter(({ time }) => time > clock.now() - limits.mailKeptMs)
      .flatMap(({ stream, commit, time, events }) =>
        events.flatMap((event, index) => {
          const [reason, users] = namedRecipients({ event, user: streamOwner(stream)!, time }, log.namespace);
          if (reason !== 'addressed' && reason !== 'message') return [];
          return users.map((user) => ({ user_id: user, place: packEventPosition(commit, index), time }));
        }),
      ),
  save: (db, concerned) =>
    db.query({
      name: 'collect-digests',
      text: `insert into starling.digests as digest (user_id, first_place, last_place, since, due_at, expires_at)
        select user_id, min(event.place), max(event.place), min(time), ${msFromNow('$2')}, ${msFromNow('$3')}
        from json_to_recordset($1) as event (user_id uuid, place bigint, time bigint) join ${live}.digest_subscribers subscriber using (user_id)
        where event.place > subscriber.place group by user_id
        on conflict (user_id) where attempts = 0
          do update set last_place = excluded.last_place, since = least(digest.since, excluded.since), expires_at = excluded.expires_at`,
      values: [JSON.stringify(concerned), limits.digestDelayMs, limits.mailKeptMs],
    }),
});
