import type { Feature } from '../../model/feature.ts';
import { quoteCommands } from './commands.ts';
import { quoteErrors } from './errors.ts';
import { quoteEvents } from './events.ts';
import { quotePublicEvents } from './public-events.ts';
import { defaultQuotePolicies, heldQuotes, quotes } from './table.ts';
import { quotePolicyCommands } from './policy-commands.ts';

export const quotesFeature: Feature<'quotes'> = {
  events: quoteEvents,
  publicEvents: quotePublicEvents,
  commands: [quoteCommands, quotePolicyCommands],
  errors: quoteErrors,
  tables: [quotes, heldQuotes, defaultQuotePolicies],
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    quotes: { events: typeof quoteEvents; commands: [typeof quoteCommands, typeof quotePolicyCommands]; errors: typeof quoteErrors };
  }
}
