import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';

export const postLengthEvents = {
  /** `length` is in graphemes. */
  PostLengthSet: defineEvent('PostLengthSet', { generation: 6, fields: { length: field.integer }, affects: [], ifUndone: 'harmless' }),
};
