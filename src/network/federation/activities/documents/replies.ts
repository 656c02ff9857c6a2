import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { readReplies } from '../../../content/threads/queries.ts';
import { getLine } from '../../../content/threads/service/read.ts';
import { findLocalOnly } from '../../../identity/privacy/queries.ts';
import { isLocalOnly } from '../../../identity/privacy/reach.ts';
import { findPost } from '../../../model/lookups.ts';
import { parsePostId } from '../../../model/values/post-id.ts';
import type { Document } from '../../protocol/document.ts';
import { objectUri, repliesUri } from '../../protocol/local-uris.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import { hiddenWith } from './missing.ts';

const firstPage = 'first';

/** GoToSocial reads replies only from a first page that is embedded in the post. That page is empty, so that writing a post reads no replies. */
export function writeReplies(origin: string, postId: string): Document {
  const id = repliesUri(origin, postId);
  return { id, type: 'Collection', first: { type: 'CollectionPage', partOf: id, items: [], next: `${id}/${firstPage}` } };
}

/**
 * Other servers complete their copy of a thread from this collection. Its pages list the oldest replies first, only those that everyone can
 * see, and no hidden ones. A page after the first is named by the number of the reply before it.
 */
export async function getReplies(
  services: FederatingServices,
  id: string,
  reader: UserId | null,
  page?: string,
): Promise<Document | 'hidden' | undefined> {
  const {
    database,
    logId,
    numericIds,
    federation: { origin },
  } = services;
  const [post, visitor] = [await findPost(id, contextFor(services, reader)), contextFor(services, null)];
  if (post === undefined) return hiddenWith(database, parsePostId(id));
  if (post.remote || post.restrictedTo || (await isLocalOnly(services, post.author.id))) return undefined;
  const before = page === undefined ? undefined : numericIds.parse(page);
  if (!before && (page ?? firstPage) !== firstPage) return undefined;

  const range = { take: 'last', count: limits.pageSizeMax, ...(before && { before }) } as const;
  const { rows, hasPreviousPage } = (await readReplies(database, logId, null, [post.id], range))[0]!;
  const localOnly = await findLocalOnly(
    database,
    rows.map(({ author }) => author.id),
  );
  const lines = await Promise.all(rows.map((reply) => getLine(visitor, reply.id)));
  const items = rows
    .filter(({ author }, index) => !lines[index]!.hidden && !localOnly.has(author.id))
    .map((reply) => reply.remote?.uri ?? objectUri(origin, reply.id))
    .toReversed();
  const partOf = repliesUri(origin, post.id);
  // The collection lists the first page's replies too, for readers that do not follow `first`.
  if (page === undefined) return { ...writeReplies(origin, post.id), type: 'OrderedCollection', orderedItems: items };
  const next = hasPreviousPage ? `${partOf}/${numericIds.format(rows[0]!.position)}` : undefined;
  return { id: `${partOf}/${page}`, type: 'CollectionPage', partOf, items, next };
}
