import type { StoreRemoteActor } from '../../../src/network/federation/stores/actors/commands.ts';
import type { AccountKey } from '../../../src/platform/handle.ts';

/** The command that creates or updates the account `NAME@remote.example`, for tests that need no peer. */
export function storeRemoteActor(name: string, { uri = `https://remote.example/users/${name}`, bio = '' } = {}): StoreRemoteActor {
  return {
    type: 'StoreRemoteActor',
    handle: `${name}@remote.example` as AccountKey,
    actor: {
      shown: { uri, url: uri, locked: false },
      inbox: `${uri}/inbox`,
      sharedInbox: null,
      followersUri: null,
      featuredUri: null,
      keys: [],
    },
    profile: { name, bio, avatar: null, header: null, fields: [], bot: false },
  };
}
