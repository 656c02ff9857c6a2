import type { Feature } from '../../model/feature.ts';
import { moderationCommands } from './commands.ts';
import { caseErrors } from './errors.ts';
import { moderationEvents } from './events.ts';
import type { StandingWatchers } from './standing-watchers.ts';
import { moderationTables, keptModerationTables } from './tables.ts';

export const casesFeature: Feature<'cases'> = {
  events: moderationEvents,
  commands: [moderationCommands],
  errors: caseErrors,
  tables: moderationTables,
  state: {
    migrations: [keptModerationTables],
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
    readonly standingWatchers: StandingWatchers;
  }
}
