import type { DomainEvent } from '../../../../events/event-types.ts';
import { domainRulesStream, type DomainMeasure } from './events.ts';
import type { DomainRule } from '../../../../text/domain-rule.ts';
import { FollowedSetting } from '../../../model/settings/site-setting.ts';

export type RuleEvent = Extract<DomainEvent, { type: (typeof events)[number] }>;

const events = ['DomainRuleSet', 'DomainRuleRemoved', 'AllowListEnabled', 'AllowListDisabled'] as const;

declare module '../../server/services.ts' {
  interface Federation {
    readonly domains: DomainRules;
  }
}

/** The operators' rules for other servers. */
export class DomainRules {
  readonly #rules: Map<string, DomainRule>;
  isAllowList: boolean;

  constructor(isAllowList: boolean, rules?: ReadonlyMap<string, DomainRule>) {
    this.isAllowList = isAllowList;
    this.#rules = new Map(rules);
  }

  get byDomain(): ReadonlyMap<string, DomainRule> {
    return this.#rules;
  }

  copy(): DomainRules {
    return new DomainRules(this.isAllowList, this.#rules);
  }

  /** Call it only on a copy. */
  apply(event: RuleEvent): void {
    if (event.type === 'DomainRuleSet') {
      const { type: _, ...rule } = event;
      this.#rules.set(rule.domain, rule);
    } else if (event.type === 'DomainRuleRemoved') this.#rules.delete(event.domain);
    else this.isAllowList = event.type === 'AllowListEnabled';
  }

  /** A rule covers all ports and subdomains. The most specific one applies. */
  ruleFor(host: string): DomainRule | undefined {
    const labels = host.replace(/\.*(?::\d+)?$/, '').split('.');
    let rule = this.#rules.get(host);
    for (let start = 0; rule === undefined && start < labels.length; start += 1) rule = this.#rules.get(labels.slice(start).join('.'));
    return rule;
  }

  allows(host: string): boolean {
    const severity = this.ruleFor(host)?.severity;
    return this.isAllowList ? severity === 'allow' : severity !== 'suspend';
  }

  /** `domain` is the one in an account's handle, which can differ from its server's. */
  measureFor(server: string, domain: string): DomainMeasure {
    const both = new Set([server, domain].map((host) => this.ruleFor(host)?.severity));
    if (!this.allows(server) || both.has('suspend')) return 'suspend';
    return both.has('limit') ? 'limit' : 'none';
  }
}

export const domainRulesSetting = new FollowedSetting({
  stream: domainRulesStream,
  events,
  initial: new DomainRules(false),
  // An empty allow list.
  untilLoaded: new DomainRules(true),
  evolve(rules, changes) {
    const next = rules.copy();
    for (const change of changes) next.apply(change);
    return next;
  },
});
