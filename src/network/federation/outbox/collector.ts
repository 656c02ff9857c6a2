import type { RecordedCommit } from '../../../events/event-log.ts';
import { streamOwner, type UserId } from '../../../events/ids.ts';
import { packEventPosition } from '../../../events/position.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import { membersOnlySetting } from '../../instance/members-only/setting.ts';
import type { FederatingJobServices } from '../server/services.ts';
import { noteCollected, readQuietUntil } from './checkpoint.ts';
import { insertDeliveries, type Queued } from './enqueue.ts';
import type { Logged, Publisher, Reaction } from './publisher.ts';
import type { ConsumerSteps } from '../../model/jobs/log-consumer.ts';

export interface Collected {
  readonly queued: readonly Queued[];
  readonly deletedAccounts: readonly UserId[];
}

/** Queues the deliveries that follow from each event. */
export function collectorSteps(
  services: FederatingJobServices,
  publishers: readonly Publisher<unknown>[],
  reactions: readonly Reaction[],
): ConsumerSteps<Collected> {
  async function findOutgoing(events: readonly Logged[]): Promise<Queued[]> {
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

  return {
    intervalMs: 250,
    commitsMax: 100,
    after: ['network'],
    // The gateway's copy of the setting may be older than the commits of this round.
    resume: async () => ((await membersOnlySetting.read(services.log)).value ? 'paused' : 'at-checkpoint'),
    async collect(commits) {
      const events = commits.flatMap(toLogged);
      const outgoing = await findOutgoing(events);
      const firstSent = outgoing.length > 0 ? packEventPosition((await readQuietUntil(services)) + 1, 0) : 0;
      return {
        queued: outgoing.filter(({ place, isRetraction, isAwaited }) => isRetraction || isAwaited || place >= firstSent),
        deletedAccounts: events.flatMap(({ event, user }) => (event.type === 'AccountDeleted' ? user : [])),
      };
    },
    async save(db, { queued, deletedAccounts }) {
      await noteCollected(db);
      await insertDeliveries(db, queued);
      if (deletedAccounts.length > 0)
        await db.query({
          text: 'delete from starling.federation_reach where user_id = any($1::uuid[])',
          values: [plainArray(deletedAccounts)],
        });
    },
    onSaved: ({ queued }) => queued.length > 0 && services.federation.wakeUps.dispatchEvent(new Event('deliveries')),
  };
}

/** Leaves out imports, which other servers would show as new. */
function toLogged({ stream, commit, time, events, metadata }: RecordedCommit): Logged[] {
  const user = streamOwner(stream);
  if (user === undefined || metadata?.commandId.startsWith('import:')) return [];
  return events.map((event, index) => ({ event, user, time, place: packEventPosition(commit, index) }));
}
