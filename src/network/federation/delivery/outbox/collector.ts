import type { RecordedCommit } from '../../../../events/event-log.ts';
import { streamOwner, type UserId } from '../../../../events/ids.ts';
import { packEventPosition } from '../../../../events/position.ts';
import { membersOnlySetting } from '../../../instance/members-only/setting.ts';
import type { FederatingJobServices } from '../../server/services.ts';
import { noteCollected, readQuietUntil, readResending, type Resending } from './checkpoint.ts';
import { insertDeliveries, type Queued } from './enqueue.ts';
import { limitToCopies } from './interruptions.ts';
import type { Logged, Publisher, Trigger } from './publisher.ts';
import type { ConsumerSteps } from '../../../model/jobs/log-consumer.ts';
import { readProgress, type Progress } from './progress.ts';
import { contactsOf, restoreReach, forgetReach, type Contact } from './reach.ts';
import { createsRemovedPost } from '../../../content/posts/created-removed.ts';

export interface Collected {
  readonly queued: readonly Queued[];
  readonly deletedAccounts: readonly UserId[];
  /** These two are set only for commits that are read again. */
  readonly contacts?: readonly Contact[];
  readonly progress?: Progress;
}

/** Queues the deliveries that follow from each event. After the queue was lost, it reads the log again, and repeats no news. */
export function collectorSteps(
  services: FederatingJobServices,
  publishers: readonly Publisher<unknown>[],
  triggers: readonly Trigger[],
): ConsumerSteps<Collected> {
  async function findOutgoing(logged: Logged): Promise<Queued[]> {
    const queued: Queued[] = [];
    for (const publisher of publishers) {
      const outgoing = [(await publisher.collect(logged, services)) ?? []].flat();
      for (const each of outgoing) queued.push({ ...each, publisher: publisher.name, place: logged.place, time: logged.time });
    }
    return queued;
  }

  async function collectNew(events: readonly Logged[]): Promise<Queued[]> {
    const outgoing: Queued[] = [];
    for (const logged of events) {
      for (const trigger of triggers) await trigger(logged, services);
      outgoing.push(...(await findOutgoing(logged)));
    }
    const firstSent = outgoing.length > 0 ? packEventPosition((await readQuietUntil(services)) + 1, 0) : 0;
    const late = outgoing.filter(({ place }) => place < firstSent);
    return [
      ...(await limitToCopies(services, late.filter(outlastsInterruptions))),
      ...late.filter((each) => each.messageId).map((each) => ({ ...each, isExpired: true })),
      ...outgoing.filter(({ place }) => place >= firstSent),
    ];
  }

  async function collectAgain(events: readonly Logged[], { lacksLedger }: Resending): Promise<Omit<Collected, 'deletedAccounts'>> {
    const [progress, outgoing] = [await readProgress(services), new Array<Queued>()];
    const earliest = progress.behind[0]?.[1] ?? progress.until;
    for (const logged of events) {
      if (lacksLedger) for (const publisher of publishers) await publisher.remember?.(logged, services);
      // The tasks that they had queued were lost too.
      if (logged.time >= progress.until) for (const trigger of triggers) await trigger(logged, services);
      if (logged.time >= earliest) outgoing.push(...(await findOutgoing(logged)));
    }
    const queued = (await limitToCopies(services, outgoing.filter(outlastsInterruptions))).map((each) => ({ ...each, isRepeated: true }));
    return { queued, progress, contacts: events.flatMap((logged) => contactsOf(logged, services.namespace)) };
  }

  return {
    intervalMs: 250,
    commitsMax: 100,
    after: ['network'],
    // The gateway's copy of the setting may be older than the commits of this round.
    resume: async () =>
      (await membersOnlySetting.read(services.log)).value ? 'paused' : packEventPosition(services.federation.firstCommit, 0),
    async collect(commits) {
      const resending = await readResending(services);
      const old = commits.filter(({ commit }) => commit <= resending.until).flatMap(toLogged);
      const fresh = commits.filter(({ commit }) => commit > resending.until).flatMap(toLogged);
      const again = old.length > 0 ? await collectAgain(old, resending) : { queued: [] };
      return {
        ...again,
        queued: [...again.queued, ...(await collectNew(fresh))],
        deletedAccounts: [...old, ...fresh].flatMap(({ event, user }) => (event.type === 'AccountDeleted' ? user : [])),
      };
    },
    async save(db, { queued, deletedAccounts, contacts = [], progress }) {
      await noteCollected(db);
      await restoreReach(db, contacts);
      await insertDeliveries(db, queued, progress);
      await forgetReach(db, deletedAccounts);
    },
    onSaved: ({ queued }) => queued.length > 0 && services.federation.wakeUps.dispatchEvent(new Event('deliveries')),
  };
}

const outlastsInterruptions = ({ isRetraction, isState }: Queued): boolean => Boolean(isRetraction || isState);

/** Leaves out imports, which other servers would show as new. */
function toLogged({ stream, commit, time, events, metadata }: RecordedCommit): Logged[] {
  const user = streamOwner(stream);
  if (user === undefined || metadata?.commandId.startsWith('import:') || createsRemovedPost(events)) return [];
  return events.map((event, index) => ({ event, user, time, place: packEventPosition(commit, index) }));
}
