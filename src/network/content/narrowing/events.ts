import { defineEvent, type EventOf } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { repeatForPost } from '../../model/declarations/withdrawal.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { visibilitySql } from '../../model/values/audience.ts';
import { parseChannelId } from '../../model/values/channel.ts';
import { parsePostId } from '../../model/values/post-id.ts';

export const narrowingFields = {
  postId: field.id(parsePostId),
  /** As in `PostDetails`. `channel` means that the post's channel has become private. */
  visibility: field.oneOf(['unlisted', 'followers', 'channel'] as const),
  /** Present if `visibility` is `channel`. */
  channelId: field.id(parseChannelId).optional(),
};

const audiencesIn = (schema: string): string =>
  ['posts', 'hidden_posts']
    .map((table) => `select id, author_id, channel_id, unlisted, closed, in_open_channel from ${schema}.${table}`)
    .join(' union all ');

export const narrowingEvents = {
  /** From here on, the post has fewer readers than its earlier events state. No event widens an audience. */
  PostNarrowed: defineEvent('PostNarrowed', {
    generation: 9,
    fields: narrowingFields,
    affects: ['cache', 'timelines'],
    // It must keep its place among the edits, which repeat the audience of their time.
    ifUndone: repeatForPost('narrowed post'),
    ifLost: {
      recreate: [
        `select a.author_id as owner, id as "postId", a.channel_id as "channelId", ${visibilitySql('a')} as visibility
          from (${audiencesIn('live')}) a join (${audiencesIn('rebuilt')}) b using (id)
          where (a.unlisted, a.closed, a.in_open_channel) <> (b.unlisted, b.closed, b.in_open_channel)`,
      ],
    },
  }),
};

export type PostNarrowed = EventOf<typeof narrowingEvents, 'PostNarrowed'>;

/** Applies the event to a row in memory, with the same result as the projection. */
export function rowAfterNarrowing(row: PostRow, { visibility, channelId }: PostNarrowed): PostRow {
  return {
    ...row,
    unlisted: true,
    ...(visibility !== 'unlisted' && { restrictedTo: visibility }),
    ...(channelId && { channel: { id: channelId } }),
  };
}

/** For a table that has rows only for posts outside channels that everyone can read. */
export function ifFollowersOnly<Row>(toRow: (postId: PostNarrowed['postId']) => Row): (event: PostNarrowed) => Row[] {
  return ({ postId, visibility }) => (visibility === 'followers' ? [toRow(postId)] : []);
}
