import type { Feature } from '../../model/feature.ts';
import { moderationCommands } from '../decisions/commands.ts';
import { caseErrors } from './errors.ts';
import { moderationEvents } from '../decisions/events.ts';
import type { AccountStatusWatchers } from '../account-status/watchers.ts';
import { moderationTables } from '../decisions/tables.ts';
import { moderationStateTables } from '../account-status/state-tables.ts';

export const casesFeature: Feature<'cases'> = {
  events: moderationEvents,
  commands: [moderationCommands],
  errors: caseErrors,
  tables: moderationTables,
  state: {
    migrations: [moderationStateTables],
    tables: [
      {
        name: 'starling.standing_marks',
        description: 'read markers of moderation notices',
        backup: 'all',
        onAccountDeletion: { deleteBy: 'user_id' },
        expiry: 'never',
        dependsOnPositions: true,
      },
      {
        name: 'starling.passes',
        description: 'temporary access of suspended users to their account status',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: { timestamp: 'until' },
        dependsOnPositions: true,
      },
      {
        name: 'starling.case_looks',
        description: 'which moderator is viewing which case',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: { timestamp: 'until' },
      },
    ],
  },
  export: { noneBecause: "it is the staff's record" },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    cases: { events: typeof moderationEvents; commands: [typeof moderationCommands]; errors: typeof caseErrors };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly accountStatusWatchers: AccountStatusWatchers;
  }
}
