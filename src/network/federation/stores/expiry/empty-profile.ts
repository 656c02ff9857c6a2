import type { RemoteActor } from '../actors/actor.ts';
import type { ActorDocument } from '../actors/document.ts';

/** The account keeps its addresses, so that domain rules still apply to it. Without keys, its next activity causes the profile to be fetched. */
export function emptyProfile(account: RemoteActor): Pick<ActorDocument, 'actor' | 'profile'> {
  const { handle, uri, inbox, sharedInbox, followersUri, featuredUri } = account;
  return {
    actor: { shown: { uri, url: uri, locked: false }, inbox, sharedInbox, followersUri, featuredUri, keys: [] },
    profile: { name: handle.slice(0, handle.indexOf('@')), bio: '', avatar: null, header: null, fields: [], bot: false },
  };
}
