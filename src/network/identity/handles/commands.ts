import { accept, defineCommand, reject, type CommandOf, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import { normalizeHandle } from '../../../text/handles.ts';

// The gateway decides who may have a name, from the read model. The actors only check that nothing has changed since. See `claims.ts`.

export interface HandleState {
  /** Of the account: it grows with each change of the handle, and whenever its claims are voided. */
  handleVersion: number;
  /** Of the name from which the stream's id derives: its latest claim. */
  handleClaim: { readonly number: number; readonly userId: UserId; readonly version: number } | null;
}

const rejections = ['handle-taken'] as const;

export const handleField = field.anyString.where((handle) => normalizeHandle(handle) === handle).as<Handle>();

const claimHandle = defineCommand('ClaimHandle', {
  rateLimit: 'unlimited',
  format: 11,
  fields: {
    userId: field.userId,
    version: field.integer,
    number: field.integer,
    /** Whether the gateway knew that an account has the name as its key. */
    isKey: field.boolean,
  },
  fingerprint: ['userId', 'version', 'number'],
  decide({ userId, version, number, isKey }, { handleClaim, registered }: HandleState & { readonly registered: boolean }) {
    // Concurrent attempts of the same request share one claim.
    if (handleClaim?.number === number && handleClaim.userId === userId && handleClaim.version === version) return accept();
    if (number !== (handleClaim?.number ?? 0) + 1 || isKey !== registered) return reject('handle-taken');
    return accept({ type: 'HandleClaimed', userId, version, number });
  },
});

const voidHandleClaims = defineCommand('VoidHandleClaims', {
  rateLimit: 'unlimited',
  format: 11,
  fields: { version: field.integer },
  fingerprint: ['version'],
  decide: ({ version }, { handleVersion }: HandleState) =>
    version === handleVersion ? accept({ type: 'HandleClaimsVoided', version: version + 1 }) : reject('handle-taken'),
});

const changeHandle = defineCommand('ChangeHandle', {
  rateLimit: 'unlimited',
  format: 11,
  fields: {
    version: field.integer,
    handle: handleField,
    nameId: field.userId,
    former: handleField,
    formerId: field.userId,
    keepsAddress: field.flag,
    /** The display name is the former handle, and would keep it on display. */
    changesName: field.flag,
    /** Becomes `by`. */
    changer: field.nonEmptyText.optional(),
    byOperator: field.flag,
  },
  fingerprint: ['handle'],
  decide({ version, changesName, changer, byOperator: _byOperator, ...change }, { handleVersion }: HandleState) {
    if (version !== handleVersion) return reject('handle-taken');
    const changed = { ...change, type: 'HandleChanged', version: version + 1, ...(changer && { by: changer }) } as const;
    return changesName ? accept(changed, { type: 'ProfileChanged', name: change.handle }) : accept(changed);
  },
});

export type ChangeHandle = CommandOf<typeof changeHandle>;

const forgetHandle = defineCommand('ForgetHandle', {
  rateLimit: 'unlimited',
  format: 11,
  fields: { version: field.integer, nameId: field.userId, byOperator: field.flag },
  fingerprint: ['nameId'],
  decide: ({ version, nameId }, { handleVersion }: HandleState) =>
    version === handleVersion ? accept({ type: 'HandleForgotten', nameId }) : reject('handle-taken'),
});

const handlers: EventHandlers<HandleState> = {
  HandleClaimed: (state, { number, userId, version }) => void (state.handleClaim = { number, userId, version }),
  HandleClaimsVoided: (state, { version }) => void (state.handleVersion = version),
  HandleChanged: (state, { version }) => void (state.handleVersion = version),
};

export const handleCommands = {
  initial: { handleVersion: 0, handleClaim: null } as HandleState,
  rejections,
  commands: [changeHandle, forgetHandle],
  handlers,
} as const;

/** A name's stream usually has no account, and a claimant may be suspended, deleted or not registered yet. */
export const claimCommands = {
  initial: {},
  rejections: [],
  commands: [claimHandle, voidHandleClaims],
  handlers: {},
  guard: () => undefined,
} as const;
