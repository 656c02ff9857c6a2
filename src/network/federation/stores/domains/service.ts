import { catchUp, authorizeOperator, isCommandLine, type Caller } from '../../../identity/roles/caller.ts';
import { limits } from '../../../../config/limits.ts';
import { toDomainSearch, type DomainRule } from '../../../../text/domain-rule.ts';
import { rethrowAsApiError } from '../../../model/settings/append-failure.ts';
import type { Result } from '../../../model/result.ts';
import { domainEventsPerCommit } from './events.ts';
import { measureImpact, type Impact } from './impact.ts';
import { planChange, type RuleChange } from './plan.ts';
import { domainRulesSetting, type DomainRules } from './rules.ts';
import type { Stored } from '../../../model/settings/site-setting.ts';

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
export async function loadRules(caller: Caller): Promise<DomainRules> {
  return (await readRules(caller)).value;
}

function readRules(caller: Caller): Promise<Stored<DomainRules>> {
  return isCommandLine(caller)
    ? domainRulesSetting.read(caller.services.systemStreams.log)
    : caller.services.settings.refresh(domainRulesSetting);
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
  let stored = await readRules(caller);
  const plan = planChange(stored.value, change);
  if (!plan.ok) return plan;
  const outcome = { changes: plan.events.length, impact: await measureImpact(database, stored.value, plan.after) };
  if (change.dryRun) return { ok: true, ...outcome };
  // Each event is valid in any state, so the last of two concurrent changes wins.
  while (plan.events.length > 0) {
    const events = plan.events.splice(0, domainEventsPerCommit);
    stored = await domainRulesSetting.change(caller.services.systemStreams, () => events, stored).catch(rethrowAsApiError);
  }
  return { ok: true, ...outcome };
}
