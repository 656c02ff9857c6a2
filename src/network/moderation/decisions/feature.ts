import type { Feature } from '../../model/feature.ts';
import { moderationCommands } from './commands.ts';
import { decisionErrors } from './errors.ts';
import { moderationEvents } from './events.ts';
import { decisionPublicEvents } from './public-events.ts';
import { limitations, openAppeals, temporaryMeasures } from './tables.ts';

/** The moderation commands and events of an account's actor. `cases`, `account-status` and `administration` send the commands. */
export const decisionsFeature: Feature<'decisions'> = {
  events: moderationEvents,
  publicEvents: decisionPublicEvents,
  commands: [moderationCommands],
  errors: decisionErrors,
  tables: [limitations, temporaryMeasures, openAppeals],
  jobs: () => import('./jobs.ts'),
  export: { noneBecause: "it is the staff's record" },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    decisions: { events: typeof moderationEvents; commands: [typeof moderationCommands]; errors: typeof decisionErrors };
  }
}
