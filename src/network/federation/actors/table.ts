import { matchEventUser } from '../../identity/accounts/table.ts';
import { readModelTable } from '../../model/table.ts';
import { hostOf } from '../protocol/document.ts';

/** Remote accounts that have not been deleted. */
export const remoteActors = readModelTable({
  name: 'remote_actors',
  columns: {
    user_id: 'uuid not null',
    place: 'bigint not null',
    // A URI can be too long for an index.
    uri_hash: 'text collate "C" not null',
    uri: 'text not null',
    // The host of the URI and the inboxes. The domain in the handle can be another one.
    server: 'text collate "C" not null',
    inbox: 'text not null',
    shared_inbox: 'text',
    followers_uri: 'text',
    featured_uri: 'text',
    // JSON.
    keys: 'text not null',
    // Milliseconds since the epoch.
    changed_at: 'bigint not null',
  },
  key: ['user_id'],
  indexes: {
    remote_actors_by_uri: '(uri_hash)',
    remote_actors_by_server: '(server)',
    remote_actors_unexpired: `(place) where keys <> '[]'`,
  },
  addedBy: {
    RemoteActorChanged: ({ uriHash, actor }, { user, time }) =>
      actor
        ? {
            user_id: user,
            uri_hash: uriHash,
            uri: actor.shown.uri,
            server: hostOf(actor.shown.uri),
            inbox: actor.inbox,
            shared_inbox: actor.sharedInbox,
            followers_uri: actor.followersUri,
            featured_uri: actor.featuredUri,
            keys: JSON.stringify(actor.keys),
            changed_at: time,
          }
        : [],
  },
  removedBy: { RemoteActorChanged: matchEventUser },
  onAccountDeletion: { deleteBy: ['user_id'] },
});
