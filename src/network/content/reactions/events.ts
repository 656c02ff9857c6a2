import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { removedRows } from '../../model/declarations/loss-rule.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { withAddedField } from '../../../events/added-field.ts';
import { repeatEnding } from '../../model/declarations/withdrawal.ts';
import { keepLikeChanges, recreateEmojis } from './undo.ts';

// The log may contain reactions that change nothing, such as a second like of the same post. The read models ignore them.

const fields = { postId: field.id(parsePostId), authorId: field.userId };

export const reactionEvents = {
  /**
   * With `emoji`, it also changes the emoji of an existing like. Without it, a new like is a heart, and an existing one stays as it is.
   * A migrated like has the time at which it was given in the product, and notifies nobody.
   */
  PostLiked: withAddedField(
    [2, 6, 8],
    defineEvent('PostLiked', {
      version: 4,
      generation: 9,
      fields: {
        ...fields,
        originalTime: field.integer.optional(),
        channelId: field.userId.optional(),
        emoji: field.nonEmptyText.optional(),
      },
      affects: ['cache', 'subscriptions'],
      ifUndone: ({ emoji }) => (emoji === undefined ? 'harmless' : keepLikeChanges),
      ifLost: recreateEmojis,
      redaction: { placeholder: true },
    }),
  ),
  PostUnliked: defineEvent('PostUnliked', {
    generation: 2,
    fields,
    affects: ['cache', 'subscriptions'],
    ifUndone: keepLikeChanges,
    ifLost: {
      recreate: [removedRows('likes join rebuilt.posts on id = post_id', 'user_id as owner, post_id as "postId", author_id as "authorId"')],
      otherwise: 'harmless',
    },
    redaction: { placeholder: true },
  }),
  /** `emojis` are those besides the heart. */
  ReactionEmojisSet: defineEvent('ReactionEmojisSet', {
    generation: 9,
    fields: { emojis: field.nonEmptyText.list() },
    affects: [],
    ifUndone: 'harmless',
  }),
  /** A migrated repost has its original time too, and notifies nobody. As `history`, it counts but is in no timeline. */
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
