import { parseUserId } from '../../../events/ids.ts';
import { pageRange } from '../../../gateway/connections.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import type { Relation } from '../../model/viewer-state.ts';
import { checkStorable } from '../../model/storable.ts';
import { findSuspended, findSuspendedByHandle, listSuspended } from '../relationships/suspended.ts';
import type { SuspendedAccount, SuspendedRelation } from '../relationships/suspended.ts';

interface ListArguments extends AtLeast {
  readonly among: SuspendedRelation;
  readonly first: number | null;
  readonly after?: string | null;
}

const flag =
  (name: keyof Relation) =>
  ({ id }: SuspendedAccount, _: unknown, { loaders }: Context) =>
    loaders.relations.flag(id, name);

export const suspendedAccounts = {
  Query: {
    async suspendedAccount(_: unknown, { idOrHandle, atLeast }: { idOrHandle: string } & AtLeast, context: Context) {
      viewerOf(context);
      await waitForAtLeast(context, ['network'], atLeast);
      const id = parseUserId(idOrHandle);
      return id ? findSuspended(context.services.database, id) : findSuspendedByHandle(idOrHandle, context);
    },

    async suspendedAccounts(_: unknown, { among, first, after, atLeast }: ListArguments, context: Context) {
      const viewerId = viewerOf(context);
      const { database, logId } = context.services;
      checkStorable(after ?? '', 'after');
      await waitForAtLeast(context, ['network'], atLeast);
      return listSuspended(database, viewerId, among, after ?? '', pageRange({ first }, 'suspended', logId).count);
    },
  },

  SuspendedAccount: {
    followsViewer: flag('followedBy'),
    requestedViewer: flag('requestedBy'),
    viewerFollows: flag('follows'),
    viewerRequested: flag('requested'),
    viewerBlocks: flag('blocks'),
    viewerMutes: flag('mutes'),
  },
};
