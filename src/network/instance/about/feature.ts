import type { Feature } from '../../model/feature.ts';
import type { AboutSite } from './about.ts';
import { aboutErrors } from './errors.ts';
import { aboutEvents } from './events.ts';
import { aboutSetting, accentSetting, coverSetting, logoSetting } from './settings.ts';

export const aboutFeature: Feature<'about'> = {
  events: aboutEvents,
  errors: aboutErrors,
  settings: [aboutSetting, logoSetting, coverSetting, accentSetting],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    about: { events: typeof aboutEvents; errors: typeof aboutErrors };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly about: AboutSite;
  }
}
