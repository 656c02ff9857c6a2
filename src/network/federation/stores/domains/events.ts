import type { StreamName } from '../../../../events/ids.ts';
import { defineEvent, defineIdEvent } from '../../../../events/event-types.ts';
import { field } from '../../../../events/fields.ts';
import type { Severity } from '../../../../text/domain-rule.ts';
import type { CarryOver } from '../../../model/declarations/undo-rule.ts';
import { keepStanding } from '../../../identity/accounts/recovery.ts';

export const domainRulesStream = 'domain-rules' as StreamName;

/** This many of the longest rules fit in a commit. */
export const domainEventsPerCommit = 250;

export type DomainMeasure = 'suspend' | 'limit' | 'none';

/** In a remote user's stream. The suspension or limit that follows it in the commit is due to their domain's rule or their own server. */
export type DomainMeasureApplied = { readonly type: 'DomainMeasureApplied'; readonly measure: DomainMeasure };

/** A blocked server must stay blocked. */
const keepRules: CarryOver = { keeps: 'domain rules', eventsPerCommit: domainEventsPerCommit, carryOver: (undone) => undone };

export const domainEvents = {
  DomainRuleSet: defineEvent('DomainRuleSet', {
    generation: 5,
    fields: {
      domain: field.text,
      severity: field.text.as<Severity>(),
      rejectMedia: field.boolean,
      rejectReports: field.boolean,
      comment: field.text,
    },
    affects: ['cache'],
    ifUndone: keepRules,
    ifLost: 'precaution',
  }),
  DomainRuleRemoved: defineEvent('DomainRuleRemoved', {
    generation: 5,
    fields: { domain: field.nonEmptyText },
    affects: ['cache'],
    ifUndone: keepRules,
    ifLost: 'precaution',
  }),
  AllowListEnabled: defineEvent('AllowListEnabled', {
    generation: 5,
    fields: {},
    affects: ['cache'],
    ifUndone: keepRules,
    ifLost: 'precaution',
  }),
  AllowListDisabled: defineEvent('AllowListDisabled', {
    generation: 5,
    fields: {},
    affects: ['cache'],
    ifUndone: keepRules,
    ifLost: 'precaution',
  }),
  DomainMeasureApplied: {
    ...defineIdEvent<DomainMeasureApplied>('DomainMeasureApplied', 'measure', 5),
    affects: [],
    ifUndone: keepStanding,
    ifLost: 'harmless',
  },
};
