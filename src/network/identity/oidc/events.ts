import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { keepLoginChange } from '../accounts/recovery.ts';

const identityKey = () => 'identity';

export const identityEvents = {
  /** `identity` is a hash of the `iss` and `sub` claims. It replaces any previously linked identity. */
  IdentityLinked: defineEvent('IdentityLinked', {
    generation: 4,
    fields: { identity: field.text.personal() },
    affects: [],
    ifUndone: keepLoginChange,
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
    redaction: { ends: identityKey },
  }),
};
