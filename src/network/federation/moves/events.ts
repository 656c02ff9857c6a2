import { defineEmptyEvent, defineEvent, defineIdEvent, isId, isText } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';

/** The user declares that a remote account is theirs, which allows it to move its followers here. The alias outlasts that account. */
export type AliasAdded = { readonly type: 'AliasAdded'; readonly aliasId: UserId; readonly handle: string; readonly uri: string };
export type AliasRemoved = { readonly type: 'AliasRemoved'; readonly aliasId: UserId };

/** The profile of a local or remote user now points to another account. Each follower's own events record that they went along. */
export type AccountMoved = { readonly type: 'AccountMoved'; readonly targetId: UserId };
export type AccountMoveCanceled = { readonly type: 'AccountMoveCanceled' };

const aliasKey = ({ aliasId }: { readonly aliasId: UserId }) => `alias ${aliasId}`;

export const moveEvents = {
  AliasAdded: defineEvent<AliasAdded, [UserId, string, string]>({
    version: 1,
    generation: 5,
    personal: ['handle', 'uri'],
    redaction: { rules: [{ fields: ['handle', 'uri'], until: aliasKey }], placeholder: true },
    toFields: ({ aliasId, handle, uri }) => [aliasId, handle, uri],
    fits: (fields) => fields.length === 3 && isId(fields[0]) && fields.every(isText),
    fromFields: ([aliasId, handle, uri]) => ({ type: 'AliasAdded', aliasId, handle, uri }),
  }),
  AliasRemoved: defineIdEvent<AliasRemoved>('AliasRemoved', 'aliasId', 5, { ends: aliasKey, placeholder: true }),
  AccountMoved: defineIdEvent<AccountMoved>('AccountMoved', 'targetId', 5, { placeholder: true }),
  AccountMoveCanceled: defineEmptyEvent<AccountMoveCanceled>('AccountMoveCanceled', 5),
};
