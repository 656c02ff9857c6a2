import type { Feature } from '../../model/feature.ts';
import { quoteCommands } from './commands.ts';
import { quoteErrors } from './errors.ts';
import { quoteEvents } from './events.ts';
import { quotePublicEvents } from './public-events.ts';
import { quotes } from './table.ts';

export const quotesFeature: Feature<'quotes'> = {
  events: quoteEvents,
  publicEvents: quotePublicEvents,
  commands: [quoteCommands],
  errors: quoteErrors,
  tables: [quotes],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'quotes are exported with their posts' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    quotes: { events: typeof quoteEvents; commands: [typeof quoteCommands]; errors: typeof quoteErrors };
  }
}
