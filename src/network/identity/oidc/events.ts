import { defineEmptyEvent, defineEvent, isText } from '../../../events/event-types.ts';

/** `identity` is a hash of the `iss` and `sub` claims. It replaces any previously linked identity. */
export type IdentityLinked = { readonly type: 'IdentityLinked'; readonly identity: string };
export type IdentityUnlinked = { readonly type: 'IdentityUnlinked' };

const identityKey = () => 'identity';

export const identityEvents = {
  IdentityLinked: defineEvent<IdentityLinked, [string]>({
    version: 1,
    generation: 4,
    personal: ['identity'],
    redaction: { ends: identityKey, rules: [{ fields: ['identity'], until: identityKey }] },
    toFields: (event) => [event.identity],
    fits: (fields) => fields.length === 1 && isText(fields[0]),
    fromFields: ([identity]) => ({ type: 'IdentityLinked', identity }),
  }),
  IdentityUnlinked: defineEmptyEvent<IdentityUnlinked>('IdentityUnlinked', 4, { ends: identityKey }),
};
