import type { Feature } from '../../model/feature.ts';
import { membersOnlyEvents } from './events.ts';
import { membersOnlySetting, type MembersOnly } from './setting.ts';

export const membersOnlyFeature: Feature<'membersOnly'> = {
  events: membersOnlyEvents,
  settings: [membersOnlySetting],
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
    readonly membersOnly: MembersOnly;
  }
}
