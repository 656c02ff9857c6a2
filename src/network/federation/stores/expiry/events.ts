import { defineEvent } from '../../../../events/event-types.ts';
import { field } from '../../../../events/fields.ts';
import { parsePostId } from '../../../model/values/post-id.ts';
import { repeatForPost } from '../../../model/declarations/withdrawal.ts';

export const expiryEvents = {
  /** Follows a `PostDeleted` that removed only this server's copy of a remote post, which may therefore be fetched again. */
  PostExpired: defineEvent('PostExpired', {
    generation: 5,
    fields: { postId: field.id(parsePostId) },
    affects: [],
    ifUndone: repeatForPost(),
    ifLost: 'harmless',
  }),
};
