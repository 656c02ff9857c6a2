import { hash } from 'node:crypto';
import { accept, defineCommand, parseString, reject, storableText, type CommandOf, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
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

export const shortHash = (text: string): string => hash('sha256', text, 'base64url').slice(0, 22);

/** Creates or updates a remote account. */
const storeRemoteActor = defineCommand('StoreRemoteActor', {
  rateLimit: 'profile',
  format: 7,
  fields: {
    handle: field.anyString.where((handle) => normalizeAddress(handle) === handle).as<Handle>(),
    actor: field.matching(isActorDetails),
    profile: field.matching(isProfile),
  },
  ownerOf: ({ handle }, namespace) => userIdOf(handle, namespace),
  fingerprint: ['handle'],
  decide({ handle, actor, profile }, { registered, standing, remoteActor }: RemoteActorState & AccountState) {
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
});

export type StoreRemoteActor = CommandOf<typeof storeRemoteActor>;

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
