import { accept, defineCommand, reject, type EventHandlers } from '../../../../actors/decider.ts';
import { field } from '../../../../events/fields.ts';
import { IdSet } from '../../../../actors/id-set.ts';
import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';

interface MoveState {
  aliases: IdSet | undefined;
  movedTo: UserId | null;
}

const addAlias = defineCommand('AddAlias', {
  rateLimit: 'profile',
  format: 7,
  fields: { aliasId: field.userId, handle: field.nonEmptyText, uri: field.nonEmptyText },
  fingerprint: ['aliasId'],
  decide({ aliasId, handle, uri }, { aliases }: MoveState) {
    if (aliases?.has(aliasId)) return accept();
    return (aliases?.size ?? 0) < limits.aliasesMax ? accept({ type: 'AliasAdded', aliasId, handle, uri }) : reject('too-many-aliases');
  },
});

const removeAlias = defineCommand('RemoveAlias', {
  rateLimit: 'profile',
  format: 7,
  fields: { aliasId: field.userId },
  fingerprint: ['aliasId'],
  decide: ({ aliasId }, { aliases }: MoveState) => (aliases?.has(aliasId) ? accept({ type: 'AliasRemoved', aliasId }) : accept()),
});

/** A `targetId` of null cancels the move. */
const moveAccount = defineCommand('MoveAccount', {
  rateLimit: 'profile',
  format: 7,
  fields: { targetId: field.userId.orNull() },
  fingerprint: ({ targetId }) => [targetId ?? ''],
  decide({ targetId }, { movedTo }: MoveState) {
    if (targetId === movedTo) return accept();
    return accept(targetId === null ? { type: 'AccountMoveCanceled' } : { type: 'AccountMoved', targetId });
  },
});

const initial: MoveState = { aliases: undefined, movedTo: null };

const handlers: EventHandlers<MoveState> = {
  AliasAdded: (state, { aliasId }) => (state.aliases ??= new IdSet()).add(aliasId),
  AliasRemoved: (state, { aliasId }) => state.aliases?.delete(aliasId),
  AccountMoved: (state, { targetId }) => void (state.movedTo = targetId),
  AccountMoveCanceled: (state) => void (state.movedTo = null),
};

export const moveCommands = {
  initial,
  rejections: ['too-many-aliases'],
  commands: [addAlias, removeAlias, moveAccount],
  handlers,
} as const;
