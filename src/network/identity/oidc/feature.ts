import type { Feature } from '../../model/feature.ts';
import { identityCommands } from './commands.ts';
import { oidcErrors } from './errors.ts';
import { identityEvents } from './events.ts';
import type { IdentityProvider } from './provider.ts';
import { identities } from './table.ts';

export const oidcFeature: Feature<'oidc'> = {
  events: identityEvents,
  commands: [identityCommands],
  errors: oidcErrors,
  tables: [identities],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores credentials' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    oidc: { events: typeof identityEvents; commands: [typeof identityCommands]; errors: typeof oidcErrors };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly provider?: IdentityProvider | undefined;
  }
}
