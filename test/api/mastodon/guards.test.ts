import { once } from 'node:events';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { limits } from '../../../src/config/limits.ts';
import { joinWithApp, type AppUser } from '../../support/app-users.ts';
import { gql, gqlResponse } from '../../support/graphql-client.ts';
import { eventually } from '../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';
import { appAt } from '../../support/mastodon-app.ts';

let system: WholeSystem;
let url: string;
let amy: AppUser, bea: AppUser;

beforeAll(async () => {
  // The gateway reads this limit when it starts. The real one needs more open files than many machines allow.
  const { socketsPerUserMax } = limits;
  Object.assign(limits, { socketsPerUserMax: 2 });
  system = await startWholeSystem().finally(() => Object.assign(limits, { socketsPerUserMax }));
  [url] = system.urls;
  [amy, bea] = await Promise.all([joinWithApp(url, 'amy'), joinWithApp(url, 'bea')]);
  await bea.post(`accounts/${amy.id}/follow`);
});
afterAll(() => system.stop());

describe('a token without read:statuses', () => {
  const postSecret = () =>
    amy.say('#secret', { visibility: 'private', spoiler_text: 'secret', poll: { options: ['secret 1', 'secret 2'], expires_in: 600 } });
  const expectRedacted = (body: object) => expect(JSON.stringify(body)).not.toContain('secret');

  it('acts on followers-only posts without reading them', async () => {
    const { id } = await postSecret();
    const [follower, author] = [await bea.withScopes('write follow'), await amy.withScopes('write')];
    for (const action of ['favourite', 'unfavourite', 'bookmark', 'unbookmark', 'mute', 'unmute', 'unreblog'])
      expectRedacted(await follower.post(`statuses/${id}/${action}`));
    expectRedacted(await follower.post(`polls/${id}/votes`, { choices: [0] }));
    expectRedacted(await author.post(`statuses/${id}/unpin`));
    expect(await bea.post(`statuses/${id}/unmute`)).toMatchObject({ spoiler_text: 'secret', poll: { voted: true } });
    expectRedacted(await author.delete(`statuses/${id}`));
  });

  it('reschedules a post without reading it', async () => {
    const inDays = (days: number) => ({ scheduled_at: new Date(Date.now() + days * 86_400_000).toISOString() });
    const { id } = await amy.say('secret', { spoiler_text: 'secret', ...inDays(1) });
    const later = inDays(2);
    const moved = await (await amy.withScopes('write')).put(`scheduled_statuses/${id}`, later);
    expect(moved).toMatchObject({ id, ...later });
    expectRedacted(moved);
  });

  it('cannot read them through search, bookmarks or favourites', async () => {
    const status = await postSecret();
    const app = await bea.withScopes('write read:search read:bookmarks read:favourites');
    expectRedacted(await app.get(`/api/v2/search?q=${status.url}`));
    for (const action of ['bookmark', 'favourite']) expect(await app.refusal('POST', `statuses/${status.id}/${action}`)).toMatch(/^403/);
  });

  it('can read a direct message as a notification only if its user received the message', async () => {
    const { id } = await amy.say('@bea hello', { visibility: 'direct' });
    const [sender, recipient] = [await amy.withScopes('read:notifications'), await bea.withScopes('read:notifications')];
    expect(await sender.refusal('GET', `notifications/${id}`)).toMatch(/^404/);
    expect(await recipient.get(`notifications/${id}`)).toMatchObject({ id, type: 'mention' });
  });
});

it('the lists that apps load at their start need only the scope "read", and the public ones no token', async () => {
  const [reader, visitor] = [await bea.withScopes('read'), appAt(url)];
  const publicLists = ['announcements', 'directory', 'trends', 'trends/tags', 'trends/statuses', 'trends/links'];
  for (const path of [...publicLists, 'domain_blocks', 'notifications/requests', 'scheduled_statuses'])
    expect(await reader.get(path), path).toBeInstanceOf(Array);
  for (const path of publicLists) expect(await visitor.get(path), path).toBeInstanceOf(Array);
});

describe('a request with too many fields', () => {
  const key = 'k'.repeat(64);
  const nested = (value: unknown, length: number) =>
    JSON.stringify({ [key]: { [key]: { [key]: { [key]: Array.from({ length }, () => value) } } } });
  const form = Array.from({ length: 20_000 }, (_, index) => index.toString(36)).join('&');

  it.each([
    ['/oauth/token', 'numbers', nested(1, 60_000)],
    ['/oauth/token', 'empty objects', nested({}, 40_000)],
    ['/oauth/token', 'a form', form],
    ['/rest/muted_words', 'a form', form],
  ])('is rejected by %s (%s)', async (path, _, body) => {
    const response = await fetch(url + path, { method: 'POST', body, headers: { 'content-type': 'application/x-www-form-urlencoded' } });
    expect(await response.text()).toMatch(/at most \d+ fields/);
  });

  it.each([
    ['fields', Object.fromEntries(Array.from({ length: 2_000 }, (_, index) => [`k${index}`, 1]))],
    ['list items', { id: 'a', choices: Array<number>(60_000).fill(1) }],
  ])('is rejected by GraphQL (%s)', async (_, input) => {
    const voting = gql(url, 'mutation ($input: VoteInput!) { vote(input: $input) { position } }', { input });
    await expect(voting).rejects.toThrow(/at most \d+ fields/);
  });
});

it.each([
  'query ($text: String!) { followsTag(tag: $text) }',
  'mutation ($text: String!) { requestPasswordReset(input: { account: $text }) { __typename } }',
  'mutation ($text: String!) { recoverAccount(input: { handle: "amy", code: $text, newPassword: "correct horse" }) { __typename } }',
])('does not normalize a long run of combining marks, which takes quadratic time: %s', async (document) => {
  const normalize = vi.spyOn(String.prototype, 'normalize');
  onTestFinished(() => normalize.mockRestore());
  await gqlResponse(url, document, { text: `a${'\u0301\u0316'.repeat(5_000)}` });
  expect(Math.max(...normalize.mock.contexts.map((text) => String(text).length))).toBeLessThan(2_000);
});

describe('the streams of one user', () => {
  type Open = (token: string) => Promise<{ status: number; close(): void }>;

  const openEventStream: Open = async (token) => {
    const { status, body } = await fetch(`${url}/api/v1/streaming/public?access_token=${token}`);
    const reader = body!.getReader();
    return { status, close: () => void reader.cancel() };
  };

  const openSocket: Open = async (token) => {
    const socket = new WebSocket(`${url}/api/v1/streaming?access_token=${token}`);
    const status = await once(socket, 'open').then(
      () => 200,
      ({ message }: Error) => Number(/\d+/.exec(message)),
    );
    return { status, close: () => socket.terminate() };
  };

  it.each([
    ['server-sent events', openEventStream],
    ['WebSockets', openSocket],
  ])('are limited for %s, until one is closed', async (_, open) => {
    const streams = await Promise.all(Array.from({ length: 150 }, () => open(amy.token)));
    onTestFinished(() => streams.forEach((stream) => stream.close()));
    const canOpen = async ({ token }: AppUser) => streams[streams.push(await open(token)) - 1]!.status === 200;
    expect(streams.filter(({ status }) => status === 429)).toHaveLength(150 - limits.appStreamsPerUserMax);
    expect(await canOpen(bea)).toBe(true);
    streams.find(({ status }) => status === 200)!.close();
    await eventually(() => canOpen(amy), 'a stream can be opened again');
  });

  it('are limited for GraphQL', async () => {
    const connect = async () => {
      const socket = new WebSocket(`${url}/graphql`, 'graphql-transport-ws');
      onTestFinished(() => socket.terminate());
      await once(socket, 'open');
      socket.send(JSON.stringify({ type: 'connection_init', payload: { authorization: `Bearer ${amy.token}` } }));
      return Promise.race([once(socket, 'message').then(() => 'accepted'), once(socket, 'close').then((reason) => reason.join(' '))]);
    };
    expect([await connect(), await connect(), await connect()]).toEqual(['accepted', 'accepted', '1013 RATE_LIMITED']);
  });
});
