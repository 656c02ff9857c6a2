import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isHeldReport } from '../../../visibility/holds-sql.ts';
import { allPairs } from '../actors/end-follows.ts';

/** What a purge removes. */
export interface PurgeImpact {
  /** The first ones in alphabetical order. */
  readonly hosts: readonly string[];
  readonly accounts: number;
  readonly posts: number;
  readonly messages: number;
  readonly reactions: number;
  readonly follows: number;
  readonly reports: number;
}

export interface Item {
  readonly kind: 'post' | 'message' | 'message like' | 'like' | 'repost' | 'open report' | 'closed report';
  readonly userId: UserId;
  readonly id: string;
  /** Only for likes and reposts. */
  readonly authorId: UserId | null;
  readonly place: string;
}

/** As in a domain rule, `$1` includes subdomains and ports. */
const isInDomain = (host: string): string =>
  `(${host} = $1 or right('.' || regexp_replace(${host}, '\\.*(:\\d+)?$', ''), length($1) + 1) = '.' || $1)`;

/** Includes deleted accounts, whose reports remain. */
const accountsOfDomain = `select id, host from ${live}.users left join ${live}.remote_actors on user_id = id
  where host is not null and (${isInDomain('host')} or ${isInDomain('server')})`;

const postsAndRemoved = `(select id, author_id, place from ${live}.posts union all select id, author_id, place from ${live}.hidden_posts) posts`;

const reactionsIn = (table: string, kind: Item['kind']): string =>
  `select '${kind}', user_id, post_id, author_id, ${table}.place from ${live}.${table} join ${postsAndRemoved} on posts.id = post_id`;

const allItems = `(select 'post' as kind, author_id as "userId", id, null::uuid as "authorId", place from ${postsAndRemoved}
  union all select 'message', author_id, id, null, place from ${live}.remote_objects where is_message
  union all select 'message like', user_id, message_id, null, place from ${live}.message_likes
  union all ${reactionsIn('likes', 'like')}
  union all ${reactionsIn('reposts', 'repost')}
  union all select case when closed_at is null then 'open report' else 'closed report' end, reporter_id, id, null, place from ${live}.reports
    where not ${isHeldReport}) item`;

export async function findAccounts(db: Queryable, domain: string, after: UserId | null): Promise<UserId[]> {
  const text = `${accountsOfDomain} and ($2::uuid is null or id > $2) order by id`;
  return (await db.query<{ id: UserId }>({ text, values: [domain, after] })).map(({ id }) => id);
}

/** The oldest items after the place `after`. */
export function findItems(db: Queryable, accounts: readonly UserId[], after: string): Promise<readonly Item[]> {
  const text = `select * from ${allItems} where "userId" = any($1::uuid[]) and place > $2 order by place limit 1000`;
  return db.query({ text, values: [plainArray(accounts), after] });
}

/** The ledger keeps follows and blocks, because a Reject names its Follow and the blocks remain. */
export async function forgetActivities(db: Queryable, accounts: readonly UserId[]): Promise<void> {
  const text = `with tasks as (delete from starling.federation_tasks where user_id = any($1::uuid[]) and payer is not null)
    delete from starling.federation_ledger where user_id = any($1::uuid[]) and kind in ('Like', 'Announce', 'Flag')`;
  await db.query({ text, values: [plainArray(accounts)] });
}

export async function measurePurge(db: Queryable, domain: string): Promise<PurgeImpact> {
  const count = (...kinds: Item['kind'][]): string => `count(*) filter (where kind in ('${kinds.join("', '")}'))::int`;
  const [impact] = await db.query<PurgeImpact>({
    text: `with purged as materialized (${accountsOfDomain})
      select array(select distinct host from purged order by host limit ${limits.pageSizeMax}) as hosts,
        (select count(*) from purged)::int as accounts, (select count(*) from ${allPairs} where other in (select id from purged))::int as follows,
        ${count('post')} as posts, ${count('message')} as messages, ${count('message like', 'like', 'repost')} as reactions,
        ${count('open report', 'closed report')} as reports
      from ${allItems} where "userId" = any(array(select id from purged))`,
    values: [domain],
  });
  return impact!;
}
