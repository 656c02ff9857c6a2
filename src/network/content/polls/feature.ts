import type { Feature } from '../../model/feature.ts';
import { pollCommands } from './commands.ts';
import { pollErrors } from './errors.ts';
import { pollEvents } from './events.ts';
import { pollTables } from './tables.ts';
import { reportedTotalsState } from './reported-totals.ts';
import { applyVoteChanges } from './vote-changes.ts';

export const pollsFeature: Feature<'polls'> = {
  events: pollEvents,
  commands: [pollCommands],
  errors: pollErrors,
  tables: pollTables,
  afterBatch: [applyVoteChanges],
  state: reportedTotalsState,
  jobs: () => import('./jobs.ts'),
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    polls: { events: typeof pollEvents; commands: [typeof pollCommands]; errors: typeof pollErrors };
  }
}
