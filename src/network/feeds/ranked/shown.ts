import type { UserId } from '../../../events/ids.ts';
import type { FilterContext } from '../../graph/filters/filter.ts';
import { hidesIn } from '../../graph/filters/rules.ts';
import { hasChosen } from '../../identity/privacy/table.ts';
import type { Context } from '../../model/context.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import { sharedStatement } from '../../model/sql/shared-statement.ts';
import { doesFollow, hiddenFrom, isHidden, isLimited, type UserSql } from '../../visibility/accounts-sql.ts';
import { canReadChannel, canViewPost, passesHomeRules } from '../../visibility/sql.ts';
import { isInAnyChannel } from '../../visibility/timelines-sql.ts';
import { canPostTrend, isCountedAccount } from '../trends/rules.ts';
import type { RankedPost } from './rankings/ranking.ts';

// A stored ranking grants no access. Whatever can change is checked when the posts are ranked, and again for each page.

/** A condition on `posts`: it may be put before users who did not choose its author. Remote users have no way to opt out of that. */
export const canBeRecommended = `((${isInAnyChannel} or not posts.unlisted) and posts.remote is null
  and (not posts.history or posts.migrated_id is not null) and ${canPostTrend} and ${isCountedAccount('posts.author_id')})`;

/** A condition on `posts`. As in their home timeline, a manager is an ordinary member here. The statement needs `hiddenFrom(viewer)`. */
export const isShownInFeed = (viewer: UserSql, isRecommended: string): string => `(${canViewPost(viewer)} and ${passesHomeRules(viewer)}
  and (not ${isInAnyChannel} or ${canReadChannel(viewer, 'posts')}) and (not ${isRecommended} or ${canBeRecommended})) is true`;

/** The likes of this followed user may bring posts into the viewer's feeds. */
export const sharesLikes = (viewer: UserSql, user: UserSql): string =>
  `(not ${isHidden(viewer, user)} and not ${isLimited(user)} and not ${hasChosen(user, 'notSuggested')})`;

const hasReacted = (table: string): string =>
  `exists (select from ${live}.${table} reaction where (reaction.user_id, reaction.post_id) = (ranked.user_id, ranked.id) offset 0)`;

const findShown = sharedStatement<{ number: number; reasonUserId: UserId | null }, 'ids' | 'recommended' | 'liked' | 'users'>(
  'shown-in-feed',
  ['ids', 'recommended', 'liked', 'users'],
  `with ${hiddenFrom('asked.viewer')}
  select number::int, case when ranked.user_id is not null and ${doesFollow('asked.viewer', 'ranked.user_id')} and case when ranked.is_liked
      then ${hasReacted('likes')} and ${sharesLikes('asked.viewer', 'ranked.user_id')}
      else ${hasReacted('reposts')} and not ${isHidden('asked.viewer', 'ranked.user_id')} end then ranked.user_id end as "reasonUserId"
  from unnest(asked.ids::uuid[], asked.recommended::boolean[], asked.liked::boolean[], asked.users::uuid[])
    with ordinality as ranked (id, is_recommended, is_liked, user_id, number)
  where exists (select from ${live}.posts where posts.id = ranked.id and ${isShownInFeed('asked.viewer', 'ranked.is_recommended')} offset 0)
  order by number`,
);

/** Loads those of the posts that the viewer may be shown now, in the same order. `filtersOf` says which of the viewer's filters apply. */
export async function loadShown<Ranked extends RankedPost>(
  { services: { database, hydration, mutedWords }, loaders, viewerId }: Context,
  ranked: readonly Ranked[],
  filtersOf: (post: Ranked) => readonly FilterContext[],
): Promise<(Ranked & { readonly node: PostRow })[]> {
  const [found, rules] = await Promise.all([
    findShown(database, {
      viewer: viewerId,
      ids: ranked.map(({ id }) => id),
      recommended: ranked.map(({ isRecommended }) => isRecommended),
      liked: ranked.map(({ reason }) => reason === 'LIKED'),
      users: ranked.map(({ reasonUserId }) => reasonUserId),
    }),
    mutedWords.rulesFor(viewerId, loaders.minPosition),
    hydration.attachCache(loaders),
  ]);
  const rows = await Promise.all(found.map(async ({ number }) => loaders.shownPost(ranked[number - 1]!.id)));
  return found.flatMap(({ number, reasonUserId }, index) => {
    const [post, node] = [ranked[number - 1]!, rows[index]];
    if (!node) return [];
    const matches = mutedWords.match(node, viewerId, rules);
    return filtersOf(post).some((filters) => hidesIn(filters, matches)) ? [] : { ...post, reasonUserId, node };
  });
}
