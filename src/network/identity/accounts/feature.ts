import type { Feature } from '../../model/feature.ts';
import { absences } from './inactive-accounts.ts';
import { challengesTable } from './challenges.ts';
import { accountCommands } from './commands.ts';
import { accountErrors } from './errors.ts';
import { accountEvents } from './events.ts';
import { users, recoveryCodes, proofsOfSessions } from './table.ts';
import { waysInCommands } from './sign-in-methods.ts';

export const accountsFeature: Feature<'accounts'> = {
  events: accountEvents,
  commands: [accountCommands, waysInCommands],
  errors: accountErrors,
  tables: [users, recoveryCodes, absences],
  state: {
    migrations: [proofsOfSessions, challengesTable],
    tables: [
      {
        name: 'starling.challenges',
        description: 'logins in progress and OAuth codes',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: 'by-feature',
        dependsOnPositions: true,
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'the profile is in every archive, and the rest are credentials' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    accounts: { events: typeof accountEvents; commands: [typeof accountCommands, typeof waysInCommands]; errors: typeof accountErrors };
  }
}
