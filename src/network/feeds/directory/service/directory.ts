import { Edge, pageRange, toConnection, type Connection, type PageArguments } from '../../../../gateway/connections.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { apiError } from '../../../../gateway/errors.ts';
import type { Context } from '../../../model/context.ts';
import { waitForAtLeast, type AtLeast } from '../../../model/read-your-writes.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import { revealsMembers } from '../../../identity/privacy/listing.ts';
import { readDirectory, type DirectoryOrder } from '../queries.ts';

export interface DirectoryInput extends PageArguments, AtLeast {
  readonly order: DirectoryOrder;
  /** For clients without cursors. The caller must limit it. */
  readonly offset?: number;
}

/**
 * Visitors cannot read the directory, because it includes people who have never posted in public.
 * @throws UNAUTHENTICATED
 * @throws FORBIDDEN
 */
export async function listDirectory(context: Context, input: DirectoryInput): Promise<Connection<UserRow>> {
  const { database, logId, popular } = context.services;
  const viewerId = viewerOf(context);
  if (!revealsMembers(context))
    throw apiError('FORBIDDEN', 'With --backend-only, the member directory requires a server key that acts for a user.');
  const kind = `directory/${input.order}`;
  const range = pageRange(input, kind, logId);
  await waitForAtLeast(context, ['network'], input.atLeast);
  const authors = input.order === 'ACTIVE' ? await popular.recentAuthors() : undefined;
  const page = await readDirectory(database, logId, viewerId, authors, range, input.offset ?? 0);
  return toConnection(page, logId, ({ user, position }) => new Edge(kind, position, user.id, user));
}
