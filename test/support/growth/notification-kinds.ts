import { v7 as uuidV7 } from 'uuid';
import type { Step } from './channels.ts';
import type { Site } from './site.ts';

/** The celebrity's records are buried by follows, and those by edits. */
export async function growNotificationKinds(site: Site, step: Step): Promise<void> {
  const { idOf, post, send } = site.direct;
  const celebrity = idOf('celebrity');
  if (site.size === 0) {
    await site.mutate('celebrity', 'lockAccount', {});
    const asker = await site.signUp();
    for (const followeeId of [celebrity, idOf('private')]) await send(asker, { type: 'FollowUser', followeeId });
    await send('private', { type: 'AcceptFollower', followerId: idOf(asker) });
  }
  await step((fan) => send(fan, { type: 'CreateRecord', recordId: uuidV7(), collection: 'cheers', key: 'heart', notify: celebrity }));
  await step(async (fan) => {
    await send(fan, { type: 'FollowUser', followeeId: celebrity });
    await send('celebrity', { type: 'AcceptFollower', followerId: idOf(fan) });
  });
  await step(async (fan) => {
    const postId = await post(fan);
    await send('celebrity', { type: 'Repost', postId, authorId: idOf(fan) });
    await send(fan, { type: 'EditPost', postId, number: 1, text: 'Hello again', details: {}, formerHandles: [], asked: '' });
  });
}
