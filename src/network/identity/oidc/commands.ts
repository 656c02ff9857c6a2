import { accept, parseString, type EventHandlers } from '../../../actors/decider.ts';
import { parseDigest } from '../accounts/commands.ts';
import { removeUnlessLast, type LoginMethodCommand, type LoginMethodsState } from '../accounts/login-methods.ts';

/** The gateway must first check that no other account has this identity. */
const linkIdentity: LoginMethodCommand<{ readonly type: 'LinkIdentity'; readonly identity: string }> = {
  type: 'LinkIdentity',
  format: 6,
  parse(body) {
    const identity = parseString(body['identity'], parseDigest);
    return identity ? { type: 'LinkIdentity', identity } : undefined;
  },
  fingerprintFields: ({ identity }) => [identity],
  conflictKey: () => undefined,
  decide: ({ identity }) => accept({ type: 'IdentityLinked', identity }),
};

const unlinkIdentity: LoginMethodCommand<{ readonly type: 'UnlinkIdentity' }> = {
  type: 'UnlinkIdentity',
  rateLimit: 'unlimited',
  format: 6,
  parse: () => ({ type: 'UnlinkIdentity' }),
  fingerprintFields: () => [],
  conflictKey: () => undefined,
  decide: (_, state) => (state.hasIdentity ? removeUnlessLast(state, { type: 'IdentityUnlinked' }) : accept()),
};

const handlers: EventHandlers<LoginMethodsState> = {
  IdentityLinked: (state) => void (state.hasIdentity = true),
  IdentityUnlinked: (state) => void (state.hasIdentity = false),
};

export const identityCommands = {
  initial: {},
  rejections: [],
  commands: [linkIdentity, unlinkIdentity],
  handlers,
} as const;
