import { catchUp, authorizeOperator, isCommandLine, type Caller } from '../../identity/roles/caller.ts';
import { limits } from '../../../config/limits.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { toDomainSearch, type DomainRule } from '../../../text/domain-rule.ts';
import { rethrowAsApiError } from '../../model/append-failure.ts';
import type { Result } from '../../model/result.ts';
import { appendSystemEvent, type SystemStreamPorts } from '../../model/system-stream.ts';
import { domainEventsPerCommit, domainRulesStream } from './events.ts';
import { measureImpact, type Impact } from './impact.ts';
import { planChange, type RuleChange } from './plan.ts';
import { DomainRules } from './rules.ts';

export interface DomainPolicy {
  readonly allowList: boolean;
  /** In alphabetical order. */
  readonly rules: readonly DomainRule[];
}

export interface RuleChangeOutcome {
  readonly changes: number;
  readonly impact: Impact;
}

/** Rules can be prepared before federation is turned on. */
export function loadRules(caller: Caller): Promise<DomainRules> {
  const shared = isCommandLine(caller) ? undefined : caller.services.federation?.domains;
  return (shared ?? new DomainRules(caller.services.systemStreams.log)).refresh();
}

export async function getDomainPolicy(caller: Caller): Promise<DomainPolicy> {
  authorizeOperator(caller);
  const { isAllowList, byDomain } = await loadRules(caller);
  return { allowList: isAllowList, rules: [...byDomain.keys()].toSorted().map((domain) => byDomain.get(domain)!) };
}

export function searchRules(rules: readonly DomainRule[], search: string): DomainRule[] {
  const text = toDomainSearch(search);
  return rules.filter(({ domain }) => domain.includes(text) || text.endsWith(`.${domain}`)).slice(0, limits.pageSizeMax);
}

/** A large change takes several commits. If it is interrupted, repeating it adds the rest. */
export async function changeDomainRules(
  caller: Caller,
  change: RuleChange & { readonly dryRun?: boolean | null },
): Promise<Result<RuleChangeOutcome>> {
  authorizeOperator(caller);
  const { database } = caller.services;
  await catchUp(caller);
  const before = (await loadRules(caller)).copy();
  const plan = planChange(before, change);
  if (!plan.ok) return plan;
  const outcome = { changes: plan.events.length, impact: await measureImpact(database, before, plan.after) };
  if (change.dryRun) return { ok: true, ...outcome };
  await appendAll(caller.services.systemStreams, plan.events).catch(rethrowAsApiError);
  if (!isCommandLine(caller)) await caller.services.federation?.domains.refresh();
  return { ok: true, ...outcome };
}

/** Each event is valid in any state, so the last of two concurrent changes wins. */
async function appendAll(ports: SystemStreamPorts, events: readonly DomainEvent[]): Promise<void> {
  for (let start = 0; start < events.length;) {
    const [first, ...rest] = events.slice(start, start + domainEventsPerCommit);
    if (await appendSystemEvent(ports, domainRulesStream, await ports.log.head(domainRulesStream), first!, ...rest))
      start += domainEventsPerCommit;
  }
}
