import type { UserId } from '../../../../events/ids.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { findActor } from '../../stores/actors/queries.ts';
import { listOf, type Document } from '../../protocol/document.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';

export async function savePostGroup(db: Queryable, postId: PostId, authorId: UserId, groupUri: string): Promise<void> {
  const text = 'insert into starling.federation_post_groups values ($1, $2, $3) on conflict do nothing';
  await db.query({ name: 'save-post-group', text, values: [postId, authorId, groupUri] });
}

/** The remote group to which a reply's parent was posted, or else the start of its thread. */
export async function findReplyGroup(services: FederatingServices, parentId: PostId): Promise<{ userId: UserId; uri: string } | undefined> {
  const [row] = await services.database.query<{ uri: string }>({
    name: 'reply-group',
    text: `select uri from starling.federation_post_groups
      where post_id in ($1, (select thread_id from ${live}.thread_links where post_id = $1)) order by post_id = $1 desc limit 1`,
    values: [parentId],
  });
  const actor = row && (await findActor(services.database, row.uri));
  const user = actor && (await contextFor(services, null).loaders.users.load(actor.userId));
  return user?.remote?.group ? actor : undefined;
}

/** A group passes a reply on to its members only if the reply addresses it. Pass only a public or unlisted post. */
export async function writeGroupAudience(services: FederatingServices, { inReplyTo }: PostRow, note: Document): Promise<Document> {
  const group = inReplyTo && (await findReplyGroup(services, inReplyTo));
  return group ? { audience: group.uri, cc: [...new Set([...listOf(note['cc']), group.uri])] } : {};
}
