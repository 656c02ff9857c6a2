import { userIdOf } from '../../../events/ids.ts';
import type { UserRow } from '../../model/user-row.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { apiError } from '../../../gateway/errors.ts';
import { readHandle } from '../../model/lookups.ts';
import { loadViewer } from '../../model/viewer.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';

export const users = {
  Query: {
    async viewer(_: unknown, { atLeast }: AtLeast, context: Context) {
      const { viewerId } = context;
      if (viewerId === null) return null;
      await waitForAtLeast(context, ['network'], atLeast);
      const viewer = await loadViewer({ ...context, viewerId });
      if (viewer === null) throw apiError('UNAUTHENTICATED');
      return viewer;
    },

    async user(_: unknown, args: { handle: string } & AtLeast, context: Context) {
      await waitForAtLeast(context, ['network'], args.atLeast);
      const handle = readHandle(args.handle);
      if (handle === undefined) return null;
      await context.services.hydration.attachCache(context.loaders);
      return context.loaders.shownUser(userIdOf(handle, context.services.namespace));
    },
  },

  User: {
    url: ({ handle }: UserRow, _: unknown, { clientInfo }: Context) => `${clientInfo.publicUrl}/@${handle}`,
  },
};
