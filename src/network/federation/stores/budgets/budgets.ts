import { LRUCache } from 'lru-cache';
import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { NetworkServices } from '../../../model/context.ts';
import { MinuteCounter } from '../../server/minute-counter.ts';
import { budgetDomainOf } from './domain.ts';
import { addUse, hasFollower, type BudgetKind } from './queries.ts';

declare module '../../server/services.ts' {
  interface Federation {
    readonly budgets: Budgets;
  }
}

type Ports = Pick<NetworkServices, 'database' | 'clock' | 'logger'>;

const followedFreshMs = 60_000;

/** What each domain may cost in a day with things that nobody here asked for. The totals are in PostgreSQL, so all gateways share them. */
export class Budgets {
  /** By subnet, because nobody can verify them. */
  readonly unknownDeletions: MinuteCounter;
  readonly #ports: Ports;
  readonly #sizes: Readonly<Record<BudgetKind, number>>;
  readonly #followedAt = new LRUCache<UserId, number>({ max: 50_000 });

  constructor(ports: Ports, megabytes: number) {
    this.#ports = ports;
    this.unknownDeletions = new MinuteCounter(ports.clock, limits.inboxUnknownDeletionsPerMinuteMax);
    this.#sizes = {
      CONTENT: megabytes * 1024 * 1024,
      REPORTS: Math.ceil(megabytes / limits.budgetMegabytesPerReport),
      MEDIA: megabytes * limits.budgetMediaSecondsPerMegabyte,
    };
  }

  /**
   * Returns false if the budget was used up before. The last charge may exceed it, so that work can be charged once its cost is known. The
   * reserve is as large again.
   */
  async charge(host: string, kind: BudgetKind, amount: number, { withReserve = false } = {}): Promise<boolean> {
    const [domain, size] = [budgetDomainOf(host), this.#sizes[kind]];
    const used = await addUse(this.#ports.database, domain, kind, amount, size, withReserve ? 2 * size : size);
    if (used !== undefined && used >= size && used - amount < size)
      this.#ports.logger.warn({ domain, budget: kind.toLowerCase() }, 'a server has used up its daily budget');
    return used !== undefined;
  }

  /** Whatever comes from a followed account is free. The answer is remembered, so that its posts cost no query. */
  async isFollowed(account: UserId): Promise<boolean> {
    const now = this.#ports.clock.monotonicMs();
    if (now - (this.#followedAt.get(account) ?? -Infinity) < followedFreshMs) return true;
    const isFollowed = await hasFollower(this.#ports.database, account);
    if (isFollowed) this.#followedAt.set(account, now);
    return isFollowed;
  }
}
