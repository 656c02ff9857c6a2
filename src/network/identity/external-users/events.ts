import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { addedRows } from '../../model/declarations/loss-rule.ts';

export const externalUserEvents = {
  /** `externalId` is the user's id in the product that uses Starling. It is empty once it has been erased. */
  ExternalIdLinked: defineEvent('ExternalIdLinked', {
    generation: 5,
    fields: { externalId: field.text.personal() },
    affects: [],
    ifUndone: 'harmless',
    ifLost: {
      recreate: [addedRows('external_users', 'user_id as owner, external_id as "externalId"', 'external_id is not null')],
      otherwise: 'harmless',
    },
    redaction: { rules: [{ fields: ['externalId'] }] },
  }),
};
