import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';

export const mediaPerPostEvents = {
  MediaPerPostSet: defineEvent('MediaPerPostSet', { generation: 9, fields: { count: field.integer }, affects: [], ifUndone: 'harmless' }),
};
