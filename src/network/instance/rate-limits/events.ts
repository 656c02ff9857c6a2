import { defineEvent } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';

/** An operator exempted the user from the hourly rate limits, or applied them again. */
type RateLimitExemptionSet = { readonly type: 'RateLimitExemptionSet'; readonly exempt: boolean };

/** Its last event is the current exemption from an upgrade. Most sites never had one, and their stream is empty. */
export const upgradeExemptionStream = 'rate-limits' as StreamName;

/** Accounts that were created before this time, in milliseconds since the epoch, are exempt. Null ends the exemption permanently. */
type UpgradeExemptionSet = { readonly type: 'UpgradeExemptionSet'; readonly exemptBefore: number | null };

export const rateEvents = {
  UpgradeExemptionSet: defineEvent<UpgradeExemptionSet, [number | null]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ exemptBefore }) => [exemptBefore],
    fits: (fields) => fields.length === 1 && (fields[0] === null || Number.isSafeInteger(fields[0])),
    fromFields: ([exemptBefore]) => ({ type: 'UpgradeExemptionSet', exemptBefore }),
  }),

  RateLimitExemptionSet: defineEvent<RateLimitExemptionSet, [boolean]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ exempt }) => [exempt],
    fits: (fields) => fields.length === 1 && typeof fields[0] === 'boolean',
    fromFields: ([exempt]) => ({ type: 'RateLimitExemptionSet', exempt }),
  }),
};
