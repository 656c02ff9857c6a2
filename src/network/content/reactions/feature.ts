import type { Feature } from '../../model/feature.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { reactionCommands } from './commands.ts';
import { reactionErrors } from './errors.ts';
import { reactionEvents } from './events.ts';
import { reactionPublicEvents } from './public-events.ts';
import { reactionEmojis } from './setting.ts';
import { likes, reactionTotals, reposts, bookmarks } from './tables.ts';

export const reactionsFeature: Feature<'reactions'> = {
  events: reactionEvents,
  publicEvents: reactionPublicEvents,
  commands: [reactionCommands],
  errors: reactionErrors,
  settings: [reactionEmojis],
  tables: [likes, reactionTotals, reposts, bookmarks],
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    reactions: { events: typeof reactionEvents; commands: [typeof reactionCommands]; errors: typeof reactionErrors };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    /** Call it after the viewer has reacted or replied to a post. It never throws, because that action has already succeeded. */
    readonly markReadByReaction: (context: Context, post: Pick<PostRow, 'id' | 'channel'>) => Promise<void>;
  }
}
