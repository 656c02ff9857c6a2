import { hash } from 'node:crypto';
import {
  accept,
  defineCommand,
  parseString,
  reject,
  storableText,
  type CommandOf,
  type EventHandlers,
} from '../../../../actors/decider.ts';
import { field } from '../../../../events/fields.ts';
import { userIdOf } from '../../../../events/ids.ts';
import type { AccountKey } from '../../../../platform/handle.ts';
import { isRecord } from '../../../../platform/json.ts';
import { normalizeAddress } from '../../../../text/addresses.ts';
import type { AccountState } from '../../../identity/accounts/commands.ts';
import { areProfileImages } from '../../../identity/accounts/events.ts';
import { noPassword } from '../../../identity/accounts/login-methods.ts';
import { hasValidDetails } from '../../../identity/accounts/profile-details.ts';
import type { ActorDocument } from './document.ts';
import type { HomeSuspensionState } from '../domains/commands.ts';
import { isActorDetails, type RemoteActorChanged } from './events.ts';

export interface RemoteActorState extends HomeSuspensionState {
  remoteActor: (Pick<RemoteActorChanged, 'uriHash' | 'digest'> & { readonly sentAt?: number }) | null;
}

export const shortHash = (text: string): string => hash('sha256', text, 'base64url').slice(0, 22);

/** Creates or updates a remote account. */
const storeRemoteActor = defineCommand('StoreRemoteActor', {
  rateLimit: 'profile',
  format: 8,
  fields: {
    handle: field.anyString.where((handle) => normalizeAddress(handle) === handle).as<AccountKey>(),
    actor: field.matching(isActorDetails),
    profile: field.matching(isProfile),
    /** Its own server has suspended it. Such a document is emptied, so it replaces nothing. */
    isSuspended: field.flag,
  },
  ownerOf: ({ handle }, namespace) => userIdOf(handle, namespace),
  fingerprint: ['handle'],
  decide(
    { handle, actor, profile, isSuspended },
    { registered, standing, remoteActor, isSuspendedAtHome }: RemoteActorState & AccountState,
  ) {
    const { lastUpdate, ...stated } = actor;
    const [uriHash, digest] = [shortHash(actor.shown.uri), shortHash(JSON.stringify([stated, profile]))];
    const suspension = isSuspended ? ([{ type: 'RemoteActorSuspended', ...(lastUpdate && { lastUpdate }) }] as const) : [];
    const changes = [
      { type: 'RemoteActorChanged', uriHash, digest, actor },
      { ...profile, type: 'ProfileChanged' },
    ] as const;
    if (!registered)
      return accept(
        { type: 'UserRegistered', handle, name: profile.name, passwordHash: noPassword },
        { type: 'AccountLocked' },
        ...changes,
        ...suspension,
      );
    if (remoteActor?.uriHash !== uriHash) return reject('handle-taken');
    if (standing === 'deleted') return reject('user-not-found');
    if ((lastUpdate?.sentAt ?? Infinity) < (remoteActor.sentAt ?? 0)) return accept();
    if (isSuspended) return isSuspendedAtHome ? accept() : accept(...suspension);
    if (isSuspendedAtHome) return accept(...changes);
    return standing === 'suspended' || remoteActor.digest === digest ? accept() : accept(...changes);
  },
});

export type StoreRemoteActor = CommandOf<typeof storeRemoteActor>;

export function isProfile(value: unknown): value is ActorDocument['profile'] {
  if (!isRecord(value)) return false;
  const { name, bio, avatar, header } = value;
  return (
    [name, bio].every((text) => parseString(text, storableText) !== undefined) &&
    areProfileImages({ avatar, header }) &&
    hasValidDetails(value)
  );
}

const handlers: EventHandlers<RemoteActorState> = {
  RemoteActorChanged(state, { uriHash, digest, actor }) {
    state.remoteActor = { uriHash, digest, sentAt: actor?.lastUpdate?.sentAt ?? 0 };
    state.isSuspendedAtHome = false;
  },
  RemoteActorSuspended(state, { lastUpdate }) {
    state.remoteActor &&= { ...state.remoteActor, sentAt: lastUpdate?.sentAt ?? 0 };
    state.isSuspendedAtHome = true;
  },
  AccountDeleted: (state) => void (state.remoteActor &&= { ...state.remoteActor, digest: '' }),
};

export const remoteActorCommands = {
  initial: { remoteActor: null, isSuspendedAtHome: false } as RemoteActorState,
  rejections: [],
  commands: [storeRemoteActor],
  handlers,
  // The command checks the account's status itself.
  guard: () => undefined,
} as const;
