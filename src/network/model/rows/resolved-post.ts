import type { UserId } from '../../../events/ids.ts';
import { live } from '../sql/live-schema.ts';
import type { PostRow } from './post-row.ts';

/**
 * A post with the users it mentions, which visibility depends on. Never derive them from the text: a name is only a mention if its account existed
 * when the name was written, and the `mentions` table is the one place that records this.
 */
export interface ResolvedPost {
  readonly row: PostRow;
  readonly mentionedIds: readonly UserId[];
}

/** Shared by all posts without mentions, to save memory. */
export const noMentions: readonly UserId[] = [];

/** Selects the mentions of the row with the alias `post`. Most posts list none and have no at sign, so they skip the lookup. */
export const mentionsColumn = `case when post.listed_mentions is not null or strpos(post.text, '@') > 0 or strpos(post.text, '＠') > 0 then (
    select json_agg(mentioned.id order by mentions.number) from ${live}.mentions join ${live}.users mentioned using (user_key)
    where mentions.post_id = post.id
  ) end as mentioned_ids`;

export interface MentionsColumn {
  readonly mentioned_ids: readonly UserId[] | null;
}

export function resolvedPost(row: PostRow, { mentioned_ids }: MentionsColumn): ResolvedPost {
  return { row, mentionedIds: mentioned_ids ?? noMentions };
}
