import type { StreamName } from '../../../events/ids.ts';
import { defineEmptyEvent, defineEvent, defineIdEvent } from '../../../events/event-types.ts';
import type { DomainRule } from '../../../text/domain-rule.ts';

export const domainRulesStream = 'domain-rules' as StreamName;

/** This many of the longest rules fit in a commit. */
export const domainEventsPerCommit = 250;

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
