import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { isDeleted, isInactive } from '../../../visibility/accounts-sql.ts';
import { hasChosen } from '../../../identity/privacy/table.ts';
import { keptLocal } from '../../stores/objects/kept-local.ts';

/**
 * Tells why a reader cannot see a local post. After status 404, Mastodon and Starling delete their copy of a public post, and Starling revokes a
 * quote permanently. A post that a suspension, a limit or a block hides for a while must therefore look different.
 */
export async function explainMissingPost(db: Queryable, id: PostId): Promise<'gone' | 'hidden' | undefined> {
  const text = `select case when ended is not null or ${isDeleted('entries.owner_id')} then 'gone'
      when host is not null or ${hasChosen('entries.owner_id', 'localOnly')} then null
      when ${isInactive('entries.owner_id')} or exists (select from ${live}.posts where posts.id = $1 and not closed) then 'hidden' end as reason
    from ${live}.entries join ${live}.users on users.id = owner_id where post_id = $1 and not reposted and not ${keptLocal('$1::uuid')}`;
  return (await db.query<{ reason: 'gone' | 'hidden' | null }>({ text, values: [id] }))[0]?.reason ?? undefined;
}

/** For a document that exists only as long as the post does, and is not found once that is deleted. */
export async function hiddenWith(db: Queryable, id: PostId | undefined): Promise<'hidden' | undefined> {
  return id && (await explainMissingPost(db, id)) === 'hidden' ? 'hidden' : undefined;
}
