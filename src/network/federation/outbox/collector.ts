import { limits } from '../../../config/limits.ts';
import type { RecordedCommit } from '../../../events/event-log.ts';
import { streamOwner } from '../../../events/ids.ts';
import { lastPositionOf, packEventPosition, type Position } from '../../../events/position.ts';
import { repeat } from '../../../platform/repeat.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import { readMembersOnly } from '../../instance/members-only/setting.ts';
import type { FederatingServices } from '../server/services.ts';
import { beginDelivering, moveDeliveryCheckpoint, readDeliveryCheckpoint } from './checkpoint.ts';
import { insertDeliveries, type Queued } from './enqueue.ts';
import type { Logged, Publisher, Reaction } from './publisher.ts';

const intervalMs = 250;
/** Bounds the rows that one transaction inserts. */
const commitsPerStep = 100;

/** Follows the log and queues deliveries. Every node runs one. Rows and checkpoint commit together, so each event is queued once. */
export function startCollector(
  services: FederatingServices,
  publishers: readonly Publisher<unknown>[],
  reactions: readonly Reaction[],
): () => Promise<void> {
  const { log } = services.systemStreams;
  let collectedUpTo: number | undefined;

  async function round(signal: AbortSignal): Promise<void> {
    const tail = await services.logTail();
    if (tail === undefined || tail.commit === collectedUpTo) return;
    const [checkpoint, membersOnly] = await Promise.all([readDeliveryCheckpoint(services), readMembersOnly(log)]);
    if (checkpoint === undefined) return beginDelivering(services);
    const isBehind = !membersOnly.isOn && checkpoint.position.commit < tail.commit;
    if (!isBehind || (await collectBetween(checkpoint.position, tail, Math.max(checkpoint.quietUntil, membersOnly.commit), signal)))
      collectedUpTo = tail.commit;
  }

  async function collectBetween(start: Position, tail: Position, quietUntil: number, signal: AbortSignal): Promise<boolean> {
    let from = start;
    for await (const batch of log.subscribe(from, signal)) {
      // Later commits may have made the site members-only.
      const remaining = batch.filter(({ commit }) => commit <= tail.commit);
      while (remaining.length > 0) {
        const commits = remaining.splice(0, commitsPerStep);
        const to = lastPositionOf(log.id, commits.at(-1)!);
        if (!(await services.caughtUp.waitFor(['network'], to, limits.caughtUpTimeoutMs, true))) return false;
        if (!(await step(from, to, commits, quietUntil))) return false;
        from = to;
      }
      if (from.commit >= tail.commit) return true;
    }
    return false;
  }

  async function step(from: Position, to: Position, commits: readonly RecordedCommit[], quietUntil: number): Promise<boolean> {
    const events = commits.flatMap(toLogged);
    const queued = (await collect(events)).filter(
      ({ place, isRetraction, isAwaited }) => isRetraction || isAwaited || place >= packEventPosition(quietUntil + 1, 0),
    );
    const deleted = events.flatMap(({ event, user }) => (event.type === 'AccountDeleted' ? user : []));
    const hasMoved = await services.database.transaction({}, async (db) => {
      if (!(await moveDeliveryCheckpoint(db, from, to))) return false;
      await insertDeliveries(db, queued);
      if (deleted.length > 0)
        await db.query({ text: 'delete from starling.federation_reach where user_id = any($1::uuid[])', values: [plainArray(deleted)] });
      return true;
    });
    if (queued.length > 0) services.federation.wakeUps.dispatchEvent(new Event('deliveries'));
    return hasMoved;
  }

  async function collect(events: readonly Logged[]): Promise<Queued[]> {
    const queued: Queued[] = [];
    for (const logged of events) {
      for (const react of reactions) await react(logged, services);
      for (const publisher of publishers) {
        const outgoing = [(await publisher.collect(logged, services)) ?? []].flat();
        for (const each of outgoing) queued.push({ ...each, publisher: publisher.name, place: logged.place, time: logged.time });
      }
    }
    return queued;
  }

  return repeat(services, { intervalMs, failure: 'could not queue activities for other servers; retrying' }, round);
}

/** Leaves out imports, which other servers would show as new. */
function toLogged({ stream, commit, time, events, metadata }: RecordedCommit): Logged[] {
  const user = streamOwner(stream);
  if (user === undefined || metadata?.commandId.startsWith('import:')) return [];
  return events.map((event, index) => ({ event, user, time, place: packEventPosition(commit, index) }));
}
