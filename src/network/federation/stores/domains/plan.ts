import { isDeepStrictEqual } from 'node:util';
import type { DomainRules, RuleEvent } from './rules.ts';
import { limits } from '../../../../config/limits.ts';
import { isStricter, parseDomain, type DomainRule } from '../../../../text/domain-rule.ts';
import { fail, type Result } from '../../../model/result.ts';
import { cleanLine } from '../../protocol/vocabulary/text.ts';

export interface RuleChange {
  readonly set?: readonly DomainRule[] | null | undefined;
  readonly remove?: readonly string[] | null | undefined;
  readonly allowList?: boolean | null | undefined;
  /** For imports: someone else's list must neither replace a rule nor exempt a subdomain from one. */
  readonly keepExisting?: boolean | null | undefined;
}

/** Returns the events that make the change, and the rules that result. */
export function planChange(before: DomainRules, change: RuleChange): Result<{ events: RuleEvent[]; after: DomainRules }> {
  const after = before.copy();
  const events: RuleEvent[] = [];
  function record(event: RuleEvent): void {
    events.push(event);
    after.apply(event);
  }

  for (const [index, input] of (change.remove ?? []).entries()) {
    const domain = parseDomain(input);
    if (domain === undefined) return fail('domain-invalid', 'remove', String(index));
    if (after.byDomain.has(domain)) record({ type: 'DomainRuleRemoved', domain });
  }
  for (const [index, input] of (change.set ?? []).entries()) {
    const domain = parseDomain(input.domain);
    if (domain === undefined) return fail('domain-invalid', 'set', String(index), 'domain');
    const rule = { ...input, domain, comment: cleanLine(input.comment, limits.domainCommentLengthMax) };
    const isSkipped = change.keepExisting ? isCovered(rule, after.ruleFor(domain)) : isDeepStrictEqual(rule, after.byDomain.get(domain));
    if (!isSkipped) record({ type: 'DomainRuleSet', ...rule });
  }
  if ((change.allowList ?? after.isAllowList) !== after.isAllowList)
    record({ type: change.allowList ? 'AllowListEnabled' : 'AllowListDisabled' });
  return after.byDomain.size > limits.domainRulesMax ? fail('too-many-domain-rules', 'set') : { ok: true, events, after };
}

function isCovered(rule: DomainRule, existing: DomainRule | undefined): boolean {
  return existing !== undefined && (existing.domain === rule.domain || !isStricter(rule.severity, existing.severity));
}
