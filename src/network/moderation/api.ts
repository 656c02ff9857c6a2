import type { Context } from '../context.ts';
import { roleOf } from './roles.ts';

export const moderation = {
  Query: {
    viewerRole: (_: unknown, __: unknown, { services, viewerId }: Context) => viewerId && roleOf(services, viewerId),
  },
};
