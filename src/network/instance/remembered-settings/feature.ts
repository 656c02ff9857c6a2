import type { Feature } from '../../model/feature.ts';
import { rememberedSettingsEvents } from './events.ts';
import { rememberedSettings } from './setting.ts';

/** Only the record of the settings that protect the site. `src/operations/remembered-settings` applies it. */
export const rememberedSettingsFeature: Feature<'rememberedSettings'> = {
  events: rememberedSettingsEvents,
  settings: [rememberedSettings],
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    rememberedSettings: { events: typeof rememberedSettingsEvents };
  }
}
