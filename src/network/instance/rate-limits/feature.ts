import type { Context } from '../../model/context.ts';
import type { Feature } from '../../model/feature.ts';
import { rateCommands } from './commands.ts';
import { rateLimitErrors } from './errors.ts';
import { rateEvents } from './events.ts';
import { rateLimitExemptions } from './exemptions.ts';
import { exemptionInLogColumn, rateLimitUpgradeTable } from './upgrade-table.ts';
import { unrecordedExemption } from './unrecorded-rows.ts';
import { recordedExemption } from './upgrade.ts';

export const rateLimitsFeature: Feature<'rateLimits'> = {
  events: rateEvents,
  commands: [rateCommands],
  errors: rateLimitErrors,
  tables: [rateLimitExemptions],
  state: {
    migrations: [rateLimitUpgradeTable, exemptionInLogColumn],
    tables: [
      {
        name: 'starling.rate_limit_upgrade',
        description: 'the rate limit exemption of accounts that predate rate limits',
        notInLogBecause: 'the row is a cache, which the next start restores from the log',
        backup: 'all',
        onRecovery: (row) => !row['in_log'],
        onAccountDeletion: 'keep',
        expiry: 'never',
        onErasure: { skipBecause: 'it stores nothing about users' },
      },
    ],
  },
  unrecordedRows: [unrecordedExemption],
  settings: [recordedExemption],
  export: { noneBecause: "it is the staff's record" },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    rateLimits: { events: typeof rateEvents; commands: [typeof rateCommands]; errors: typeof rateLimitErrors };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    /**
     * Runs an upload by the viewer, and counts it if it succeeds.
     * @throws RATE_LIMITED
     */
    readonly limitUpload: <Result>(context: Context, upload: () => Promise<Result>) => Promise<Result>;
  }
}
