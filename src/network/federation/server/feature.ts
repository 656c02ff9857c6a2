import type { Feature } from '../../model/feature.ts';
import { serverIdentityEvents } from './events.ts';
import { serverKeySetting } from './setting.ts';

export const serverIdentityFeature: Feature<'serverIdentity'> = {
  events: serverIdentityEvents,
  settings: [serverKeySetting],
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    serverIdentity: { events: typeof serverIdentityEvents };
  }
}
