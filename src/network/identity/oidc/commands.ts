import { accept, parsed } from '../../../actors/decider.ts';
import type { Changes } from '../../../actors/decider.ts';
import { parseDigest } from '../accounts/commands.ts';
import { removeUnlessLast } from '../accounts/sign-in-methods.ts';
import type { SignInMethodEntry, SignInMethodsState } from '../accounts/sign-in-methods.ts';

/** The gateway must first check that no other account has this identity. */
const linkIdentity: SignInMethodEntry<{ readonly type: 'LinkIdentity'; readonly identity: string }> = {
  type: 'LinkIdentity',
  format: 6,
  parse(body) {
    const identity = parsed(body['identity'], parseDigest);
    return identity ? { type: 'LinkIdentity', identity } : undefined;
  },
  fingerprintFields: ({ identity }) => [identity],
  conflictKey: () => undefined,
  decide: ({ identity }) => accept({ type: 'IdentityLinked', identity }),
};

const unlinkIdentity: SignInMethodEntry<{ readonly type: 'UnlinkIdentity' }> = {
  type: 'UnlinkIdentity',
  rateLimit: 'unlimited',
  format: 6,
  parse: () => ({ type: 'UnlinkIdentity' }),
  fingerprintFields: () => [],
  conflictKey: () => undefined,
  decide: (_, state) => (state.hasIdentity ? removeUnlessLast(state, { type: 'IdentityUnlinked' }) : accept()),
};

const changes: Changes<SignInMethodsState> = {
  IdentityLinked: (state) => void (state.hasIdentity = true),
  IdentityUnlinked: (state) => void (state.hasIdentity = false),
};

export const identityCommands = {
  initial: {},
  rejections: [],
  commands: [linkIdentity, unlinkIdentity],
  changes,
} as const;
