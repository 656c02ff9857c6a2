import { hash } from 'node:crypto';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { limits } from '../../../../src/config/limits.ts';
import { muteExpiry } from '../../../../src/network/graph/filters/jobs.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { hexToNumericId } from '../../../../src/network/model/values/numeric-ids.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import { joinWithApp, type AppUser } from '../../../support/app-users.ts';
import { untilSubscribed } from '../../../support/oauth-app.ts';
import { startPushService, type PushService } from '../../../support/push-service.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { readZip } from '../../../support/zip.ts';
import { storeWordGroups } from '../../../support/unrecorded-rows.ts';
import { startJob } from '../../../support/run-job.ts';

let system: WholeSystem;
let pushService: PushService;
let url: string;
let author: AppUser;
let readers = 0;

beforeAll(async () => {
  pushService = await startPushService();
  system = await startWholeSystem({ secondGateway: true, pushServices: pushService.url });
  [url] = system.urls;
  author = await joinWithApp(url, 'author');
});
afterAll(async () => {
  await system?.stop();
  await pushService?.close();
});

const v2 = '/api/v2/filters';
const everywhere = ['home', 'notifications', 'public', 'thread', 'account'];

async function newReader(): Promise<AppUser> {
  const reader = await joinWithApp(url, `reader${(readers += 1)}`);
  await reader.post(`accounts/${author.id}/follow`);
  return reader;
}

const addFilter = (user: AppUser, keyword: string, more: object = {}) =>
  user.post(v2, { title: 'Topic', context: everywhere, filter_action: 'hide', keywords_attributes: [{ keyword }], ...more });
const sees = async (user: AppUser, { id }: { id: string }, path = 'timelines/home') => (await user.ids(path)).includes(id);

describe('a filter', () => {
  it('warns by default, and its matches are reported in both APIs', async () => {
    const reader = await newReader();
    const { id } = await reader.post(v2, 'title=Art&context[]=home');
    await reader.post(`${v2}/${id}/keywords`, 'keyword=art&whole_word=false');
    await reader.post(`${v2}/${id}/keywords`, 'keyword=part&whole_word=true');
    await author.say('A PARTY');
    const filter = { id, title: 'Art', context: ['home'], filter_action: 'warn' };
    expect(await reader.get('timelines/home?limit=1')).toMatchObject([{ filtered: [{ filter, keyword_matches: ['art'] }] }]);
    const { homeTimeline } = await reader.gql(
      '{ homeTimeline { edges { node { viewerMutedWords viewerFilters { filterId action contexts } } } } }',
    );
    expect(homeTimeline.edges[0].node).toEqual({
      viewerMutedWords: [],
      viewerFilters: [{ filterId: id, action: 'WARN', contexts: ['HOME'] }],
    });
    expect(await reader.say('My own party')).toMatchObject({ filtered: [] });
  });

  it.each(everywhere)('for the %s context hides posts in no other context', async (context) => {
    const reader = await newReader();
    const list = await reader.post('lists', { title: 'All' });
    await reader.post(`lists/${list.id}/accounts`, { account_ids: [author.id] });
    await addFilter(reader, '#hail', { context: [context] });
    const status = await author.say(`@${reader.handle} #hail`);
    const paths = {
      home: ['timelines/home', `timelines/list/${list.id}`],
      public: ['timelines/public', 'timelines/tag/hail'],
      notifications: ['notifications'],
    };
    for (const [name, ofContext] of Object.entries(paths))
      for (const path of ofContext) expect(await sees(reader, status, path), path).toBe(name !== context);
    expect(await reader.get(`statuses/${status.id}`)).toMatchObject({ filtered: [{ filter: { filter_action: 'hide' } }] });
  });

  it('expires by itself, keeps its keywords, and can be renewed', async () => {
    const reader = await newReader();
    const status = await author.say(`@${reader.handle} both`);
    const seen = async () => [await sees(reader, status), await sees(reader, status, 'notifications')];
    const lasting = await addFilter(reader, 'both');
    const brief = await addFilter(reader, 'both', { expires_in: 1 });
    await eventually(async () => (await reader.get(`statuses/${status.id}`)).filtered.length === 1, 'one filter has expired');
    expect([await reader.get(v2), await seen()]).toEqual([
      [lasting, brief],
      [false, false],
    ]);
    await reader.delete(`${v2}/${lasting.id}`);
    expect(await seen()).toEqual([true, true]);
    await reader.put(`${v2}/${brief.id}`, { expires_in: 3_600 });
    expect(await seen()).toEqual([false, false]);
  });

  it.each([null, ''])('has its expiry removed by expires_in: %j, and keeps it when the field is omitted', async (never) => {
    const reader = await newReader();
    const { id, expires_at } = await addFilter(reader, 'sleet', { expires_in: 3_600 });
    expect(await reader.put(`${v2}/${id}`, { title: 'Other' })).toMatchObject({ expires_at });
    await reader.put(`${v2}/${id}`, { expires_in: never });
    expect(await reader.get(v2)).toMatchObject([{ title: 'Other', expires_at: null }]);
  });

  it('keeps keywords that are added concurrently, and applies no part of a rejected update', async () => {
    const reader = await newReader();
    const path = `${v2}/${(await addFilter(reader, 'a')).id}`;
    await Promise.all(['b', 'c', 'd'].map((keyword) => reader.post(`${path}/keywords`, { keyword })));
    const tooMany = Array.from({ length: limits.filterKeywordsMax }, (_, index) => ({ keyword: `w${index}`, whole_word: true }));
    for (const keywords_attributes of [[{ keyword: 'e' }, { keyword: '/f+/' }], tooMany])
      expect(await reader.refusal('PUT', path, { title: 'Other', keywords_attributes })).toMatch(/^422/);
    expect(await author.refusal('DELETE', path)).toMatch(/^404/);
    expect(await reader.get(v2)).toMatchObject([{ title: 'Topic', keywords: [{}, {}, {}, {}] }]);
  });

  it('supports all options of the v1 API', async () => {
    const reader = await newReader();
    const sent = { phrase: 'fog', context: ['public'], whole_word: false };
    const { id } = await reader.post('filters', sent);
    expect(await reader.get('filters')).toEqual([{ ...sent, id, irreversible: false, expires_at: null }]);
    await reader.put(`filters/${id}`, { phrase: 'mist', irreversible: true });
    const [filter] = await reader.get(v2);
    expect(filter).toMatchObject({ title: 'mist', filter_action: 'hide', keywords: [{ id, keyword: 'mist', whole_word: false }] });
    await reader.post(`${v2}/${filter.id}/keywords`, { keyword: 'haze' });
    expect(await reader.refusal('PUT', `filters/${id}`, { context: ['home'] })).toMatch(/^422 .*several keywords/);
  });

  it('is managed in GraphQL, where retries change nothing', async () => {
    const reader = await newReader();
    async function twice(name: string, input: string) {
      const document = `mutation { ${name}(input: { ${input}, commandId: "${name}" }) { position filter { id keywords { id } } userErrors { code } } }`;
      const first = (await reader.gql(document))[name];
      expect((await reader.gql(document))[name]).toEqual({ ...first, userErrors: [] });
      return first.filter;
    }
    const { id, keywords } = await twice('createFilter', 'title: "Rain", seconds: 600, keywords: [{ keyword: "rain" }]');
    await twice('updateFilter', `id: "${id}", contexts: [THREAD], keywords: [{ keyword: "wet" }], removeKeywordIds: ["${keywords[0].id}"]`);
    expect(await reader.get(v2)).toMatchObject([{ id, context: ['thread'], keywords: [{ keyword: 'wet' }] }]);
    await twice('deleteFilter', `id: "${id}"`);
    expect(await reader.get(v2)).toEqual([]);
  });

  it('counts as muted words for older GraphQL clients if it hides them everywhere', async () => {
    const reader = await newReader();
    await addFilter(reader, 'snow');
    await addFilter(reader, 'snow', { filter_action: 'warn' });
    expect(await reader.gql('{ mutedWords { word } }')).toEqual({ mutedWords: [{ word: 'snow' }] });
    await reader.gql('mutation { unmuteWord(input: { word: "SNOW" }) { position } }');
    await system.caughtUp();
    expect(await reader.get(v2)).toMatchObject([{ keywords: [] }, { keywords: [{ keyword: 'snow' }] }]);
  });

  it('keeps a keyword that was added before a retry of unmuteWord', async () => {
    const reader = await newReader();
    const unmute = () => reader.gql('mutation { unmuteWord(input: { word: "snow", commandId: "once" }) { position } }');
    await unmute();
    await addFilter(reader, 'snow');
    await unmute();
    await system.caughtUp();
    expect(await reader.get(v2)).toMatchObject([{ keywords: [{ keyword: 'snow' }] }]);
  });

  it('applies to streams on another gateway', async () => {
    const reader = await newReader();
    const socket = new WebSocket(`${system.urls[1]}/api/v1/streaming?stream=user&access_token=${reader.token}`);
    onTestFinished(() => socket.terminate());
    const frames: { event: string; payload: string }[] = [];
    socket.on('message', (data: Buffer) => frames.push(JSON.parse(data.toString())));
    await untilSubscribed(url, 'homeTimelineChanges', 1);
    await addFilter(reader, 'gale', { context: ['home'] });
    const { id } = await addFilter(reader, 'breeze', { context: ['public'] });
    for (const text of ['gale', 'breeze']) await author.say(text);
    const frame = (name: string) => frames.find(({ event }) => event === name);
    await eventually(() => Boolean(frame('update') && frame('filters_changed')), 'both events have arrived');
    expect(JSON.parse(frame('update')!.payload)).toMatchObject({ content: '<p>breeze</p>', filtered: [{ filter: { id } }] });
  });

  it('applies to Web Push notifications', async () => {
    const reader = await newReader();
    const app = await reader.withScopes('read push');
    const device = pushService.newDevice((await app.get('/api/v2/instance')).configuration.vapid.public_key);
    const { endpoint, p256dh, auth } = device.subscription;
    await app.post('push/subscription', { subscription: { endpoint, keys: { p256dh, auth } }, data: { alerts: { mention: true } } });
    await addFilter(reader, 'thunder', { context: ['notifications'] });
    await addFilter(reader, 'finale', { title: 'Spoilers', filter_action: 'warn' });
    for (const text of ['thunder', 'finale']) await author.say(`@${reader.handle} ${text}`);
    await eventually(() => device.received.length > 0, 'a notification has arrived');
    expect(device.received).toMatchObject([{ body: 'Filtered: Spoilers' }]);
  });
});

describe('filters in the format of version 0.2.0', () => {
  const ownerOf = async (user: AppUser) => ({ token: user.token, userId: (await user.gql('{ viewer { id } }')).viewer.id });

  it.each([
    ['drizzle', ' drizzle '],
    ["don't 🇪🇸", " don ' t 🇪 🇸 "],
  ])('keep their ids when they get new options: %s', async (word, hashed) => {
    const reader = await newReader();
    await storeWordGroups(system, await ownerOf(reader), [{ title: 'Topic', words: [word] }]);
    const [old] = await reader.get(v2);
    expect(old.keywords).toMatchObject([{ id: hexToNumericId(hash('sha256', hashed)) }]);
    const status = await author.say(word);
    expect([await reader.get(v2), await sees(reader, status)]).toEqual([[old], false]);
    expect(await reader.get(`statuses/${status.id}`)).toMatchObject({ filtered: [{ filter: { id: old.id, title: 'Topic' } }] });
    await reader.put(`${v2}/${old.id}`, { filter_action: 'warn' });
    expect([await reader.get(v2), await sees(reader, status)]).toEqual([[{ ...old, filter_action: 'warn' }], true]);
  });

  it('keep their keywords when a muted word that they share expires', async () => {
    const reader = await newReader();
    const group = { title: 'Topic', words: ['frost'] };
    await storeWordGroups(system, await ownerOf(reader), [group, { ...group, seconds: 600 }]);
    const before = await reader.get(v2);
    const clock = {
      ...systemClock,
      now: () => Date.now() + 700_000,
      sleep: (_: number, signal?: AbortSignal) => systemClock.sleep(20, signal),
    };
    onTestFinished(startJob(muteExpiry({ ...system.services, clock }), clock));
    const text = `select from ${live}.muted_words where word = 'frost'`;
    await eventually(async () => (await system.node.readSide!.database.query({ text })).length === 0, 'the muted word has ended');
    expect([await reader.get(v2), await sees(reader, await author.say('frost'))]).toEqual([before, false]);
  });

  it('give a word another id when it is muted again after it became a filter', async () => {
    const reader = await newReader();
    const mute = () => reader.gql('mutation { muteWord(input: { word: "dew" }) { position } }').then(() => system.caughtUp());
    await mute();
    const [id] = await reader.ids(v2);
    await reader.put(`${v2}/${id}`, { context: ['home'] });
    await mute();
    await reader.delete(`${v2}/${(await reader.ids(v2))[1]}`);
    expect(await reader.get(v2)).toMatchObject([{ id, context: ['home'] }]);
  });
});

it('exports filters, and rebuilds them from the log', async () => {
  const reader = await newReader();
  const { id } = await addFilter(reader, 'smog', { context: ['home'] });
  const job = { signal: new AbortController().signal, report: () => undefined };
  const file = join(await tempDir('filters'), 'export.zip');
  await system.runOperation({ job: 'export-user', arguments: { handle: reader.handle, file } }, job);
  const { filters } = JSON.parse(readZip(file, 'private.json'));
  expect(filters).toMatchObject([{ id, title: 'Topic', action: 'hide', contexts: ['home'], keywords: [{ keyword: 'smog' }] }]);
  expect(JSON.stringify(await system.runOperation({ job: 'replay', arguments: {} }, job))).not.toMatch(/"outcome":"(?!equal)/);
});

it('keeps hiding the notification about a poll with a filtered option after its text is edited', async () => {
  const reader = await newReader();
  await addFilter(reader, 'anchovies');
  const [status, poll] = [`@reader${readers} Pizza?`, { options: ['anchovies', 'olives'], expires_in: 3_600 }];
  const { id } = await author.post('statuses', { status, poll });
  await author.put(`statuses/${id}`, { status: `${status} Tonight!`, poll });
  expect(await reader.get('notifications')).toEqual([]);
  await author.put(`statuses/${id}`, { status, poll: { ...poll, options: ['capers', 'olives'] } });
  expect(await reader.get('notifications')).toMatchObject([{ type: 'mention' }]);
});
