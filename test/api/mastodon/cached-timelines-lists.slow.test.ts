import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { DomainEvent } from '../../../src/events/event-types.ts';
import { userIdOf, userStreamOf } from '../../../src/events/ids.ts';
import { isDeletionInProgress } from '../../../src/network/feeds/timelines/hydration/queries.ts';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import { createShutdownStack } from '../../../src/node/shutdown-stack.ts';
import { erase } from '../../../src/operations/erase/run.ts';
import type { AccountKey } from '../../../src/platform/handle.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { joinWithApp, type AppUser } from '../../support/app-users.ts';
import { measureDatabaseCost } from '../../support/database-cost.ts';
import { appAt } from '../../support/mastodon-app.ts';
import { newApp } from '../../support/oauth-app.ts';
import { startRemoteGateway, type RemoteGateway } from '../../support/remote-gateway.ts';
import { eventually } from '../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';

// Apps write through the gateway `first`. Its pages and those of `second` must match the pages of `uncached`, which reads only PostgreSQL.
// Amy is the reader. She follows Bea and Cal, and has Bea and herself on a list. The tests build on each other.

const stack = createShutdownStack(silentLogger);
const quiet = { signal: new AbortController().signal, report: () => undefined };
let system: WholeSystem;
let first: RemoteGateway, second: RemoteGateway, uncached: RemoteGateway;
let amy: AppUser, bea: AppUser, cal: AppUser, dan: AppUser;
let list: string, own: string, news: string, parent: string, quote: string, filter: string;

beforeAll(async () => {
  system = await startWholeSystem();
  const start = (memoryMb: number) => startRemoteGateway(system, stack, memoryMb);
  [first, second, uncached] = [await start(64), await start(64), await start(0)];
  const join = (handle: string) => joinWithApp(first.url, handle);
  [amy, bea, cal, dan] = await Promise.all([join('amy'), join('bea'), join('cal'), join('dan')]);
  for (const { id } of [bea, cal]) await amy.post(`accounts/${id}/follow`);
  list = (await amy.post('lists', { title: 'Friends' })).id;
  await amy.post(`lists/${list}/accounts`, { account_ids: [bea.id, amy.id] });
  own = (await amy.say('My own post')).id;
  news = (await bea.say('#Gulls & "海" 🌊 https://example.com/a\n\nfor @nobody')).id;
  parent = (await cal.say('A question')).id;
  await bea.say('@dan @cal a reply', { in_reply_to_id: parent });
  await bea.say('For followers', { visibility: 'private', in_reply_to_id: own });
  await bea.post(`statuses/${(await cal.say('Worth a repost')).id}/reblog`);
  await quoteNews(cal);
});
afterAll(async () => {
  await stack.stop();
  await system?.stop();
});

async function quoteNews(user: AppUser): Promise<void> {
  quote = (await user.say('Look', { quoted_status_id: news })).id;
}

async function reach({ caughtUp }: RemoteGateway): Promise<void> {
  expect(await caughtUp.waitFor(['network'], (await system.node.log.tail())!.position, 10_000)).toBe(true);
}

/** Makes a change that the Mastodon API does not offer. */
async function append({ handle }: AppUser, type: DomainEvent['type']): Promise<void> {
  const { log, clock } = system.node;
  const stream = userStreamOf(userIdOf(handle as AccountKey, log.namespace));
  await log.append(stream, await log.head(stream), { events: [{ type } as DomainEvent], time: Math.round(clock.now()) });
  await reach(first);
}

async function read({ url }: Pick<RemoteGateway, 'url'>, path: string, token: string | null = amy.token): Promise<string> {
  const response = await fetch(`${url}/api/v1/${path}`, { headers: token ? { authorization: `Bearer ${token}` } : {} });
  return `${path} ${response.status} ${response.headers.get('link')} ${await response.text()}`;
}

const pathsInMemory = (): string[] =>
  ['timelines/home', `timelines/list/${list}`, 'timelines/public'].flatMap((path) => [
    path,
    `${path}?max_id=${parent}&limit=1`,
    `${path}?min_id=${news}`,
  ]);

function readPages(gateway: RemoteGateway): Promise<string[]> {
  const paths = [...pathsInMemory(), `timelines/home?min_id=${own}&limit=2`, 'timelines/tag/gulls', `accounts/${bea.id}/statuses`];
  return Promise.all([
    ...paths.map((path) => read(gateway, path)),
    read(gateway, 'timelines/public', null),
    read(gateway, 'timelines/home', cal.token),
  ]);
}

/** Reads `first` without waiting, because an app must see its own writes. */
async function expectSamePages(): Promise<string[]> {
  const pages = await readPages(first);
  expect(pages).toEqual(await readPages(uncached));
  await reach(second);
  expect(await readPages(second)).toEqual(pages);
  return pages;
}

async function untilNoStatements(action: () => Promise<unknown>): Promise<void> {
  await eventually(async () => {
    expect((await measureDatabaseCost(system, action)).details.map(({ text }) => text)).toEqual([]);
    return true;
  }, 'the pages need no statement');
}

const warmUp = () => untilNoStatements(() => Promise.all(pathsInMemory().flatMap((path) => [read(first, path), read(second, path)])));

describe('a warm page', () => {
  it('needs no statement, even with replies, mentions, reposts and quotes', async () => {
    await warmUp();
    for (const page of await expectSamePages()) expect(page).toMatch(/^\S+ 200 .* \[\{/);
  });

  it('of a list needs no statement in GraphQL either', async () => {
    const [{ id }] = (await amy.gql('{ lists { id } }')).lists;
    await untilNoStatements(() => amy.gql(`{ listTimeline(id: "${id}", first: 9) { edges { node { likeCount viewerLikes } } } }`));
  });

  it('of a list is not served to another user', async () => {
    expect(await bea.refusal('GET', `timelines/list/${list}`)).toMatch(/^404/);
  });

  it('has the URLs of the host that it was requested from', async () => {
    const [url] = system.urls;
    const path = `timelines/home?max_id=${quote}`;
    const page = await read(first, path);
    for (const root of [url, url.replace(/\/\/[^:]+/, '//localhost')])
      expect(await read({ url: root }, path)).toBe(page.replaceAll('https://town.example', root));
  });

  it('is not served after the token is revoked', async () => {
    const app = await newApp(system.urls[0]);
    const token = await app.logIn(amy.token);
    const clients = [first, second].map(({ url }) => appAt(url, token));
    for (const client of clients) await client.get('timelines/home');
    await app.revoke(token);
    for (const client of clients)
      await eventually(async () => (await client.send('GET', 'timelines/home')).status === 401, 'it is rejected');
  });
});

describe('both gateways show the change after', () => {
  type Change = [name: string, make: () => Promise<unknown>];
  const toggle = (name: string, action: string, send: (action: string) => Promise<unknown>): Change[] => [
    [name, () => send(action)],
    [`undoing ${name}`, () => send(`un${action}`)],
  ];
  const onNews = (action: string) => amy.post(`statuses/${news}/${action}`);
  const addBea = () => amy.post(`lists/${list}/accounts`, { account_ids: [bea.id] });
  const followBea = () => amy.post(`accounts/${bea.id}/follow`);
  const gulls = { title: 'Birds', context: ['home', 'public'], filter_action: 'warn', keywords_attributes: [{ keyword: 'gulls' }] };

  it.each<Change>([
    ['a first post', () => dan.say('Hello')],
    ['a reply', () => dan.say('Indeed', { in_reply_to_id: news })],
    ['an edit', () => bea.put(`statuses/${news}`, { status: '#gulls and #terns for @dan' })],
    ['a profile change', () => bea.patch('accounts/update_credentials', { display_name: 'Beatrice', note: 'I like #gulls' })],
    ['locking an account', () => cal.patch('accounts/update_credentials', { locked: true })],
    ['unlocking it', () => cal.patch('accounts/update_credentials', { locked: false })],
    ...toggle('a like', 'favourite', onNews),
    ...toggle('a repost', 'reblog', onNews),
    ...toggle('a bookmark', 'bookmark', onNews),
    ...toggle('a thread mute', 'mute', onNews),
    ...toggle('a pin', 'pin', (action) => amy.post(`statuses/${own}/${action}`)),
    ...toggle('a follow by someone else', 'follow', (action) => dan.post(`accounts/${bea.id}/${action}`)),
    ...toggle('a mute', 'mute', (action) => amy.post(`accounts/${cal.id}/${action}`)),
    ...toggle('a block of a mentioned user', 'block', (action) => amy.post(`accounts/${dan.id}/${action}`)),
    ['revoking a quote', () => bea.post(`statuses/${news}/quotes/${quote}/revoke`)],
    ['a quote', () => quoteNews(cal)],
    ['deleting the quote', () => cal.delete(`statuses/${quote}`)],
    ['a filter that warns', async () => (filter = (await amy.post('/api/v2/filters', gulls)).id)],
    ['making it hide', () => amy.put(`/api/v2/filters/${filter}`, { filter_action: 'hide' })],
    ['deleting it', () => amy.delete(`/api/v2/filters/${filter}`)],
    ['the reply policy "none"', () => amy.put(`lists/${list}`, { replies_policy: 'none' })],
    ['the reply policy "followed"', () => amy.put(`lists/${list}`, { replies_policy: 'followed' })],
    ['removing a list member', () => amy.delete(`lists/${list}/accounts`, { account_ids: [bea.id] })],
    ['adding the member', addBea],
    ['the member removes the follower', () => bea.post(`accounts/${amy.id}/remove_from_followers`)],
    ['following the member again', () => followBea().then(addBea)],
    ['an unfollow, which ends the membership', () => amy.post(`accounts/${bea.id}/unfollow`).then(followBea)],
    ['adding the member after the unfollow', addBea],
    ...toggle('a block of the member', 'block', (action) => amy.post(`accounts/${bea.id}/${action}`)),
    ['following the former member', followBea],
    ['adding the member after the block', addBea],
    ...toggle('a block by the author of a parent', 'block', (action) => cal.post(`accounts/${amy.id}/${action}`)),
    ['deleting a parent', () => cal.delete(`statuses/${parent}`)],
    [
      'deleting the only public post of an account',
      async () => {
        await amy.say('Only for followers', { visibility: 'private' });
        await expectSamePages();
        await amy.delete(`statuses/${own}`);
      },
    ],
    ['its next public post', () => amy.say('I am back')],
    ['a quote by a stranger', () => quoteNews(dan)],
    ['a suspension', () => append(bea, 'AccountSuspended')],
    ['lifting it', () => append(bea, 'AccountRestored')],
  ])('%s', async (_, make) => {
    const [before] = await Promise.all([readPages(first), readPages(second)]);
    await make();
    expect(await expectSamePages()).not.toEqual(before);
  });

  const untilQuoteCountIs = (count: number) =>
    eventually(async () => {
      await expectSamePages();
      return (await amy.get('timelines/tag/gulls'))[0].quotes_count === count;
    }, `both gateways count ${count} quotes`);

  it('a replay that repairs a row', async () => {
    await system.node.readSide!.database.query({ text: `update ${live}.posts set quote_count = 0` });
    await quoteNews(cal);
    await untilQuoteCountIs(1);
    await system.runOperation({ job: 'replay', arguments: { force: true } }, quiet);
    await untilQuoteCountIs(2);
    await warmUp();
  });

  it('an account deletion, which removes a quote without an event', async () => {
    await append(dan, 'AccountDeleted');
    expect((await readPages(first)).join()).not.toContain('"username":"dan"');
    await eventually(async () => !(await isDeletionInProgress(system.node.readSide!.database)), 'the rows are gone');
    await untilQuoteCountIs(1);
  });

  it('an erasure, and an edit in the rewritten log', async () => {
    expect((await erase(system.node, { graceMs: 0, operation: quiet })).events).not.toEqual({});
    await warmUp();
    await cal.put(`statuses/${quote}`, { status: 'See this' });
    const pages = (await expectSamePages()).join();
    expect(pages).toContain('See this');
    expect(pages).not.toMatch(/A question|My own post|Indeed/);
  });

  it('deleting the list', async () => {
    await amy.delete(`lists/${list}`);
    expect((await expectSamePages()).join()).toContain(`timelines/list/${list} 404`);
  });
});
