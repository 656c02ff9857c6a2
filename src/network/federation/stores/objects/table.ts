import type { EventContext } from '../../../../projections/tables/table.ts';
import type { RemoteContent } from '../../../model/values/remote.ts';
import { readModelTable } from '../../../model/declarations/table.ts';
import { shortHash } from '../actors/commands.ts';

const toRow = (id: string, remote: RemoteContent | undefined, { user, time }: EventContext, isMessage: boolean) =>
  remote
    ? {
        id,
        author_id: user,
        uri_hash: shortHash(remote.uri),
        uri: remote.uri,
        is_message: isMessage,
        arrived_at: time,
        updated_at: remote.updatedAt ?? null,
      }
    : [];

/** The URIs of remote posts and direct messages. */
export const remoteObjects = readModelTable({
  name: 'remote_objects',
  columns: {
    id: 'uuid not null',
    place: 'bigint not null',
    author_id: 'uuid not null',
    uri_hash: 'text collate "C" not null',
    uri: 'text not null',
    is_message: 'boolean not null',
    // Milliseconds since the epoch.
    arrived_at: 'bigint not null',
    // `RemoteContent.updatedAt` of the version with which the row was created.
    updated_at: 'bigint',
  },
  key: ['id'],
  indexes: { remote_objects_by_uri: '(uri_hash)', remote_objects_by_author: '(author_id)' },
  addedBy: {
    PostCreated: ({ postId, details }, context) => toRow(postId, details?.remote, context, false),
    MessageSent: ({ messageId, remote }, context) => toRow(messageId, remote, context, true),
  },
  removedBy: { PostDeleted: ({ postId }) => ({ id: postId }), MessageDeleted: ({ messageId }) => ({ id: messageId }) },
  onPostRemoval: { by: 'id', indexed: ['uri_hash'] },
  onAccountDeletion: { deleteBy: ['author_id'] },
});
