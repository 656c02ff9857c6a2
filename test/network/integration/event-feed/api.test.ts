import { createClient } from 'graphql-ws';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { limits } from '../../../../src/config/limits.ts';
import { userIdOf, userStreamOf } from '../../../../src/events/ids.ts';
import { readActivity } from '../../../../src/meters/activity-reports.ts';
import { newPostId } from '../../../../src/network/model/values/post-id.ts';
import { EventFeed } from '../../../../src/network/integration/event-feed/feed.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { eventsSubscription, getEvents, getPage, requestEvents, subscribeToEvents } from '../../../support/event-feed.ts';
import { serverKey } from '../../../support/server-api.ts';
import { gql } from '../../../support/graphql-client.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
let url: string;
let ann: UserClient;

beforeAll(async () => {
  system = await startWholeSystem({ secondGateway: true, serverKeys: serverKey });
  [url] = system.urls;
  [ann] = await signUp(url, 'ann');
});
afterAll(() => system?.stop());

const now = async (): Promise<string> => (await getPage(url, { after: 'now' })).next;

describe('GET /events', () => {
  it('requires a server key', async () => {
    expect((await requestEvents(url, {}, { headers: {} })).status).toBe(401);
    expect((await requestEvents(url, {}, { headers: { authorization: `Bearer ${serverKey}x` } })).status).toBe(401);
    expect((await requestEvents(url, {}, { headers: { authorization: `Bearer ${ann.token}` } })).status).toBe(403);
  });

  it.for([
    ['afer=now', 'Unknown parameter "afer"'],
    ['types=post.create', 'did you mean post.created?'],
    ['types=internal.PasswordChanged', 'Unknown event type'],
    ['types=', 'The types are block.created'],
    ['types=post.created&types=post.deleted', 'with commas'],
    ['user=ann', 'not a handle'],
    ['user=00000000-0000-4000-8000-000000000000', 'No user has this id'],
    ['limit=0', 'from 1 to'],
    ['wait=30000', 'number of seconds'],
    ['after=', 'not a cursor'],
    ['after=undefined', 'not a cursor'],
  ] as const)('rejects %s', async ([query, message]) => {
    const response = await requestEvents(url, query);
    expect(response.status).toBe(400);
    expect(await response.json()).toMatchObject({ error: { message: expect.stringContaining(message) } });
  });

  it("waits for an event, whose position is the mutation's", { tags: 'journey' }, async () => {
    const waiting = getPage(system.urls[1], { after: await now(), wait: '50' });
    const { createPost } = await ann.ask(
      'mutation { createPost(input: { text: "Hello" }) { position post { id createdAt author { id } } } }',
    );
    const { position, post } = createPost;
    expect((await waiting).events).toMatchObject([
      { type: 'post.created', position, time: post.createdAt, userId: post.author.id, externalId: null, data: { postId: post.id } },
    ]);
  });

  it('gives every event its external id, from the creation of the account to its deletion', async () => {
    const [after, externalId] = [await now(), 'auth0|"é"'];
    const waiting = getPage(url, { after, wait: '50' });
    await gql(
      url,
      `mutation { ensureUser(input: { externalId: ${JSON.stringify(externalId)}, handle: "eve" }) { created } }`,
      {},
      serverKey,
    );
    expect((await waiting).events).toMatchObject([{ externalId }]);
    await system.runOperation({ job: 'delete-user', arguments: { handle: 'eve' } }, quietOperation);
    await system.caughtUp();
    expect(await getEvents(system.urls[1], { after, types: 'user.deleted' })).toMatchObject([{ externalId }]);
    expect(await getEvents(system.urls[1], { after })).toMatchObject([
      { type: 'user.created', externalId },
      { type: 'user.deleted', externalId },
    ]);
  });

  it('adds the external id of an existing account from its link onward', async () => {
    const query = { after: await now(), types: 'post.created' };
    const [old] = await signUp(url, 'old');
    await old.post('Before');
    await getEvents(url, query);
    await gql(url, 'mutation { linkUser(input: { externalId: "7", handle: "old" }) { userErrors { code } } }', {}, serverKey);
    await old.post('After');
    for (const gateway of system.urls) expect(await getEvents(gateway, query)).toMatchObject([{ externalId: null }, { externalId: '7' }]);
  });

  it('limits waiting requests, serves others meanwhile, and forgets clients that disconnect', async () => {
    const leaving = new AbortController();
    const query = { after: await now(), types: 'block.created', wait: '50' };
    const requests = Array.from({ length: limits.feedConsumersMax + 1 }, () => requestEvents(url, query, { signal: leaving.signal }));
    const rejected = await Promise.race(requests);
    expect([rejected.status, rejected.headers.get('retry-after')]).toEqual([429, '1']);
    await ann.post('Still serving');
    leaving.abort();
    await Promise.allSettled(requests);
    await eventually(async () => (await requestEvents(url)).ok, 'the requests have ended');
  });

  it('does not count as traffic that throttles background jobs', async () => {
    const served = async () => (await readActivity(system.node.metrics, 'node')).servedSeconds;
    const before = await served();
    await getEvents(url, { limit: '1' });
    expect(await served()).toBe(before);
  });
});

describe('the subscription', () => {
  it('delivers past and then new events, as HTTP does', async () => {
    const { id: after, userId: user } = (await getEvents(url))[0]!;
    await ann.post('Past');
    const live = subscribeToEvents(url, { after, user, types: ['post.created'] });
    await eventually(() => live.entries.length > 0, 'past events');
    await ann.post('New');
    const expected = await getEvents(url, { after, user, types: 'post.created' });
    await eventually(() => live.entries.length >= expected.length, 'the new event');
    expect(live.entries).toEqual(expected);
  });

  it("rejects a user's token, an invalid cursor and an empty list of types", async () => {
    const attempts = {
      FORBIDDEN: subscribeToEvents(url, {}, ann.token),
      CURSOR_INVALID: subscribeToEvents(url, { after: 'yesterday' }),
      BAD_USER_INPUT: subscribeToEvents(url, { types: [] }),
    };
    for (const [code, live] of Object.entries(attempts))
      expect(await eventually(() => live.failure, code)).toMatchObject([{ extensions: { code } }]);
  });

  it('stops counting as a consumer when it ends', async () => {
    for (let count = 0; count <= limits.feedConsumersMax; count += 1) {
      const live = subscribeToEvents(url);
      await eventually(() => live.entries.length > 0, 'an event');
      await live.stop();
    }
  });

  it('stops reading the log for a subscriber that does not read, and loses nothing', async () => {
    const { log, clock, random } = system.node;
    await signUp(url, 'bulk');
    const after = await now();
    const stream = userStreamOf(userIdOf('bulk' as AccountKey, log.namespace));
    // 32 MB, which is more than the buffers of a socket can hold.
    const post = () => ({ type: 'PostCreated', postId: newPostId(clock, random), text: '.'.repeat(8_000) }) as const;
    for (let commit = 0; commit < 80; commit += 1)
      await log.append(stream, await log.head(stream), { time: clock.now(), events: [post(), ...Array.from({ length: 49 }, post)] });
    const reads = vi.spyOn(EventFeed.prototype, 'read');
    onTestFinished(() => reads.mockRestore());
    const connectionParams = { authorization: `Bearer ${serverKey}` };
    const client = createClient({ url: `${url.replace('http', 'ws')}/graphql`, webSocketImpl: WebSocket, connectionParams });
    onTestFinished(() => client.dispose());
    const connected = new Promise((resolve) => client.on('connected', resolve));
    const results = client.iterate<{ events: { id: string } }>({
      query: eventsSubscription,
      variables: { after, types: ['post.created'] },
    });
    const socket = (await connected) as WebSocket;
    socket.pause();
    const expected = await getEvents(url, { after });
    const pagesRead = () => reads.mock.calls.filter(([{ types }]) => types !== undefined).length;
    const whilePaused = pagesRead();
    socket.resume();
    const ids: string[] = [];
    for await (const { data } of results) if (ids.push(data!.events.id) === 4_000) break;
    expect(ids).toEqual(expected.map(({ id }) => id));
    expect(whilePaused).toBeLessThan(pagesRead() / 2);
  });
});
