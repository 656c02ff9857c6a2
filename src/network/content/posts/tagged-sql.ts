import type { Order } from '../../../projections/pages.ts';
import { live } from '../../model/sql/live-schema.ts';
import { mergeByPlace } from '../../model/sql/merge-by-place.ts';

// The index of `hashtags` lists the local and the remote uses of a hashtag separately. A query in the order of `place` must read both lists.

/** An SQL array of the hashtag keys of the row `posts`. */
export const postTagKeys = `string_to_array(posts.tag_keys, ' ')`;

/** Selects (place, post_id) for the uses of any of the tags, in order. A post appears once for each tag that it has. */
export function mergeTagUses(tags: readonly string[], order: Order, condition: (isRemote: boolean) => string = () => 'true'): string {
  const select = (tag: string, isRemote: boolean) =>
    `select place, post_id from ${live}.hashtags where tag = ${tag} and is_remote = ${isRemote} and ${condition(isRemote)}`;
  return mergeByPlace(
    tags.flatMap((tag) => [select(tag, false), select(tag, true)]),
    order,
  );
}

/**
 * Selects the entries (place, post_id, reposted_by) for the posts with a tag that pass the condition `shows`. If `condition` ends with ORDER BY
 * and LIMIT, those apply to local and remote posts separately.
 */
export const selectTaggedEntries = (tag: string, shows: string, condition: string): string => `
  select uses.* from (values (false), (true)) origin (wants_remote) cross join lateral (
    select place, post_id, null::uuid as reposted_by from ${live}.hashtags
    where tag = ${tag} and is_remote = wants_remote and exists (select from ${live}.posts where posts.id = post_id and ${shows} offset 0) and ${condition}
  ) uses`;
