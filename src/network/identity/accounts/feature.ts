import type { Feature } from '../../model/feature.ts';
import { inactiveAccounts } from './inactive-accounts.ts';
import { challengesTable } from './challenges.ts';
import { accountCommands } from './commands.ts';
import { accountErrors } from './errors.ts';
import { accountEvents } from './events.ts';
import { accountPublicEvents } from './public-events.ts';
import { users, endedSessions, recoveryCodes, reauthenticationColumn } from './table.ts';
import { loginMethodCommands } from './login-methods.ts';

export const accountsFeature: Feature<'accounts'> = {
  events: accountEvents,
  publicEvents: accountPublicEvents,
  commands: [accountCommands, loginMethodCommands],
  errors: accountErrors,
  tables: [users, recoveryCodes, endedSessions, inactiveAccounts],
  state: {
    migrations: [reauthenticationColumn, challengesTable],
    tables: [
      {
        name: 'starling.challenges',
        description: 'logins in progress and OAuth codes',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: 'by-feature',
        timers: { expires_at: { waitMsMax: 24 * 3_600_000 } },
        onErasure: { rewriteAfter: (database) => database.query({ text: 'delete from starling.challenges where expires_at <= now()' }) },
        dependsOnPositions: true,
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'the profile is in every archive, and the rest are credentials' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    accounts: {
      events: typeof accountEvents;
      commands: [typeof accountCommands, typeof loginMethodCommands];
      errors: typeof accountErrors;
    };
  }
}
