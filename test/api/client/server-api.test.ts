import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createClient } from '../../../client/src/node.ts';
import { createUserToken, serverKey } from '../../support/server-api.ts';
import { openClient, post, postCount, useSystem } from './fixture.ts';

const setUpUser = useSystem({ serverKeys: serverKey, extension: join(import.meta.dirname, 'extension.mjs') });

async function setUp() {
  const { proxy, handle } = await setUpUser();
  const server = createClient({ url: proxy.url, serverKey });
  onTestFinished(() => server.close());
  const externalId = `é|%${handle}`;
  proxy.faults = ['drop'];
  const { ensureUser } = await server.request(
    'mutation ($externalId: ID!) { ensureUser(input: { externalId: $externalId }) { user { id } } }',
    { externalId },
  );
  return { proxy, server, externalId, userId: ensureUser.user.id as string, user: server.asUser(externalId) };
}

test("asUser acts for a user, and shares its parent's position and lifetime", async () => {
  const { server, user } = await setUp();
  const posts = user.subscribe('subscription { homeTimeline { node { id } } }');
  await posts.ready;
  const id = await post(user, 'Hi');
  expect((await posts.next()).value).toEqual({ homeTimeline: { node: { id } } });
  expect(server.position).toBe(user.position);
  server.close();
  expect(await posts.next()).toEqual({ done: true });
});

test('concurrent requests and the socket refresh a token once', async () => {
  const { proxy, externalId } = await setUp();
  const token = vi.fn<() => Promise<string>>(async () => (await createUserToken(proxy.target, externalId)).token);
  const client = openClient({ url: proxy.url, token });
  const posts = client.subscribe('subscription { homeTimeline { node { text } } }');
  await posts.ready;
  await client.request('mutation { logout { __typename } }');
  await Promise.all(Array.from({ length: 20 }, () => post(client, 'Hi')));
  for (let count = 0; count < 20; count++) await posts.next();
  expect(await postCount(client)).toBe(20);
  expect(token).toHaveBeenCalledTimes(2);
});

test('events() reads each event once despite lost responses', async () => {
  const { server, user, userId, proxy } = await setUp();
  await post(user, 'one');
  const selection = { types: ['post.created'], user: userId } as const;
  const events = server.events(selection);
  const first = (await events.next()).value;
  await post(user, 'two');
  proxy.faults = ['drop', { status: 502 }];
  expect([first, (await events.next()).value]).toMatchObject([{ data: { text: 'one' } }, { data: { text: 'two' } }]);
  const texts = [];
  for await (const event of server.events({ ...selection, after: first.id, follow: false })) texts.push(event.data.text);
  expect(texts).toEqual(['two']);
  await expect(server.events({ after: 'wrong' }).next()).rejects.toMatchObject({ code: 'CURSOR_INVALID' });
  const pending = events.next();
  server.close();
  expect(await pending).toEqual({ done: true });
});

test('a subscription to the event feed resumes from "now"', async () => {
  const { server, user, proxy } = await setUp();
  const events = server.subscribe('subscription { events(after: "now") { data } }');
  await events.ready;
  for (const text of ['one', 'two']) {
    await proxy.withoutSockets(() => post(user, text));
    expect((await events.next()).value.events.data.text).toBe(text);
  }
});

test("an extension's operations are retried, read their writes and throw their own user errors", async () => {
  const { user, proxy } = await setUp();
  const clap = (key: string) => user.request('mutation ($key: String!) { extClap(key: $key) { __typename } }', { key });
  proxy.faults = ['drop'];
  for (let count = 1; count <= 10; count++) {
    await clap(`key${count}`);
    expect(await user.request('{ extClaps }')).toEqual({ extClaps: count });
  }
  await expect(clap('loud')).rejects.toMatchObject({ code: 'too-loud', message: 'Quiet, please.' });
});

test('a failing extension field does not end a subscription, and requests can accept it', async () => {
  const { server } = await setUp();
  await server.request('mutation { ensureUser(input: { externalId: 12345 }) { created } }');
  const user = server.asUser(12345);
  const onPartialData = vi.fn<(error: Error) => void>();
  const document = 'subscription { homeTimeline { node { text extFussy } } }';
  const subscriptions = [user.subscribe(document), user.subscribe(document, {}, { onPartialData })];
  await Promise.all(subscriptions.map(({ ready }) => ready));

  const create = 'mutation ($text: String!) { createPost(input: { text: $text }) { post { text extFussy } } }';
  const created = (text: string) => ({ createPost: { post: { text, extFussy: null } } });
  await expect(user.request(create, { text: 'One' })).rejects.toMatchObject({ code: 'INTERNAL', data: created('One') });
  expect(await user.request(create, { text: 'Two' }, { onPartialData })).toEqual(created('Two'));
  for (const posts of subscriptions)
    for (const text of ['One', 'Two']) expect((await posts.next()).value.homeTimeline.node).toEqual({ text, extFussy: null });
  expect(onPartialData).toHaveBeenCalledTimes(3);
});
