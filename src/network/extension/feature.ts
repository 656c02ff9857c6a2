import type { Feature } from '../model/feature.ts';
import type { LoadedExtension } from './module/load.ts';
import { extensionEvents } from './rule/events.ts';
import type { ExtensionTables } from './tables/reader.ts';

export const extensionFeature: Feature<'extension'> = {
  events: extensionEvents,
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
