import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { postPattern } from './patterns.ts';
import type { Rules } from './rules.ts';

const filterKeywords = `${live}.filter_keywords keywords where (keywords.user_id, keywords.filter_id) = (filters.user_id, filters.id)`;

const ruleColumns = (user: UserSql): string => `
  (select coalesce(json_agg(json_build_object('word', word, 'pattern', pattern, 'until', until) order by place desc), '[]')
    from ${live}.muted_words where user_id = ${user}) as words,
  (select coalesce(json_agg(json_build_object('id', id, 'title', title, 'action', action, 'contexts', contexts, 'expiresAt', expires_at, 'keywords', (
      select coalesce(json_agg(json_build_object('id', id, 'keyword', keyword, 'wholeWord', whole_word, 'pattern', pattern) order by place), '[]')
      from ${filterKeywords})) order by place), '[]')
    from ${live}.filters where user_id = ${user}) as filters`;

export async function findRules(db: Queryable, user: UserId): Promise<Rules> {
  return (await db.query<Rules>({ name: 'filter-rules', text: `select ${ruleColumns('$1')}`, values: [user] }))[0]!;
}

/** The log position at which each pattern was last added, as a muted word or as a keyword. */
export async function findPatternPositions(db: Queryable, user: UserId): Promise<ReadonlyMap<string, number>> {
  const rows = await db.query<{ pattern: string; place: string }>({
    name: 'pattern-positions',
    text: `select pattern, place from ${live}.muted_words where user_id = $1
      union all select pattern, place from ${live}.filter_keywords where user_id = $1 order by place`,
    values: [user],
  });
  return new Map(rows.map(({ pattern, place }) => [pattern, Number(place)]));
}

/** Pages through all users who have rules. The page after the last user is empty. */
export function findRulesAfter(db: Queryable, user: UserId | undefined) {
  const page = 'order by user_id limit 2000';
  const ownersIn = (table: string) => `(select distinct user_id from ${live}.${table} where user_id > $1 ${page})`;
  return db.query<{ user_id: UserId } & Rules>({
    text: `select user_id, ${ruleColumns('owners.user_id')} from (${ownersIn('muted_words')} union ${ownersIn('filters')} ${page}) owners order by user_id`,
    values: [user ?? '00000000-0000-0000-0000-000000000000'],
  });
}

const notificationFilters = (viewer: UserSql): string => `${live}.filters where filters.user_id = ${viewer}
  and 'notifications' = any(filters.contexts) and coalesce(filters.expires_at > extract(epoch from now()) * 1000, true)`;

/** An SQL condition: a filter of the viewer's notifications will expire, which no event records. */
export const hasExpiringFilter = (viewer: UserSql): string =>
  `exists (select from ${notificationFilters(viewer)} and filters.expires_at is not null offset 0)`;

const hasKeywordIn = (pattern: string): string => `exists (select from ${filterKeywords} and strpos(${pattern}, keywords.pattern) > 0)`;

/**
 * An SQL condition: a muted word or filter hides notifications about the post. Most users have neither, which is checked once per
 * statement.
 */
export function hasMutedWord(viewer: UserSql, post: `${string}.${string}`): string {
  const [muted, hiding] = [selectMutedWords(viewer), selectHidingFilters(viewer)];
  const pattern = 'concat(post_patterns.pattern, poll_patterns.pattern)';
  return `(${hasHidingPatterns(viewer)} and coalesce((
    select exists (${muted} and strpos(${pattern}, muted_words.pattern) > 0) or exists (${hiding} and ${hasKeywordIn(pattern)})
    from ${live}.post_patterns left join ${live}.poll_patterns using (post_id) where post_patterns.post_id = ${post}
      and (select author_id from ${live}.posts filtered where filtered.id = post_patterns.post_id) <> ${viewer}), false))`;
}

const selectMutedWords = (viewer: UserSql): string => `select from ${live}.muted_words where muted_words.user_id = ${viewer}`;
const selectHidingFilters = (viewer: UserSql): string => `select from ${notificationFilters(viewer)} and filters.action = 'hide'`;

/** An SQL condition: `hasMutedWord` can be true for this viewer. */
const hasHidingPatterns = (viewer: UserSql): string => `(exists (${selectMutedWords(viewer)}) or exists (${selectHidingFilters(viewer)}))`;

/** Selects the patterns that `hasMutedWord` looks for. */
export const selectHidingPatterns = (viewer: UserSql): string => `
  select pattern from ${live}.muted_words where muted_words.user_id = ${viewer}
  union all select unnest(array(select pattern from ${filterKeywords})) from ${notificationFilters(viewer)} and filters.action = 'hide'`;

/** The title of a notification filter that matches the post. A Web Push notification shows it in place of the text. */
export async function findNotificationWarning(db: Queryable, recipient: UserId, post: PostRow): Promise<string | undefined> {
  if (post.author.id === recipient) return undefined;
  const text = `select title from ${notificationFilters('$1')} and action <> 'blur' and ${hasKeywordIn('$2')} order by place limit 1`;
  const [filter] = await db.query<{ title: string }>({ name: 'notification-warning', text, values: [recipient, postPattern(post)] });
  return filter?.title;
}
