import { defineEvent, type EventOf } from '../../../../events/event-types.ts';
import { field } from '../../../../events/fields.ts';
import type { UserId } from '../../../../events/ids.ts';
import { repeat, repeatEnding } from '../../../model/declarations/withdrawal.ts';

const aliasKey = ({ aliasId }: { readonly aliasId: UserId }) => `alias ${aliasId}`;

export const moveEvents = {
  /** The user declares that a remote account is theirs, which allows it to move its followers here. The alias outlasts that account. */
  AliasAdded: defineEvent('AliasAdded', {
    generation: 5,
    fields: { aliasId: field.userId, handle: field.text.personal(), uri: field.text.personal() },
    affects: ['cache'],
    ifUndone: 'harmless',
    redaction: {
      rules: [
        { fields: ['handle', 'uri'], until: aliasKey, repair: ({ uri, aliasId }) => uri === '' && { type: 'AliasRemoved', aliasId } },
      ],
      placeholder: true,
    },
  }),
  AliasRemoved: defineEvent('AliasRemoved', {
    generation: 5,
    fields: { aliasId: field.userId },
    affects: ['cache'],
    ifUndone: repeatEnding('removed alias', 'AliasAdded', 'aliasId'),
    ifLost: 'precaution',
    redaction: { ends: aliasKey, placeholder: true },
  }),
  /** The profile of a local or remote user now points to another account. Each follower's own events record that they went along. */
  AccountMoved: defineEvent('AccountMoved', {
    generation: 5,
    fields: { targetId: field.userId },
    affects: ['cache'],
    ifUndone: repeat('account move', ({ targetId }, { hasAccount }) => hasAccount(targetId as UserId)),
    ifLost: 'precaution',
    redaction: { placeholder: true },
  }),
  AccountMoveCanceled: defineEvent('AccountMoveCanceled', {
    generation: 5,
    fields: {},
    affects: ['cache'],
    ifUndone: repeat('canceled move'),
    ifLost: 'precaution',
  }),
};

export type AliasAdded = EventOf<typeof moveEvents, 'AliasAdded'>;
