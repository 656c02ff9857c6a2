import type { Feature } from '../model/feature.ts';
import type { LoadedExtension } from './module/load.ts';
import { extensionEvents } from './rule/events.ts';
import type { ExtensionTables } from './tables/reader.ts';
import { requirement } from './rule/requirement.ts';

export const extensionFeature: Feature<'extension'> = {
  events: extensionEvents,
  settings: [requirement],
  jobs: () => import('./jobs.ts'),
  export: { noneBecause: 'its tables derive from posts and records, which are exported' },
};

declare module '../model/context.ts' {
  interface NetworkServices {
    readonly extension?: LoadedExtension | undefined;
    readonly extensionTables?: ExtensionTables | undefined;
  }
}

declare module '../model/feature.ts' {
  interface FeatureTypes {
    extension: { events: typeof extensionEvents };
  }
}
