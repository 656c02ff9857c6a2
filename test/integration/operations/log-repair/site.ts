import { join } from 'node:path';
import { expect } from 'vitest';
import type { PostId } from '../../../../src/network/model/values/post-id.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { createFreshData } from '../../../support/fresh-data.ts';
import { signUp } from '../../../support/user-client.ts';
import { readWholeLog } from '../../../support/whole-log.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';
import { operation } from '../../redaction/erase.ts';

/** Creates a stopped site whose members have taken back or restricted many things, and a backup from before they did. */
export async function createSite(folder: string) {
  const [data, backup] = [await createFreshData(join(folder, 'data')), join(folder, 'backup.tar.gz')];
  const system = await startWholeSystem({ data });
  const { send, sendTo, idOf, post } = directWrites(system.node);
  const [ann, bob, cat, dan, eve] = await signUp(system.urls[0], 'ann', 'bob', 'cat', 'dan', 'eve', 'fay');
  async function act(user: typeof ann, mutation: string, input = ''): Promise<void> {
    await system.caughtUp();
    expect(await user.act(mutation, input), mutation).toBeUndefined();
  }

  const [regretted, edited] = [await ann.post('A regretted post'), await ann.post('A secret that was edited out')];
  for (const user of [dan, eve]) await user.post(`A post by ${user.handle}`);
  await act(cat, 'follow', 'handle: "bob"');
  await system.runOperation({ job: 'backup', arguments: { file: backup } }, operation);

  await act(ann, 'deletePost', `id: "${regretted.id}"`);
  await act(ann, 'editPost', `id: "${edited.id}", text: "Nothing to see"`);
  await act(ann, 'setWhoMayAnswer', `id: "${edited.id}", whoMayAnswer: NOBODY`);
  await act(ann, 'muteWord', 'word: "spoiler"');
  const at = new Date(Date.now() + 86_400_000).toISOString();
  const { schedulePost } = await ann.ask(
    `mutation { schedulePost(input: { text: "Draft" }, scheduledAt: "${at}") { scheduledPost { id } } }`,
  );
  await act(ann, 'updateScheduledPost', `id: "${schedulePost.scheduledPost.id}", text: "Final"`);
  await act(bob, 'lockAccount');
  await act(ann, 'follow', 'handle: "bob"');
  await bob.post('For followers', { visibility: 'FOLLOWERS' });
  await act(bob, 'removeFollower', 'handle: "cat"');

  await send('bob', { type: 'SetRole', moderator: true, by: idOf('ann') });
  await system.caughtUp();
  const created = await bob.ask('mutation { createChannel(input: { name: "Club", access: APPROVAL }) { channel { id } } }');
  const channel = created.createChannel.channel.id;
  await act(ann, 'joinChannel', `id: "${channel}"`);
  for (const role of ['MEMBER', 'NONE']) await act(bob, 'setChannelRole', `id: "${channel}", user: "${idOf('ann')}", role: ${role}`);
  await post('bob', { text: 'For the channel', channel });
  const [code, spam] = ['link', await cat.post('Spam')];
  await sendTo(channel, { type: 'CreateChannelLink', by: idOf('bob'), code, now: Date.now(), expiresAt: 9e12, uses: 1 });
  await sendTo(channel, { type: 'UseChannelLink', userId: idOf('dan'), code });
  await send('cat', { type: 'RemovePost', postId: spam.id as PostId, authority: 'SERVER', reason: 'Advertising', byOperator: true });
  const mistaken = { postId: (await cat.post('Removed by mistake')).id as PostId, authority: 'SERVER', byOperator: true } as const;
  for (const type of ['RemovePost', 'RestorePost'] as const) await send('cat', { type, ...mistaken });

  const sent = await ann.ask('mutation { sendMessage(input: { to: ["bob", "cat"], text: "Hello" }) { message { conversation { id } } } }');
  await act(cat, 'leaveGroup', `id: "${sent.sendMessage.message.conversation.id}"`);
  await act(ann, 'block', 'handle: "cat"');
  await send('cat', { type: 'ChangePassword', passwordHash: 'new' });
  await send('cat', { type: 'EndSessions' });
  await send('fay', { type: 'DeferAccountDeletion', asOf: 1 });
  await send('fay', { type: 'CancelAccountDeletion', updatedAt: 2 });
  await send('dan', { type: 'SuspendAccount', byOperator: true });
  await send('dan', { type: 'DeferAccountDeletion', asOf: 1 });
  await send('dan', { type: 'CancelAccountDeletion', updatedAt: 2 });
  await send('eve', { type: 'DeleteAccount' });
  await system.runOperation({ job: 'members-only', arguments: { enabled: true } }, operation);
  await system.setRegistration('INVITED');
  await ann.post('The last post');
  await system.caughtUp();
  await system.stop();
  return { data, backup, annToken: ann.token, history: await readWholeLog(data) };
}

export type Site = Awaited<ReturnType<typeof createSite>>;
