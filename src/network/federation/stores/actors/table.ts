import { matchEventUser } from '../../../identity/accounts/table.ts';
import { readModelTable } from '../../../model/declarations/table.ts';
import { hostOf } from '../../protocol/document.ts';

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
    is_suspended_at_home: 'boolean not null',
    // The next three are as in `RemoteProfile`.
    is_indexable: 'boolean not null',
    hidden_from_visitors: 'text',
    current_address: 'text',
    // An `ActorUpdate` as JSON.
    last_update: 'text',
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
            is_suspended_at_home: false,
            is_indexable: actor.shown.indexable ?? false,
            hidden_from_visitors: actor.shown.hiddenFromVisitors ?? null,
            current_address: actor.shown.address ?? null,
            last_update: actor.lastUpdate ? JSON.stringify(actor.lastUpdate) : null,
            changed_at: time,
          }
        : [],
  },
  changedBy: {
    RemoteActorSuspended: ({ lastUpdate }, { user }) => ({
      user_id: user,
      is_suspended_at_home: true,
      last_update: lastUpdate ? JSON.stringify(lastUpdate) : null,
    }),
  },
  removedBy: { RemoteActorChanged: matchEventUser },
  onAccountDeletion: { deleteBy: ['user_id'] },
});
