import { accept, defineCommand, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { parseDigest } from '../accounts/commands.ts';
import { removeUnlessLast, type LoginMethodsState } from '../accounts/login-methods.ts';

/** The gateway must first check that no other account has this identity. */
const linkIdentity = defineCommand('LinkIdentity', {
  format: 6,
  fields: { identity: field.id(parseDigest) },
  fingerprint: ['identity'],
  decide: ({ identity }) => accept({ type: 'IdentityLinked', identity }),
});

const unlinkIdentity = defineCommand('UnlinkIdentity', {
  rateLimit: 'unlimited',
  format: 6,
  fields: {},
  fingerprint: [],
  decide: (_, state: LoginMethodsState) => (state.hasIdentity ? removeUnlessLast(state, { type: 'IdentityUnlinked' }) : accept()),
});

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
