import { addCommunityPost } from '../../../content/remote-community-posts/queries.ts';
import { shortHash } from '../../stores/actors/commands.ts';
import type { ActivityHandler } from '../../stores/actors/incoming.ts';
import { findActor } from '../../stores/actors/queries.ts';
import { documentOf, hasType, haveSameOrigin, hostOf, uriOf } from '../../protocol/document.ts';
import type { FederatingServices } from '../../server/services.ts';
import { enqueueTasks, type Task } from '../../delivery/tasks/task.ts';
import { isPost, readAuthor } from '../../protocol/vocabulary/note.ts';
import { createBudget, storeFetched } from './fetch-post.ts';

/** Lemmy and NodeBB can restore a deleted post. It returns if its own server serves it again, and its author or its group has said so. */
export const restorePostTask: Task<{ readonly uri: string; readonly by: string }> = {
  name: 'restore post',
  async run(services, { uri, by }) {
    const { database, federation } = services;
    const document = await federation.client.fetchDocument(uri);
    const author = document.id === uri && isPost(document) ? readAuthor(document) : undefined;
    if (author === undefined || (by !== author && by !== uriOf(document['audience']))) return;
    const text = 'delete from starling.federation_ledger where actor = $1 and activity = $2 and kind is null';
    await database.query({ text, values: [shortHash(author), shortHash(uri)] });
    const id = await storeFetched(services, document, createBudget(true));
    const group = by !== author && !document['inReplyTo'] ? await findActor(database, by) : undefined;
    if (id && group) await addCommunityPost(database, group.userId, id);
  },
};

export async function restorePost(services: FederatingServices, uri: string | undefined, by: string): Promise<void> {
  if (uri !== undefined && services.federation.client.allows(new URL(uri)))
    await enqueueTasks(services, restorePostTask, [{ input: { uri, by }, host: hostOf(uri) }]);
}

export const handleUndoDelete: ActivityHandler = async ({ services, activity, known }) => {
  const undone = documentOf(activity['object']);
  if (!hasType(undone, 'Delete')) return false;
  const uri = uriOf(undone!['object']);
  if (known && uri && haveSameOrigin(uri, known.uri)) await restorePost(services, uri, known.uri);
  return true;
};
