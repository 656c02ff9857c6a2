import type { Feature } from '../../model/feature.ts';
import { membersOnlyEvents } from './events.ts';
import type { MembersOnlyWatcher } from './watcher.ts';

export const membersOnlyFeature: Feature<'membersOnly'> = {
  events: membersOnlyEvents,
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    membersOnly: { events: typeof membersOnlyEvents };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly membersOnly: MembersOnlyWatcher;
  }
}
