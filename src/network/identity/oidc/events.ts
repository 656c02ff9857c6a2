import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { keepLoginChange } from '../accounts/recovery.ts';
import { addedRows, removedRows } from '../../model/declarations/loss-rule.ts';

const identityKey = () => 'identity';

export const identityEvents = {
  /** `identity` is a hash of the `iss` and `sub` claims. It replaces any previously linked identity. */
  IdentityLinked: defineEvent('IdentityLinked', {
    generation: 4,
    fields: { identity: field.text.personal() },
    affects: [],
    ifUndone: keepLoginChange,
    ifLost: { recreate: [addedRows('identities', 'user_id as owner, identity')], otherwise: 'harmless' },
    redaction: {
      ends: identityKey,
      rules: [{ fields: ['identity'], until: identityKey, repair: ({ identity }) => identity === '' && { type: 'IdentityUnlinked' } }],
    },
  }),
  IdentityUnlinked: defineEvent('IdentityUnlinked', {
    generation: 4,
    fields: {},
    affects: ['cache'],
    ifUndone: keepLoginChange,
    ifLost: { recreate: [removedRows('identities', 'user_id as owner')] },
    redaction: { ends: identityKey },
  }),
};
