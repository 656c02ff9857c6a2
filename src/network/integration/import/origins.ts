import { accept, defineCommand } from '../../../actors/decider.ts';
import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { parseDigest } from '../../identity/accounts/commands.ts';

export const originEvents = {
  /** The account belongs to the person whom an archive came from. `digest` is a salted hash of their address there. */
  OriginRecorded: defineEvent('OriginRecorded', {
    generation: 9,
    fields: { digest: field.nonEmptyText },
    affects: [],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
};

const recordOrigin = defineCommand('RecordOrigin', {
  rateLimit: 'unlimited',
  format: 11,
  fields: { digest: field.id(parseDigest) },
  fingerprint: ['digest'],
  decide: ({ digest }) => accept({ type: 'OriginRecorded', digest }),
});

export const originCommands = { initial: {}, rejections: [], commands: [recordOrigin], handlers: {} } as const;
