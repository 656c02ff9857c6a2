import { afterAll, beforeAll, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { appAt, type App } from '../../../support/mastodon-app.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
let ada: UserClient, bob: UserClient;
let app: App;

beforeAll(async () => {
  system = await startWholeSystem();
  [ada, bob] = await signUp(system.urls[0], 'ada', 'bob');
  app = appAt(system.urls[0], ada.token);
});
afterAll(() => system?.stop());

const link = `https://example.org/${'a'.repeat(120)}`;
const textOfLength = (length: number) => `${'x'.repeat(length - 24)} ${link}`;

test('a link counts as 23 characters in posts, edits and direct messages', async () => {
  const { id } = await ada.post('short');
  for (const [mutation, input, max, code] of [
    ['createPost', '', limits.postGraphemesMax, 'post-too-long'],
    ['editPost', `id: "${id}"`, limits.postGraphemesMax, 'post-too-long'],
    ['sendMessage', 'to: ["bob"]', limits.messageGraphemesMax, 'message-too-long'],
  ] as const) {
    expect(await ada.act(mutation, `${input} text: "${textOfLength(max)}"`)).toBeUndefined();
    expect(await ada.act(mutation, `${input} text: "${textOfLength(max + 1)}"`)).toBe(code);
    expect(await ada.act(mutation, `${input} text: "${link.padEnd(limits.postBytesMax + 1, 'a')}"`)).toBe(code);
  }
  expect((await app.post('statuses', { status: textOfLength(500) })).content).toContain(link);
});

test('a short link counts as its own length', async () => {
  expect(await ada.act('createPost', `text: "${'http://a.bc '.repeat(41)}"`)).toBeUndefined();
});

test('a handle with the host of this server is a mention in posts, edits and direct messages', async () => {
  const status = `hi @bob@${new URL(system.urls[0]).host}.`;
  const { id } = await app.post('statuses', { status: 'hi' });
  const written = [
    await app.post('statuses', { status }),
    await app.put(`statuses/${id}`, { status }),
    await app.post('statuses', { status, visibility: 'direct' }),
  ];
  for (const { mentions } of written) expect(mentions).toMatchObject([{ acct: 'bob' }]);
  expect(await bob.ask('{ unreadNotifications }')).toEqual({ unreadNotifications: 2 });
  const { sendMessage } = await ada.ask(`mutation { sendMessage(input: { to: ["bob"], text: "${status}" }) { message { text } } }`);
  expect(sendMessage.message.text).toBe('hi @bob.');
});
