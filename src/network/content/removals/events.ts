import { withAddedField } from '../../../events/added-field.ts';
import { field, type ValuesOf } from '../../../events/fields.ts';
import { postKey, votesKey } from '../posts/redaction.ts';
import { type EventOf, defineEvent } from '../../../events/event-types.ts';
import { addedRows, removedRows } from '../../model/declarations/loss-rule.ts';
import { parseChannelId } from '../../model/values/channel.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { removalAuthorities } from './authority.ts';
import { keepDeletions, keepRemovals } from '../posts/undo.ts';
import { type UserId, userStreamOf } from '../../../events/ids.ts';

// The life of a removed post, in its author's stream:
//
//   PostRemoved + PostDeleted (restorable) ──▶ PostRestored
//                                          └─▶ PostPurged
//
// A removal is recorded as a deletion, so code that knows nothing about removals does not show the post.

const removalsGeneration = 8;

/** From this generation on, the author is also notified of a removal outside a channel. */
export const removalNoticeGeneration = 9;

export const removalFields = {
  postId: field.id(parsePostId),
  authority: field.oneOf(removalAuthorities),
  /** The manager or staff member. */
  by: field.userId.optional(),
  channelId: field.id(parseChannelId).optional(),
  /** A migration made the change, so the author is not notified. */
  silent: field.flag,
};

const reasonKey = ({ postId }: { readonly postId: string }) => `removal ${postId}`;

export const removedPostEvents = {
  /** Without a `PostDeleted` after it, it replaces an earlier removal of the post. */
  PostRemoved: withAddedField(
    removalsGeneration,
    defineEvent('PostRemoved', {
      version: 2,
      generation: removalNoticeGeneration,
      fields: {
        ...removalFields,
        reason: field.text.personal().optional(),
        /** The staff's decision, which has their reason. */
        decisionId: field.nonEmptyText.optional(),
        /** The author is notified although the post is in no channel. */
        notifies: field.flag,
      },
      affects: ['subscriptions'],
      ifUndone: keepRemovals,
      ifLost: {
        recreate: [
          addedRows(
            'post_removals',
            `author_id as owner, post_id as "postId", authority, channel_id as "channelId", by_id as "by",
          (select reason from live.removal_reasons where removal_reasons.post_id = post_removals.post_id) as reason`,
            '(post_id in (select id from rebuilt.hidden_posts) or post_id in (select id from rebuilt.posts))',
          ),
        ],
      },
      redaction: {
        ends: reasonKey,
        rules: [
          {
            fields: ['reason'],
            // The author's notification shows the reason even after the post is gone.
            until: (event) => [
              reasonKey(event),
              ...(event.channelId ? [{ stream: userStreamOf(event.channelId) }] : []),
              ...(notifiesOfRemoval(event) ? [] : [postKey(event)]),
            ],
            repair: { noneBecause: 'a removal needs no reason' },
          },
        ],
      },
    }),
  ),
  PostRestored: defineEvent('PostRestored', {
    generation: removalsGeneration,
    fields: removalFields,
    affects: ['cache', 'timelines'],
    ifUndone: keepRemovals,
    ifLost: {
      // Otherwise the post would be purged. It stays removed if an edit or a narrowing is lost too.
      recreate: [
        `select removal.author_id as owner, post_id as "postId", authority, removal.channel_id as "channelId", true as silent
          from rebuilt.post_removals removal join rebuilt.hidden_posts b on b.id = post_id
          join live.posts a using (id) where (a.edit_count, a.unlisted, a.closed, a.in_open_channel, a.quote_policy)
            is not distinct from (b.edit_count, b.unlisted, b.closed, b.in_open_channel, b.quote_policy)`,
      ],
      otherwise: 'harmless',
    },
    redaction: { ends: reasonKey },
  }),
  /** A repair of the log may have lost the post's restoration, so the period in which it can be restored starts again. */
  PostRemovalExtended: defineEvent('PostRemovalExtended', {
    generation: 9,
    fields: { postId: removalFields.postId },
    affects: [],
    ifUndone: 'harmless',
  }),
  /** The removed post is now deleted permanently. */
  PostPurged: defineEvent('PostPurged', {
    generation: removalsGeneration,
    fields: { postId: removalFields.postId, byOperator: field.flag },
    affects: ['subscriptions'],
    ifUndone: keepDeletions,
    ifLost: {
      recreate: [
        // A post whose restoration is lost is in `live.posts`, and must not be purged.
        removedRows(
          'hidden_post_ids',
          'author_id as owner, id as "postId"',
          'not exists (select from live.posts where id = hidden_post_ids.id)',
        ),
      ],
    },
    redaction: { ends: (event) => [postKey(event), votesKey(event)] },
  }),
};

export type PostRemoved = EventOf<typeof removedPostEvents, 'PostRemoved'>;

/** The staff's decision has a notice of its own. */
export const notifiesOfRemoval = ({
  channelId,
  authority,
  silent,
  notifies,
}: ValuesOf<typeof removalFields> & { readonly notifies?: true }): boolean =>
  (channelId !== undefined || notifies === true) && authority !== 'STAFF' && !silent;

export const notifiesOfRestoration = ({ by, silent }: EventOf<typeof removedPostEvents, 'PostRestored'>, author: UserId): boolean =>
  by !== author && !silent;
