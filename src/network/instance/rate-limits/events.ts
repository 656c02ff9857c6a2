import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { StreamName } from '../../../events/ids.ts';
import { keepRestriction } from '../../model/declarations/undo-rule.ts';

/** Its last event is the current exemption from an upgrade. Most sites never had one, and their stream is empty. */
export const upgradeExemptionStream = 'rate-limits' as StreamName;

const keepLimited = keepRestriction('revoked rate limit exemption', {
  types: ['RateLimitExemptionSet'],
  strictness: (event) => Number(!event?.['exempt']),
});

export const rateEvents = {
  /** Accounts that were created before this time, in milliseconds since the epoch, are exempt. Null ends the exemption permanently. */
  UpgradeExemptionSet: defineEvent('UpgradeExemptionSet', {
    generation: 5,
    fields: { exemptBefore: field.integer.orNull() },
    affects: ['cache'],
    ifUndone: 'harmless',
  }),

  /** An operator exempted the user from the hourly rate limits, or applied them again. */
  RateLimitExemptionSet: defineEvent('RateLimitExemptionSet', {
    generation: 5,
    fields: { exempt: field.boolean },
    affects: ['cache'],
    ifUndone: keepLimited,
    ifLost: 'precaution',
  }),
};
