import { limits } from '../../../../config/limits.ts';
import type { EventType } from '../../../../events/event-types.ts';
import { streamOwner } from '../../../../events/ids.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';
import type { AfterBatchHook } from '../../../../projections/tables/create-projection.ts';
import { inSchema } from '../../../../projections/tables/table-sql.ts';
import { readModelTable } from '../../../model/declarations/table.ts';
import type { Tally } from '../../../model/rows/candidate-facts.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isInactive, isLimited } from '../../../visibility/accounts-sql.ts';
import { ifFollowersOnly } from '../../../content/narrowing/events.ts';

// A ranking counts the accounts that reacted to a post, except for its author and for limited and suspended accounts. Reading every like
// would be too slow, so the few that do not count are listed here, and subtracted from the stored counts.

/** The likes and reposts of the accounts that are limited or suspended now. */
export const uncountedReactions = readModelTable({
  name: 'uncounted_reactions',
  columns: { post_id: 'uuid not null', user_id: 'uuid not null', is_repost: 'boolean not null', place: 'bigint not null' },
  key: ['post_id', 'is_repost', 'user_id'],
  indexes: { uncounted_reactions_by_user: '(user_id)' },
  addedBy: {},
  removedBy: {
    PostUnliked: ({ postId }, { user }) => ({ post_id: postId, user_id: user, is_repost: false }),
    RepostUndone: ({ postId }, { user }) => ({ post_id: postId, user_id: user, is_repost: true }),
    PostNarrowed: ifFollowersOnly((postId) => ({ post_id: postId, is_repost: true })),
    PostDeleted: ({ postId }) => ({ post_id: postId }),
  },
  onAccountDeletion: 'in-batches',
});

const selectRestricted = (condition: string): string => `select user_id from schema.limitations where ${condition}
  union select user_id from schema.absences where state = 'suspended' and ${condition}`;

const insertReactions = (condition: string): string => `insert into schema.uncounted_reactions
  select post_id, user_id, false, place from schema.likes where ${condition}
  union all select post_id, user_id, true, place from schema.reposts where ${condition} on conflict do nothing`;

const restrictedAmong = `array(${selectRestricted('user_id = any($1::uuid[])')})`;

const selectOwn = (table: string, isRepost: boolean): string =>
  `select post_id, user_id, ${isRepost}, place from schema.${table} where (user_id, post_id) = (reactor, post)`;

/** `$1` has the users who reacted, and `$2` their posts. Each pair is looked up by its key, or PostgreSQL may read all of a post's likes. */
const addNewSql = `insert into schema.uncounted_reactions select own.* from unnest($1::uuid[], $2::uuid[]) as reaction (reactor, post),
    lateral (${selectOwn('likes', false)} union all ${selectOwn('reposts', true)} offset 0) own
  where reactor = any(${restrictedAmong}) on conflict do nothing`;

/** `$1` has the users whose status changed. */
const followStatusSql = `with lifted as (delete from schema.uncounted_reactions where user_id = any($1::uuid[]) and user_id <> all(${restrictedAmong}))
  ${insertReactions(`user_id = any(${restrictedAmong})`)}`;

const statusTypes: readonly EventType[] = ['AccountLimited', 'AccountUnlimited', 'AccountSuspended', 'AccountRestored'];

export const keepUncountedReactions: AfterBatchHook = {
  after: ['PostLiked', 'PostReposted', ...statusTypes],
  *statements(schema, commits) {
    const events = commits.flatMap(({ stream, events: each }) => each.map((event) => ({ event, user: streamOwner(stream)! })));
    const reactions = events.flatMap(({ event, user }) =>
      event.type === 'PostLiked' || event.type === 'PostReposted' ? { user, postId: event.postId } : [],
    );
    const changed = events.filter(({ event }) => statusTypes.includes(event.type)).map(({ user }) => user);
    if (reactions.length > 0)
      yield {
        name: `${schema} add uncounted reactions`,
        text: inSchema(addNewSql, schema),
        values: [plainArray(reactions.map(({ user }) => user)), plainArray(reactions.map(({ postId }) => postId))],
      };
    if (changed.length > 0)
      yield { name: `${schema} recount reactions`, text: inSchema(followStatusSql, schema), values: [plainArray(changed)] };
  },
  afterLoad: insertReactions(`user_id in (${selectRestricted('true')})`),
};

const countReactions = (
  table: string,
  column: string,
  isRepost: boolean,
): string => `case when posts.${column} = 0 then 0 else posts.${column}
  - (select count(*) from ${live}.${table} own where (own.user_id, own.post_id) = (posts.author_id, posts.id))
  - (select count(*) from ${live}.uncounted_reactions uncounted
    where uncounted.post_id = posts.id and is_repost = ${isRepost} and uncounted.user_id <> posts.author_id) end::int`;

const countRepliers = `case when posts.reply_count = 0 then 0 else (select count(*) from (
    select distinct replier_id from ${live}.replies where parent_id = posts.id and replier_id is not null
      and not exists (select from ${live}.hidden_answers mark where mark.post_id = replies.post_id and mark.hides offset 0)
    order by replier_id limit ${limits.rankedRepliersMax}) replier
  where not ${isLimited('replier.replier_id')} and not ${isInactive('replier.replier_id')}) end::int`;

/** Selects the `Tally` of the row `posts`. */
export const tallyColumns = `${countReactions('likes', 'like_count', false)} as likes,
  ${countReactions('reposts', 'repost_count', true)} as reposts, ${countRepliers} as replies`;

export const pointsOf = ({ likes, reposts, replies }: Tally): number => likes + reposts + replies;
