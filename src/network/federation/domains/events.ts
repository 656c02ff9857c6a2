import type { StreamName } from '../../../events/ids.ts';
import { defineEmptyEvent, defineEvent, defineIdEvent } from '../../../events/event-types.ts';

export const domainRulesStream = 'domain-rules' as StreamName;

/** `allow` restricts nothing. It admits a domain in allow-list mode, and exempts a subdomain from its parent's rule. `none` only applies the flags. */
export const severities = ['suspend', 'limit', 'none', 'allow'] as const;

export interface DomainRule {
  readonly domain: string;
  readonly severity: (typeof severities)[number];
  readonly rejectMedia: boolean;
  readonly rejectReports: boolean;
  readonly comment: string;
}

export type DomainRuleSet = { readonly type: 'DomainRuleSet' } & DomainRule;
export type DomainRuleRemoved = { readonly type: 'DomainRuleRemoved'; readonly domain: string };
export type AllowListEnabled = { readonly type: 'AllowListEnabled' };
export type AllowListDisabled = { readonly type: 'AllowListDisabled' };

export type DomainMeasure = 'suspend' | 'limit' | 'none';

/** In a remote user's stream. The suspension or limit that follows it in the commit is due to their domain's rule. */
export type DomainMeasureApplied = { readonly type: 'DomainMeasureApplied'; readonly measure: DomainMeasure };

export const domainEvents = {
  DomainRuleSet: defineEvent<DomainRuleSet, [string, DomainRule['severity'], boolean, boolean, string]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ domain, severity, rejectMedia, rejectReports, comment }) => [domain, severity, rejectMedia, rejectReports, comment],
    fits: (fields) => fields.map((field) => typeof field).join() === 'string,string,boolean,boolean,string',
    fromFields: ([domain, severity, rejectMedia, rejectReports, comment]) => ({
      type: 'DomainRuleSet',
      domain,
      severity,
      rejectMedia,
      rejectReports,
      comment,
    }),
  }),
  DomainRuleRemoved: defineIdEvent<DomainRuleRemoved>('DomainRuleRemoved', 'domain', 5),
  AllowListEnabled: defineEmptyEvent<AllowListEnabled>('AllowListEnabled', 5),
  AllowListDisabled: defineEmptyEvent<AllowListDisabled>('AllowListDisabled', 5),
  DomainMeasureApplied: defineIdEvent<DomainMeasureApplied>('DomainMeasureApplied', 'measure', 5),
};
