import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { getLine, listReplies } from '../../content/threads/service/read.ts';
import { findLocalOnly } from '../../identity/privacy/queries.ts';
import { findPost } from '../../model/lookups.ts';
import type { Document } from '../protocol/document.ts';
import { objectUri, repliesUri } from '../protocol/local-uris.ts';
import { contextFor, type FederatingServices } from '../server/services.ts';

/** Other servers complete their copy of a thread from this collection. It lists only replies that everyone can see, and no hidden ones. */
export async function getReplies(services: FederatingServices, id: string, reader: UserId | null): Promise<Document | undefined> {
  const { origin } = services.federation;
  const [post, visitor] = [await findPost(id, contextFor(services, reader)), contextFor(services, null)];
  if (post === undefined || post.remote || post.followersOnly) return undefined;
  const replies = (await listReplies(visitor, post, { first: limits.pageSizeMax })).edges.map(({ node }) => node);
  const localOnly = await findLocalOnly(
    services.database,
    [post, ...replies].map(({ author }) => author.id),
  );
  if (localOnly.has(post.author.id)) return undefined;
  const lines = await Promise.all(replies.map((reply) => getLine(visitor, reply.id)));
  const orderedItems = replies
    .filter(({ author }, index) => !lines[index]!.hidden && !localOnly.has(author.id))
    .map((reply) => reply.remote?.uri ?? objectUri(origin, reply.id));
  return { id: repliesUri(origin, post.id), type: 'OrderedCollection', orderedItems };
}
