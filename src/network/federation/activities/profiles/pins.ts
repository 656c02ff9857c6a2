import type { UserId } from '../../../../events/ids.ts';
import { pinPost, unpinPost } from '../../../content/pins/service.ts';
import type { ActivityHandler } from '../../stores/actors/incoming.ts';
import { fetchProfileTask } from '../fetches/backfill.ts';
import { createBudget, fetchPost } from '../fetches/fetch-post.ts';
import { findObject } from '../../stores/objects/queries.ts';
import { documentOf, hasType, haveSameOrigin, hostOf, uriOf } from '../../protocol/document.ts';
import { remoteContext } from '../../server/services.ts';
import { recheckAfterCache, recheckPinsName, type RecheckTask } from '../../delivery/tasks/recheck.ts';
import { enqueueTasks, type Task } from '../../delivery/tasks/task.ts';

/** Applies an Add or a Remove at once. They have no order, so a later fetch of the collection settles it. */
export const handlePinChange: ActivityHandler = async ({ services, activity, known }) => {
  const uri = uriOf(activity['object']);
  if (!known || known.isSuspended || uriOf(activity['target']) !== known.featuredUri) return true;
  if (uri === undefined || !haveSameOrigin(uri, known.uri) || hasType(documentOf(activity['object']), 'Hashtag')) return true;
  const [{ userId }, host, isAdd] = [known, hostOf(uri), hasType(activity, 'Add')];
  await recheckAfterCache(services, recheckPinsTask, { input: userId, host, userId });
  const post = await findObject(services, uri);
  if (post) await (isAdd ? pinPost : unpinPost)(remoteContext(services, known), { id: post.id });
  else if (isAdd) await enqueueTasks(services, fetchPinTask, [{ input: { userId, uri }, host, userId }]);
  return true;
};

export const fetchPinTask: Task<{ readonly userId: UserId; readonly uri: string }> = {
  name: 'fetch pin',
  async run(services, { userId, uri }) {
    const id = await fetchPost(services, uri, createBudget(true));
    if (id) await pinPost(remoteContext(services, { userId }), { id });
  },
};

export const recheckPinsTask: RecheckTask<UserId> = {
  name: recheckPinsName,
  run: (services, { subject }, attempt) => fetchProfileTask.run(services, subject, attempt),
};
