import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { removedRows } from '../../model/declarations/loss-rule.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { withAddedField } from '../../../events/added-field.ts';
import { repeatEnding } from '../../model/declarations/withdrawal.ts';

// The log may contain reactions that change nothing, such as a second like of the same post. The read models ignore them.

const fields = { postId: field.id(parsePostId), authorId: field.userId };

export const reactionEvents = {
  /** A migrated like has the time at which it was given in the product, and notifies nobody. */
  PostLiked: withAddedField(
    [2, 6],
    defineEvent('PostLiked', {
      version: 3,
      generation: 8,
      fields: { ...fields, originalTime: field.integer.optional(), channelId: field.userId.optional() },
      affects: ['cache', 'subscriptions'],
      ifUndone: 'harmless',
      redaction: { placeholder: true },
    }),
  ),
  PostUnliked: defineEvent('PostUnliked', {
    generation: 2,
    fields,
    affects: ['cache', 'subscriptions'],
    ifUndone: repeatEnding('removed like', 'PostLiked', 'postId'),
    ifLost: {
      recreate: [removedRows('likes join rebuilt.posts on id = post_id', 'user_id as owner, post_id as "postId", author_id as "authorId"')],
      otherwise: 'harmless',
    },
    redaction: { placeholder: true },
  }),
  /** So does a migrated repost. As `history`, it counts but is in no timeline. */
  PostReposted: withAddedField(
    2,
    defineEvent('PostReposted', {
      version: 2,
      generation: 7,
      fields: { ...fields, originalTime: field.integer.optional(), history: field.flag },
      affects: ['cache', 'timelines'],
      ifUndone: 'harmless',
      redaction: { placeholder: true },
    }),
    2,
  ),
  RepostUndone: defineEvent('RepostUndone', {
    generation: 2,
    fields,
    affects: ['cache', 'timelines'],
    ifUndone: repeatEnding('removed repost', 'PostReposted', 'postId'),
    ifLost: {
      recreate: [
        removedRows('reposts join rebuilt.posts on id = post_id', 'user_id as owner, post_id as "postId", author_id as "authorId"'),
      ],
    },
    redaction: { placeholder: true },
  }),
  PostBookmarked: defineEvent('PostBookmarked', {
    generation: 2,
    fields: { postId: field.id(parsePostId) },
    affects: ['cache'],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
  BookmarkRemoved: defineEvent('BookmarkRemoved', {
    generation: 2,
    fields: { postId: field.id(parsePostId) },
    affects: ['cache'],
    ifUndone: repeatEnding('removed bookmark', 'PostBookmarked', 'postId'),
    ifLost: 'harmless',
    redaction: { placeholder: true },
  }),
};
