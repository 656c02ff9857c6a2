import type { Feature } from '../../../model/feature.ts';
import { expiryCommands } from './commands.ts';
import { expiryEvents } from './events.ts';
import { expiredPosts } from './table.ts';

export const remoteExpiryFeature: Feature<'remoteExpiry'> = {
  events: expiryEvents,
  commands: [expiryCommands],
  tables: [expiredPosts],
  jobs: () => import('./expire.ts'),
  runsIf: ({ federation }) => federation,
  export: { noneBecause: 'it stores nothing about local users' },
};

declare module '../../../model/feature.ts' {
  interface FeatureTypes {
    remoteExpiry: { events: typeof expiryEvents; commands: [typeof expiryCommands] };
  }
}
