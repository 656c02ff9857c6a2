import { hash } from 'node:crypto';
import { accept, parseString, reject, storableText, type CommandDefinition, type EventHandlers } from '../../../actors/decider.ts';
import { userIdOf } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import { isRecord } from '../../../platform/json.ts';
import { normalizeAddress } from '../../../text/addresses.ts';
import type { AccountState } from '../../identity/accounts/commands.ts';
import { areProfileImages } from '../../identity/accounts/events.ts';
import { noPassword } from '../../identity/accounts/login-methods.ts';
import { hasValidDetails } from '../../identity/accounts/profile-details.ts';
import type { ActorDocument } from './document.ts';
import { isActorDetails, type RemoteActorChanged } from './events.ts';

interface RemoteActorState {
  remoteActor: Pick<RemoteActorChanged, 'uriHash' | 'digest'> | null;
}

/** Creates or updates a remote account. */
export type StoreRemoteActor = { readonly type: 'StoreRemoteActor'; readonly handle: Handle } & Omit<ActorDocument, 'address'>;

export const shortHash = (text: string): string => hash('sha256', text, 'base64url').slice(0, 22);

const storeRemoteActor: CommandDefinition<StoreRemoteActor, RemoteActorState & AccountState, 'handle-taken' | 'user-not-found'> = {
  type: 'StoreRemoteActor',
  rateLimit: 'profile',
  format: 7,
  parse({ handle, actor, profile }) {
    if (typeof handle !== 'string' || normalizeAddress(handle) !== handle || !isActorDetails(actor) || !isProfile(profile))
      return undefined;
    return { type: 'StoreRemoteActor', handle: handle as Handle, actor, profile };
  },
  ownerOf: ({ handle }, namespace) => userIdOf(handle, namespace),
  fingerprintFields: ({ handle }) => [handle],
  conflictKey: () => undefined,
  decide({ handle, actor, profile }, { registered, standing, remoteActor }) {
    const [uriHash, digest] = [shortHash(actor.shown.uri), shortHash(JSON.stringify([actor, profile]))];
    const changes = [
      { type: 'RemoteActorChanged', uriHash, digest, actor },
      { ...profile, type: 'ProfileChanged' },
    ] as const;
    if (!registered)
      return accept(
        { type: 'UserRegistered', handle, name: profile.name, passwordHash: noPassword },
        { type: 'AccountLocked' },
        ...changes,
      );
    if (remoteActor?.uriHash !== uriHash) return reject('handle-taken');
    if (standing === 'deleted') return reject('user-not-found');
    return standing === 'suspended' || remoteActor.digest === digest ? accept() : accept(...changes);
  },
};

function isProfile(value: unknown): value is ActorDocument['profile'] {
  if (!isRecord(value)) return false;
  const { name, bio, avatar, header } = value;
  return (
    [name, bio].every((text) => parseString(text, storableText) !== undefined) &&
    areProfileImages({ avatar, header }) &&
    hasValidDetails(value)
  );
}

const handlers: EventHandlers<RemoteActorState> = {
  RemoteActorChanged: (state, { uriHash, digest }) => void (state.remoteActor = { uriHash, digest }),
  AccountDeleted: (state) => void (state.remoteActor &&= { ...state.remoteActor, digest: '' }),
};

export const remoteActorCommands = {
  initial: { remoteActor: null } as RemoteActorState,
  rejections: [],
  commands: [storeRemoteActor],
  handlers,
  // The command checks the account's status itself.
  guard: () => undefined,
} as const;
