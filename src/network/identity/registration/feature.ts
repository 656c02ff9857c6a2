import type { Feature } from '../../model/feature.ts';
import { joiningCommands } from './commands.ts';
import { registrationErrors } from './errors.ts';
import { joiningEvents, registrationEvents } from './events.ts';
import type { RegistrationMode } from './mode-store.ts';
import { joiningTables, originColumns } from './tables.ts';

export const registrationFeature: Feature<'registration'> = {
  events: { ...joiningEvents, ...registrationEvents },
  commands: [joiningCommands],
  errors: registrationErrors,
  state: {
    migrations: [joiningTables, originColumns],
    tables: [
      {
        name: 'starling.invitations',
        description: 'invitations',
        backup: 'all',
        onAccountDeletion: 'keep',
        expiry: { epochMs: 'expires_at' },
      },
      {
        name: 'starling.applications',
        description: 'applications for an account',
        backup: 'all',
        onAccountDeletion: 'keep',
        expiry: { epochMs: 'expires_at' },
      },
    ],
  },
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: "it is the staff's record" },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    registration: {
      events: typeof joiningEvents & typeof registrationEvents;
      commands: [typeof joiningCommands];
      errors: typeof registrationErrors;
    };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly registrationMode: RegistrationMode;
  }
}
