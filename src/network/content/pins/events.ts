import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { repeatEnding } from '../../model/declarations/withdrawal.ts';

export const pinEvents = {
  PostPinned: defineEvent('PostPinned', { generation: 4, fields: { postId: field.id(parsePostId) }, affects: [], ifUndone: 'harmless' }),
  PostUnpinned: defineEvent('PostUnpinned', {
    generation: 4,
    fields: { postId: field.id(parsePostId) },
    affects: [],
    ifUndone: repeatEnding('removed pin', 'PostPinned', 'postId'),
    ifLost: 'harmless',
  }),
};
