import { setMaxListeners } from 'node:events';
import { limits } from '../../../config/limits.ts';
import { newCommandId } from '../../../events/ids.ts';
import { groupBy } from '../../../platform/group-by.ts';
import { createLogLimiter } from '../../../platform/log-limiter.ts';
import { repeat } from '../../../platform/repeat.ts';
import { Semaphore } from '../../../platform/semaphore.ts';
import type { FederatingServices } from '../server/services.ts';
import { attemptDelivery, narrowFailure, retryDelayMs, activityDelayMs, type Outcome } from './attempt.ts';
import type { Publisher } from './publisher.ts';
import { OutboxQueue, leaseMs, type LeasedHost, type Pending, type Turn } from './queue.ts';
import { createWriter } from './writer.ts';
import { checkMissingInbox } from './missing-inbox.ts';
import type { DomainRules } from '../domains/rules.ts';
import { hasReader, listFollowersOn } from './audience.ts';
import { followerSyncHeader, writeFollowerDigest } from '../protocol/follower-sync.ts';

const pollMs = 1_000;
const throttleMsMax = 60_000;
/** The end of a follow releases the posts that wait for it, but nothing tells when a slow collector has caught up. */
const heldMsMax = 300_000;
const failingMax = limits.federationHostsAtOnceMax / 8;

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

  constructor(services: FederatingServices, publishers: readonly Publisher<unknown>[]) {
    this.#services = services;
    this.#queue = new OutboxQueue(services.database, newCommandId(services.random));
    this.#write = createWriter(services, publishers);
    this.#logRateLimited = createLogLimiter(services.clock);
    setMaxListeners(0, this.#stopping.signal);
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
    await this.#queue.resumeUnsuspended((host) => rules.allows(host));
    this.#checkedRules = rules;
  }

  /** After an error of our own, the lease runs out and the turn is repeated. */
  async #takeTurn(leased: LeasedHost): Promise<void> {
    const { host } = leased;
    const turn: Turn = { hasDelivered: false };
    try {
      if (this.#services.federation.domains.allows(host)) await this.#sendLanes(leased, turn);
      else await this.#queue.dropNewActivities(host).then(() => (turn.isSuspended = true));
      await this.#queue.release(host, turn);
      // The suspension may have ended during the turn.
      if (turn.isSuspended && this.#services.federation.domains.allows(host)) this.#checkedRules = undefined;
    } catch (error) {
      this.#warn(error);
    }
    this.#turns.delete(host);
    this.#woken.abort();
  }

  async #sendLanes(leased: LeasedHost, turn: Turn): Promise<void> {
    const slots = new Semaphore(leased.failures > 0 ? 1 : limits.federationDeliveriesPerHostMax);
    const lanes = [...groupBy(await this.#queue.next(leased.host), ({ sender }) => sender).values()];
    // Senders take turns at probing a failing host, in case one of their activities is the cause.
    lanes.push(...lanes.splice(0, leased.failures % lanes.length));
    const results = await Promise.allSettled(lanes.map((lane) => slots.run(() => this.#sendInOrder(lane, leased, turn))));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    // A server that works again may also accept what it has refused.
    if (turn.hasDelivered && leased.hasRefused && !leased.isWorking) await this.#queue.retryRetractions(leased.host, null);
  }

  async #sendInOrder(lane: readonly Pending[], host: LeasedHost, turn: Turn): Promise<void> {
    const { signal } = this.#stopping;
    const waitingTopics = new Set<string>();
    for (const pending of lane) {
      if (turn.pauseMs !== undefined || signal.aborted) return;
      if (waitingTopics.has(pending.topic)) continue;
      const outcome = narrowFailure(await this.#send(pending), pending, host, turn);
      if (signal.aborted && outcome.type === 'unavailable') return;
      this.#services.metrics.federationDeliveries.inc({ outcome: outcome.type });
      turn.hasDelivered ||= outcome.type === 'delivered';
      if ('reason' in outcome) turn.error = outcome.reason;
      if (outcome.type === 'retry' || outcome.type === 'held') {
        const delayMs = Math.min(activityDelayMs(pending, outcome.retryAfterMs), outcome.type === 'held' ? heldMsMax : Infinity);
        await this.#queue.postpone(pending, delayMs);
        // The limit may concern only this kind of activity, so the others wait briefly.
        if (outcome.status === 429) return this.#queue.throttle(pending, Math.min(delayMs, throttleMsMax));
        waitingTopics.add(pending.topic);
      } else if (outcome.type === 'unavailable') turn.pauseMs = retryDelayMs(turn.hasDelivered ? 0 : host.failures, outcome.retryAfterMs);
      else if (!(await this.#queue.remove(pending, outcome.type === 'delivered'))) return;
    }
  }

  async #send(pending: Pending): Promise<Outcome> {
    const [{ host, sender, attempts }, { database }] = [pending, this.#queue];
    const prepared = await this.#write(pending);
    if (!prepared || prepared.exceptHost === host) return { type: 'skipped' };
    if (prepared.reveals && !(await hasReader(database, host, prepared.reveals))) return { type: 'skipped' };
    if (await prepared.countsFormerFollower?.(database, host)) {
      if (attempts === 0) await this.#queue.retryRetractions(host, sender);
      return { type: 'held' };
    }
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
