import { accept, parseString, reject, storableText, type CommandDefinition, type EventHandlers } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { limits } from '../../../config/limits.ts';
import { parseUserId, type UserId } from '../../../events/ids.ts';
import type { AliasAdded } from './events.ts';

interface MoveState {
  aliases: IdSet | undefined;
  movedTo: UserId | null;
}

type AddAlias = { readonly type: 'AddAlias' } & Omit<AliasAdded, 'type'>;
type RemoveAlias = { readonly type: 'RemoveAlias'; readonly aliasId: UserId };
/** A `targetId` of null cancels the move. */
type MoveAccount = { readonly type: 'MoveAccount'; readonly targetId: UserId | null };

const addAlias: CommandDefinition<AddAlias, MoveState, 'too-many-aliases'> = {
  type: 'AddAlias',
  rateLimit: 'profile',
  format: 7,
  parse(body) {
    const aliasId = parseString(body['aliasId'], parseUserId);
    const [handle, uri] = [parseString(body['handle'], storableText), parseString(body['uri'], storableText)];
    return aliasId && handle && uri ? { type: 'AddAlias', aliasId, handle, uri } : undefined;
  },
  fingerprintFields: ({ aliasId }) => [aliasId],
  conflictKey: () => undefined,
  decide({ aliasId, handle, uri }, { aliases }) {
    if (aliases?.has(aliasId)) return accept();
    return (aliases?.size ?? 0) < limits.aliasesMax ? accept({ type: 'AliasAdded', aliasId, handle, uri }) : reject('too-many-aliases');
  },
};

const removeAlias: CommandDefinition<RemoveAlias, MoveState, never> = {
  type: 'RemoveAlias',
  rateLimit: 'profile',
  format: 7,
  parse(body) {
    const aliasId = parseString(body['aliasId'], parseUserId);
    return aliasId && { type: 'RemoveAlias', aliasId };
  },
  fingerprintFields: ({ aliasId }) => [aliasId],
  conflictKey: () => undefined,
  decide: ({ aliasId }, { aliases }) => (aliases?.has(aliasId) ? accept({ type: 'AliasRemoved', aliasId }) : accept()),
};

const moveAccount: CommandDefinition<MoveAccount, MoveState, never> = {
  type: 'MoveAccount',
  rateLimit: 'profile',
  format: 7,
  parse(body) {
    const targetId = body['targetId'] === null ? null : parseString(body['targetId'], parseUserId);
    return targetId === undefined ? undefined : { type: 'MoveAccount', targetId };
  },
  fingerprintFields: ({ targetId }) => [targetId ?? ''],
  conflictKey: () => undefined,
  decide({ targetId }, { movedTo }) {
    if (targetId === movedTo) return accept();
    return accept(targetId === null ? { type: 'AccountMoveCanceled' } : { type: 'AccountMoved', targetId });
  },
};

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
