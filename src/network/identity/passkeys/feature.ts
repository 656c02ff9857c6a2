import type { Feature } from '../../model/feature.ts';
import { passkeyCommands } from './commands.ts';
import { passkeyErrors } from './errors.ts';
import { passkeyEvents } from './events.ts';
import { passkeys } from './table.ts';

export const passkeysFeature: Feature<'passkeys'> = {
  events: passkeyEvents,
  commands: [passkeyCommands],
  errors: passkeyErrors,
  tables: [passkeys],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores credentials' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    passkeys: { events: typeof passkeyEvents; commands: [typeof passkeyCommands]; errors: typeof passkeyErrors };
  }
}
