import { parsePosition } from '../../../events/position.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { watchEvents, type FeedEvent } from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    FeedEvent: FeedEvent;
  }
}

export const resolvers = {
  Subscription: {
    events: (_, args, context) => watchEvents(context, args),
  },

  FeedEvent: {
    time: ({ time }) => Date.parse(time),
    redacted: ({ redacted }) => redacted ?? false,
    position: ({ position }) => parsePosition(position)!,
  },
} satisfies Resolvers;
