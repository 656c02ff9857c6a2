import { limits } from '../../../config/limits.ts';
import type { EventLog, RecordedCommit } from '../../../events/event-log.ts';
import {
  comparePositions,
  lastPositionOf,
  packEventPosition,
  positionParameter,
  unpackPosition,
  type Position,
} from '../../../events/position.ts';
import { startOfLog } from '../../../gateway/connections.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { msFromNow } from '../../instance/mail/tables.ts';
import { live } from '../../model/live-schema.ts';
import { recipientsOf } from '../web-push/collect.ts';

export interface CollectPorts extends Pick<GatewayServices, 'database' | 'caughtUp' | 'clock'> {
  readonly log: EventLog;
}

export const readModelWaitMs = 1_000;

/** Starts or extends a digest for each subscriber whom a new event may concern. */
export async function collect(ports: CollectPorts, signal: AbortSignal): Promise<void> {
  const { log, database, caughtUp } = ports;
  // The checkpoint rests while nobody subscribes, so reading starts no earlier than the oldest subscription.
  const [found] = await database.query<{ place: string; start: string | null }>({
    name: 'digest-checkpoint',
    text: `select place, (select greatest(place, checkpoint.place) from ${live}.digest_subscribers order by place limit 1) as start
      from starling.digest_checkpoints checkpoint where log_id = $1`,
    values: [log.id],
  });
  if (found?.start === null) return;
  const tail = (await log.tail())?.position ?? startOfLog(log.id);
  if (found === undefined) return beginAt(ports, tail);
  let checkpoint = unpackPosition(log.id, found.place);
  // The log has lost its latest commits, or was restored from an older backup.
  if (comparePositions(checkpoint, tail) > 0) await advance(ports, checkpoint, tail, []);
  const start = unpackPosition(log.id, found.start);
  if (comparePositions(start, tail) >= 0) return;
  for await (const commits of log.subscribe(start, signal)) {
    const to = lastPositionOf(log.id, commits.at(-1)!);
    if (!(await caughtUp.waitFor(['network'], to, readModelWaitMs, true))) return;
    if (!(await advance(ports, checkpoint, to, commits)) || comparePositions(to, tail) >= 0) return;
    checkpoint = to;
  }
}

/** A new or restored database starts at the end of the log, so nothing old is sent. */
async function beginAt({ database }: CollectPorts, tail: Position): Promise<void> {
  const text = 'insert into starling.digest_checkpoints values ($1, $2) on conflict do nothing';
  await database.query({ text, values: [tail.logId, positionParameter(tail)] });
}

/** Queues the events and moves the checkpoint atomically. Returns false if another gateway moved it first. */
async function advance(
  { log, database, clock }: CollectPorts,
  from: Position,
  to: Position,
  commits: readonly RecordedCommit[],
): Promise<boolean> {
  const recent = commits.filter(({ time }) => time > clock.now() - limits.mailKeptMs);
  const concerned = recent.flatMap(({ commit, time, events }) =>
    events.flatMap((event, index) => {
      const users = event.type === 'UserFollowed' ? [] : recipientsOf(event, time, log.namespace);
      return users.map((user) => ({ user_id: user, place: packEventPosition(commit, index), time }));
    }),
  );
  const moved = await database.query({
    name: 'collect-digests',
    text: `with moved as (update starling.digest_checkpoints set place = $3 where log_id = $1 and place = $2 returning place),
      queued as (insert into starling.digests as digest (user_id, first_place, last_place, since, due_at, expires_at)
        select user_id, min(event.place), max(event.place), min(time), ${msFromNow('$5')}, ${msFromNow('$6')}
        from json_to_recordset($4) as event (user_id uuid, place bigint, time bigint) join ${live}.digest_subscribers subscriber using (user_id)
        where event.place > subscriber.place and exists (select from moved) group by user_id
        on conflict (user_id) where attempts = 0
          do update set last_place = excluded.last_place, since = least(digest.since, excluded.since), expires_at = excluded.expires_at)
      select place from moved`,
    values: [log.id, positionParameter(from), positionParameter(to), JSON.stringify(concerned), limits.digestDelayMs, limits.mailKeptMs],
  });
  return moved.length > 0;
}
