import { expect, test } from 'vitest';
import { password } from '../../../support/lived-in/people.ts';
import { quietOperation, useModeratedSite } from '../../../support/moderated-site.ts';
import { formOf, sample } from '../../../support/images.ts';

const { site, join } = useModeratedSite({ rates: 'unanswered=2,uploads=3,profile=2,commands=4' });

/** Runs an action several times in turn, and counts how often it is accepted. */
async function countAccepted(times: number, action: (index: number) => Promise<string>): Promise<number> {
  const codes: string[] = [];
  for (let index = 0; index < times; index += 1) codes.push(await action(index));
  expect(codes.filter((code) => code !== 'ok' && code !== 'RATE_LIMITED')).toEqual([]);
  return codes.filter((code) => code === 'ok').length;
}

test('replies stop notifying a participant who has not responded, but are still accepted', async () => {
  const [ada, fan, accomplice, sender] = [await join(), await join(), await join(), await join()];
  for (const follower of [fan, accomplice]) await follower.act('follow', `handle: "${sender.handle}"`);
  const { id } = await accomplice.post(`@${ada.handle} @${fan.handle}`);
  const reply = (index: number) => sender.act('createPost', `text: "hey" inReplyTo: "${id}" commandId: "reply ${index}"`);
  expect(await countAccepted(5, reply)).toBe(5);
  expect(await reply(0)).toBe('ok');
  expect(await ada.ask('{ unreadNotifications }')).toEqual({ unreadNotifications: 3 });
  expect(await fan.ask('{ unreadNotifications }')).toEqual({ unreadNotifications: 6 });
});

test('group messages count for each recipient who has not written', async () => {
  const [ada, accomplice, sender] = [await join(), await join(), await join()];
  await accomplice.act('sendMessage', `to: ["${ada.handle}", "${sender.handle}"] text: "hi"`);
  const send = () => sender.act('sendMessage', `to: ["${ada.handle}", "${accomplice.handle}"] text: "hey"`);
  expect(await countAccepted(4, send)).toBe(2);
  await ada.act('sendMessage', `to: ["${accomplice.handle}", "${sender.handle}"] text: "hello"`);
  expect(await countAccepted(4, send)).toBe(4);
});

test('members of a private channel are no strangers to each other, unlike those of an open one', async () => {
  const [host, guest] = [await join(), await join()];
  const { id: postId } = await host.post('Welcome');
  const reply = () => guest.act('createPost', `text: "hey" inReplyTo: "${postId}"`);
  async function meetIn(access: string): Promise<string> {
    const created = await site.root.ask(`mutation { createChannel(input: { name: "Club", access: ${access} }) { channel { id } } }`);
    const { id } = created.createChannel.channel;
    for (const user of [host, guest]) {
      await site.root.act('setChannelRole', `id: "${id}" user: "${user.handle}" role: INVITED`);
      expect(await user.act('joinChannel', `id: "${id}"`)).toBe('ok');
    }
    return id;
  }
  await meetIn('OPEN');
  expect(await countAccepted(4, reply)).toBe(2);
  const id = await meetIn('INVITATION');
  expect(await countAccepted(4, reply)).toBe(4);
  await host.act('leaveChannel', `id: "${id}"`);
  expect(await reply()).toBe('RATE_LIMITED');
});

test('all upload routes share one limit, which deleting an upload does not reset', async () => {
  const ada = await join();
  const avatar = new FormData();
  avatar.set('avatar', new Blob([new Uint8Array(sample('location.jpg'))]), 'avatar.jpg');
  expect((await ada.app.send('POST', 'media', formOf(Buffer.from('no picture')))).status).toBe(422);
  await ada.app.delete(`media/${(await ada.app.post('media', formOf(sample('location.jpg')))).id}`);
  await ada.app.patch('accounts/update_credentials', avatar);
  expect((await ada.upload()).status).toBe(200);
  const responses = [
    await ada.upload(),
    await ada.app.send('POST', '/api/v2/media', formOf(sample('location.jpg'))),
    await ada.app.send('PATCH', 'accounts/update_credentials', avatar),
  ];
  for (const { status, headers } of responses) expect([status, Number(headers.get('retry-after')) > 60]).toEqual([429, true]);
});

test('all commands are limited, but users can still protect themselves and delete their account', { tags: 'journey' }, async () => {
  const [ada, ben] = [await join(), await join()];
  const { id } = await ada.post('hello');
  expect(await countAccepted(4, (index) => ada.act('updateProfile', `bio: "${index}"`))).toBe(2);
  const toggleLike = (index: number) => ada.act(index % 2 === 0 ? 'like' : 'unlike', `id: "${id}" commandId: "like ${index}"`);
  expect(await countAccepted(5, toggleLike)).toBe(4);
  expect(await toggleLike(0)).toBe('ok');
  expect(await ada.act('bookmark', `id: "${id}"`)).toBe('RATE_LIMITED');
  const other = `handle: "${ben.handle}"`;
  const protections = {
    mute: other,
    removeFollower: other,
    block: other,
    report: `${other} reason: "abuse"`,
    lockAccount: '',
    deletePost: `id: "${id}"`,
    deleteAccount: `password: "${password}"`,
  };
  for (const [mutation, input] of Object.entries(protections)) expect(await ada.act(mutation, input), mutation).toBe('ok');
});

test('an operator exempts a single account', async () => {
  const [owner, bot, other] = [await join(), await join(), await join()];
  const mention = (sender: typeof bot) => countAccepted(4, () => sender.act('createPost', `text: "@${owner.handle}"`));
  await site.system.runOperation({ job: 'exempt-user', arguments: { handle: bot.handle } }, quietOperation);
  expect([await mention(bot), await mention(other)]).toEqual([4, 2]);
  expect(await site.system.runOperation({ job: 'status', arguments: {} }, quietOperation)).toMatchObject({
    rateLimitExemptions: { accounts: [bot.handle], createdBefore: null },
  });
  await site.system.runOperation({ job: 'exempt-user', arguments: { handle: bot.handle, remove: true } }, quietOperation);
  expect(await mention(bot)).toBe(0);
});
