import type { Feature } from '../../model/feature.ts';
import { threadLockCommands } from './commands.ts';
import { threadLockErrors } from './errors.ts';
import { threadLockEvents } from './events.ts';
import { threadLockPublicEvents } from './public-events.ts';
import { threadLocks } from './table.ts';

export const threadLocksFeature: Feature<'threadLocks'> = {
  events: threadLockEvents,
  publicEvents: threadLockPublicEvents,
  commands: [threadLockCommands],
  errors: threadLockErrors,
  tables: [threadLocks],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'a lock is an act of moderation, and has no content' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    threadLocks: { events: typeof threadLockEvents; commands: [typeof threadLockCommands]; errors: typeof threadLockErrors };
  }
}
