import { defineEvent, type EventOf } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { CarryOver } from '../../model/declarations/undo-rule.ts';

/** Other servers have cached it. */
const keepLatestKey: CarryOver = { keeps: 'the signing key for federation', carryOver: (undone) => undone.slice(-1) };

export const serverIdentityEvents = {
  /** `sealedKey` is the private key, encrypted with the site key so that a copy of the log cannot speak for the server. */
  ServerKeyCreated: defineEvent('ServerKeyCreated', {
    generation: 5,
    fields: { origin: field.text, sealedKey: field.text },
    affects: ['cache'],
    ifUndone: keepLatestKey,
    ifLost: 'precaution',
  }),
};

export type ServerKeyCreated = EventOf<typeof serverIdentityEvents, 'ServerKeyCreated'>;
