import { createPostLoader } from '../../model/loaders/post-loader.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import { readPages, type List, type PageRange } from '../../../projections/pages.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { isBlocked, isHidden } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { canViewPost } from '../../visibility/sql.ts';
import { entryRows } from '../../model/rows/entry-row.ts';
import type { QuotePolicy } from '../../model/values/quote-policy.ts';

export type QuoteState = 'SHOWN' | 'REVOKED' | 'UNAVAILABLE';

/**
 * An SQL condition on a row of `quotes`. A block between the two authors hides the quoted post from everyone, because its author can no
 * longer see the quote to revoke it.
 */
export const isQuoteBlocked = isBlocked('quotes.author_id', 'quotes.quoted_author_id');

/** `posts` are the quoting posts. The caller must still check that the viewer may see each quoted post. */
export async function findQuoteStates(db: Queryable, viewer: UserId | null, posts: readonly PostId[]): Promise<QuoteState[]> {
  const found = await db.query<{ state: QuoteState }>({
    name: 'quote-states',
    text: `select coalesce((
        select case when ${isQuoteBlocked} or ${isHidden('$2::uuid', 'quotes.quoted_author_id')} then 'UNAVAILABLE' else 'SHOWN' end
        from ${live}.quotes where post_id = wanted.id), 'REVOKED') as state
      from unnest($1::uuid[]) with ordinality as wanted (id, number) order by number`,
    values: [plainArray(posts), viewer],
  });
  return found.map(({ state }) => state);
}

/** The quotes of the post `owner` that the viewer `$4` may see. */
const quoteList: List = {
  name: 'quotes',
  schema: live,
  entries: (condition) => `
    select place, post_id, null::uuid as reposted_by from ${live}.quotes where quoted_id = owner.id and not ${isQuoteBlocked}
      and exists (select from ${live}.posts where posts.id = quotes.post_id and ${canViewPost('$4::uuid')}) and ${condition}`,
};

export function readQuotes(db: Queryable, logId: LogId, viewer: UserId | null, posts: readonly PostId[], range: PageRange) {
  return readPages(db, logId, quoteList, entryRows, range, posts, [viewer]);
}

/** The post of `author` that `quotingId` quotes, even if the quote is already revoked. */
export async function findOwnQuotedPost(db: Queryable, author: UserId, quotingId: PostId): Promise<PostId | undefined> {
  const [found] = await db.query<{ id: PostId }>({
    text: `select quoted_id as id from ${live}.posts join ${live}.entries on entries.post_id = quoted_id and not reposted
      where posts.id = $2 and owner_id = $1`,
    values: [author, quotingId],
  });
  return found?.id;
}

export async function listHiddenQuotes(db: Queryable, viewer: UserId, quotedId: PostId): Promise<PostId[]> {
  const found = await db.query<{ id: PostId }>({
    text: `select posts.id from ${live}.quotes join ${live}.posts on posts.id = quotes.post_id where quotes.quoted_id = $2 and not ${canViewPost('$1::uuid')}`,
    values: [viewer, quotedId],
  });
  return found.map(({ id }) => id);
}

/** Counts the posts that `Post.quotes` lists for the viewer. */
export const loadQuoteCount = createPostLoader<{ readonly count: number }>(
  'quote-counts',
  `select (select count(*)::int from ${live}.quotes join ${live}.posts on posts.id = quotes.post_id
      where quotes.quoted_id = wanted.id and not ${isQuoteBlocked} and ${canViewPost('$2::uuid')}) as count
  from unnest($1::uuid[]) with ordinality as wanted (id, number) order by wanted.number`,
);

export async function findDefaultQuotePolicy(db: Queryable, user: UserId): Promise<QuotePolicy> {
  const [found] = await db.query<{ policy: QuotePolicy }>({
    name: 'default-quote-policy',
    text: `select policy from ${live}.default_quote_policies where user_id = $1`,
    values: [user],
  });
  return found?.policy ?? 'everybody';
}

export const loadQuoteHold = createPostLoader<{ readonly isHeld: boolean }>(
  'quote-holds',
  `select exists (select from ${live}.held_quotes where post_id = wanted.id) as "isHeld"
  from unnest($1::uuid[], array[$2::uuid]) with ordinality as wanted (id, viewer, number) order by wanted.number`,
);
