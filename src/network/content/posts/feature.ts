import type { Feature } from '../../model/feature.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { postCommands } from './commands.ts';
import { postErrors } from './errors.ts';
import { postEvents } from './events.ts';
import { postPublicEvents } from './public-events.ts';
import { posts, historyDates, imageUses, hashtags, mentions } from './tables.ts';

export const postsFeature: Feature<'posts'> = {
  events: postEvents,
  publicEvents: postPublicEvents,
  commands: [postCommands],
  errors: postErrors,
  tables: [posts, historyDates, imageUses, hashtags, mentions],
  resolvers: () => import('./resolvers.ts'),
  export: () => import('./export.ts'),
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    posts: { events: typeof postEvents; commands: [typeof postCommands]; errors: typeof postErrors };
  }
  interface CreatedIds {
    readonly postId?: PostId;
  }
}
