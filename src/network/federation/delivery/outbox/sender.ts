import { limits } from '../../../../config/limits.ts';
import { newCommandId } from '../../../../events/ids.ts';
import { createLogLimiter } from '../../../../platform/log-limiter.ts';
import { repeat } from '../../../../platform/repeat.ts';
import { Semaphore } from '../../../../platform/semaphore.ts';
import type { FederatingServices } from '../../server/services.ts';
import { attemptDelivery, narrowFailure, pauseAfter, activityDelayMs, type Outcome } from './attempt.ts';
import type { Publisher } from './publisher.ts';
import { OutboxQueue, leaseMs, type LeasedHost, type Pause, type Pending, type Turn } from './queue.ts';
import { createWriter } from './writer.ts';
import { checkMissingInbox } from './missing-inbox.ts';
import type { DomainRules } from '../../stores/domains/rules.ts';
import { isBeingRestored } from '../../stores/domains/enforce.ts';
import { findSuspensionStart } from './interruptions.ts';
import { hasReader, listFollowersOn } from './audience.ts';
import { followerSyncHeader, writeFollowerDigest } from '../../protocol/follower-sync.ts';

const pollMs = 1_000;
const throttleMsMax = 60_000;
/** The end of a follow releases the posts that wait for it, but nothing tells when a slow collector has caught up. */
const heldMsMax = 300_000;
const failingMax = limits.federationHostsAtOnceMax / 8;
/** After a failure, this many other activities are tried before the host is paused. */
const probesMax = 2;

/** An activity that found its host unavailable. Either of the two can be the cause. */
interface Failure {
  readonly pending: Pending;
  readonly retryAfterMs: number | undefined;
}

/** Sends queued activities, at least once each. Failing hosts have a share of their own, so they cannot delay the others. */
export class OutboxSender {
  readonly #services: FederatingServices;
  readonly #queue: OutboxQueue;
  readonly #write: ReturnType<typeof createWriter>;
  readonly #turns = new Map<string, LeasedHost & { readonly done: Promise<void> }>();
  readonly #stopping = new AbortController();
  readonly #logRateLimited: ReturnType<typeof createLogLimiter>;
  #woken = new AbortController();
  /** The rules under which suspended hosts were last checked. */
  #checkedRules: DomainRules | undefined;
  /** By host, under those rules. */
  readonly #suspensionStarts = new Map<string, number>();

  constructor(services: FederatingServices, publishers: readonly Publisher<unknown>[]) {
    this.#services = services;
    this.#queue = new OutboxQueue(services.database, newCommandId(services.random));
    this.#write = createWriter(services, publishers);
    this.#logRateLimited = createLogLimiter(services.clock);
  }

  /** Returns a function that stops it. */
  start(): () => Promise<void> {
    this.#services.federation.wakeUps.addEventListener('deliveries', () => this.#woken.abort());
    const running = this.#run();
    const schedule = { intervalMs: leaseMs / 4, failure: 'could not renew the leases of deliveries' };
    const stopRenewing = repeat(this.#services, schedule, async () => this.#turns.size > 0 && this.#queue.renew([...this.#turns.keys()]));
    return async () => {
      this.#stopping.abort(new Error('this node is stopping'));
      this.#woken.abort();
      await running;
      await Promise.all([stopRenewing(), ...[...this.#turns.values()].map(({ done }) => done)]);
    };
  }

  async #run(): Promise<void> {
    while (!this.#stopping.signal.aborted) {
      this.#woken = new AbortController();
      await this.#startTurns().catch((error: unknown) => this.#warn(error));
      await this.#services.clock.sleep(pollMs, this.#woken.signal);
    }
  }

  async #startTurns(): Promise<void> {
    if (this.#services.membersOnly.isOn) return;
    await this.#resumeUnsuspended();
    const failing = [...this.#turns.values()].filter(({ failures }) => failures > 0).length;
    const healthyFree = limits.federationHostsAtOnceMax - failingMax - (this.#turns.size - failing);
    for (const leased of await this.#queue.leaseHosts(healthyFree, failingMax - failing, [...this.#turns.keys()]))
      this.#turns.set(leased.host, { ...leased, done: this.#takeTurn(leased) });
  }

  async #resumeUnsuspended(): Promise<void> {
    const rules = this.#services.federation.domains;
    if (rules === this.#checkedRules) return;
    this.#suspensionStarts.clear();
    await this.#queue.resumeUnsuspended((host) => rules.allows(host));
    this.#checkedRules = rules;
  }

  /** After an error of our own, the lease runs out and the turn is repeated. */
  async #takeTurn(leased: LeasedHost): Promise<void> {
    const { host, wasSuspended } = leased;
    try {
      if (!this.#services.federation.domains.allows(host)) await this.#keepSuspended(leased);
      else if (wasSuspended) await this.#endSuspension(host);
      else await this.#queue.release(host, await this.#sendLanes(leased));
    } catch (error) {
      this.#warn(error);
    }
    this.#turns.delete(host);
    this.#woken.abort();
  }

  async #keepSuspended({ host }: LeasedHost): Promise<void> {
    await this.#queue.dropNews(host, await this.#findSuspensionStart(host));
    await this.#queue.release(host, { hasDelivered: false, isSuspended: true });
    // The suspension may have ended during the turn.
    if (this.#services.federation.domains.allows(host)) this.#checkedRules = undefined;
  }

  /** Activities are written from the current state, so they wait until the host's accounts are no longer hidden. */
  async #endSuspension(host: string): Promise<void> {
    if (await isBeingRestored(this.#services, host)) await this.#queue.repeatTurn(host);
    else await this.#queue.release(host, { hasDelivered: false });
  }

  async #findSuspensionStart(host: string): Promise<number | undefined> {
    const start = this.#suspensionStarts.get(host) ?? (await findSuspensionStart(this.#services.systemStreams.log, host));
    if (start !== undefined) this.#suspensionStarts.set(host, start);
    return start;
  }

  async #sendLanes(leased: LeasedHost): Promise<Turn> {
    const turn: Turn = { hasDelivered: false };
    const failed: Failure[] = [];
    const slots = new Semaphore(leased.failures > 0 ? 1 : limits.federationDeliveriesPerHostMax);
    const lanes = [...Map.groupBy(await this.#queue.next(leased.host), ({ sender }) => sender).values()];
    const results = await Promise.allSettled(lanes.map((lane) => slots.run(() => this.#sendInOrder(lane, leased, turn, failed))));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    if (failed.length > 0) turn.pause = await this.#findCause(leased, turn, failed);
    // A server that works again may also accept what it has refused.
    else if (turn.hasDelivered && leased.hasRefused && !leased.isWorking) await this.#queue.retryLasting(leased.host, null);
    return turn;
  }

  async #sendInOrder(lane: readonly Pending[], host: LeasedHost, turn: Turn, failed: Failure[]): Promise<void> {
    const waitingTopics = new Set<string>();
    for (const pending of lane) {
      if (failed.length > 0 || this.#stopping.signal.aborted) return;
      if (waitingTopics.has(pending.topic)) continue;
      const outcome = narrowFailure(await this.#send(pending), pending, host);
      if (!(await this.#record(pending, outcome, turn, failed))) return;
      if (outcome.type === 'retry' || outcome.type === 'held') waitingTopics.add(pending.topic);
    }
  }

  /** If the host accepts another activity, only those that failed have to wait. Otherwise this returns the host's pause. */
  async #findCause(host: LeasedHost, turn: Turn, failed: Failure[]): Promise<Pause | undefined> {
    const retryAfterMs = Math.max(...failed.map((each) => each.retryAfterMs ?? 0));
    const mayProbe = retryAfterMs === 0 || host.failures > 0;
    const candidates = mayProbe
      ? await this.#queue.findProbes(
          host.host,
          failed.map(({ pending }) => pending),
        )
      : [];
    let probes = 0;
    for (const probe of candidates) {
      if (probes === probesMax || this.#stopping.signal.aborted) break;
      const outcome = await this.#send(probe);
      const mayContinue = await this.#record(probe, outcome, turn, failed);
      if (outcome.type === 'delivered') {
        for (const { pending, retryAfterMs: ms } of failed) await this.#queue.postpone(pending, activityDelayMs(pending, ms));
        return undefined;
      }
      if (!mayContinue) break;
      if ('reason' in outcome) probes += 1;
    }
    return pauseAfter(turn.hasDelivered ? { failures: 0, failingMs: null } : host, failed.length, retryAfterMs);
  }

  /** Returns false if nothing more may be sent for this sender in this turn. */
  async #record(pending: Pending, outcome: Outcome, turn: Turn, failed: Failure[]): Promise<boolean> {
    // Stopping interrupts the request, which says nothing about the host or the activity.
    if (this.#stopping.signal.aborted && 'reason' in outcome && outcome.status === undefined) return false;
    this.#services.metrics.federationDeliveries.inc({ outcome: outcome.type });
    turn.hasDelivered ||= outcome.type === 'delivered';
    if ('reason' in outcome) turn.error = outcome.reason;
    if (outcome.type === 'unavailable') failed.push({ pending, retryAfterMs: outcome.retryAfterMs });
    else if (outcome.type === 'retry' || outcome.type === 'held') {
      const delayMs = Math.min(activityDelayMs(pending, outcome.retryAfterMs), outcome.type === 'held' ? heldMsMax : Infinity);
      await this.#queue.postpone(pending, delayMs);
      // The limit may concern only this kind of activity, so the others wait briefly.
      if (outcome.status === 429) await this.#queue.throttle(pending, Math.min(delayMs, throttleMsMax));
      return outcome.status !== 429;
    } else return this.#queue.remove(pending, outcome.type === 'delivered');
    return true;
  }

  async #send(pending: Pending): Promise<Outcome> {
    const [{ host, sender, attempts }, { database }] = [pending, this.#queue];
    const prepared = await this.#write(pending);
    if (!prepared || prepared.exceptHost === host) return { type: 'skipped' };
    if (await prepared.countsFormerFollower?.(database, host)) {
      if (attempts === 0) await this.#queue.retryLasting(host, sender);
      return { type: 'held' };
    }
    if (prepared.reveals && !(await hasReader(database, host, prepared.reveals))) return { type: 'skipped' };
    const more = prepared.reveals && {
      [followerSyncHeader]: writeFollowerDigest(prepared.signedBy, await listFollowersOn(database, sender!, host)),
    };
    const outcome = await attemptDelivery(this.#services, pending, { ...prepared, more }, this.#stopping.signal);
    await checkMissingInbox(this.#services, pending, outcome).catch((error: unknown) => this.#warn(error));
    return outcome;
  }

  #warn(error: unknown): void {
    this.#logRateLimited(() => this.#services.logger.warn({ error: String(error) }, 'could not deliver to other servers; retrying'));
  }
}
