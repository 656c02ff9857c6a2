import type { Feature } from '../../model/feature.ts';
import { claimCommands, handleCommands } from './commands.ts';
import { handleErrors } from './errors.ts';
import { handleEvents } from './events.ts';
import { handlePublicEvents } from './public-events.ts';
import { handleChangesAllowed } from './setting.ts';
import { handleChanges, handleClaims, handles } from './tables.ts';

export const handlesFeature: Feature<'handles'> = {
  events: handleEvents,
  publicEvents: handlePublicEvents,
  commands: [handleCommands, claimCommands],
  errors: handleErrors,
  tables: [handles, handleClaims, handleChanges],
  settings: [handleChangesAllowed],
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    handles: { events: typeof handleEvents; commands: [typeof handleCommands, typeof claimCommands]; errors: typeof handleErrors };
  }
}
