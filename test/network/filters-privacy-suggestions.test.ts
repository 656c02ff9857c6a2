import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { systemClock } from '../../src/platform/clock.ts';
import { muteExpiry } from '../../src/network/graph/filters/jobs.ts';
import { MutedWords } from '../../src/network/graph/filters/muted-words.ts';
import { live } from '../../src/network/model/sql/live-schema.ts';
import type { UserId } from '../../src/events/ids.ts';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { subscribeLive } from '../support/live-entries.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { password } from '../support/lived-in/people.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { startJob } from '../support/run-job.ts';

let system: WholeSystem;
const quiet = { signal: new AbortController().signal, report: () => undefined };
const settings = {
  livedIn: true,
  operators: 'warden',
  suggest: 'nobody_yet,greeter',
  rates: 'posts=99/30,mentions=99/12,unanswered=9/6,follows=99/12',
};

beforeAll(async () => void (system = await startWholeSystem({ ...settings, secondGateway: true })));
afterAll(() => system?.stop());

/** Writes through one gateway, and reads through the other. */
async function createUser(handle: string) {
  const { token, userId } = await register(system.urls[0], handle);
  const attempt = (name: string, input: string, url = system.urls[0]) =>
    gqlResponse(url, `mutation { done: ${name}(input: { ${input} }) { position userErrors { code } } }`, {}, token);
  const read = async (field: string) => (await system.caughtUp(), (await gql(system.urls[1], `{ it: ${field} }`, {}, token)).it);
  return {
    handle,
    token,
    id: userId as UserId,
    attempt,
    read,
    async mutate(name: string, input: string): Promise<string> {
      const response = await attempt(name, input);
      expect(response).toMatchObject({ errors: [], data: { done: { userErrors: [] } } });
      return response.data.done.position;
    },
    post: async (text: string, more = ''): Promise<string> =>
      (await gql(system.urls[0], `mutation { createPost(input: { text: "${text}" ${more} }) { post { id } } }`, {}, token)).createPost.post
        .id,
    texts: async (list: string) => nodesOf(await read(`${list} { edges { node { ... on Post { text } } } }`)).map(({ text }) => text),
    notifications: async (only = 'null') =>
      nodesOf(await read(`notifications(only: ${only}) { edges { node { kind actor { handle } } } }`)).map(
        ({ kind, actor }) => `${kind} ${actor.handle}`,
      ),
    subscribe: (field: string) =>
      subscribeLive(`${system.urls[1].replace('http', 'ws')}/graphql`, 'it', { query: `subscription { it: ${field} }` }, token).entries,
  };
}
type TestUser = Awaited<ReturnType<typeof createUser>>;
const createUsers = <const Handles extends string[]>(...handles: Handles) =>
  Promise.all(handles.map(createUser)) as Promise<{ [At in keyof Handles]: TestUser }>;
const nodesOf = ({ edges }: { edges: { node: { text: string; kind: string; actor: { handle: string } } }[] }) =>
  edges.map(({ node }) => node);

async function rest({ token }: TestUser, method: string, path: string, body?: Record<string, string>) {
  const sent = { method, headers: { authorization: `Bearer ${token}` }, ...(body && { body: new URLSearchParams(body) }) };
  const response = await fetch(new URL(`/rest${path}`, system.urls[0]), sent);
  return { status: response.status, body: await response.json() };
}

describe('muted words', () => {
  test(
    'apply to timelines, subscriptions, search, notifications and the unread count until they are unmuted',
    { tags: 'journey' },
    async () => {
      const [reader, writer] = await createUsers('reader', 'writer');
      const before = await reader.mutate('follow', 'handle: "writer"');
      const changes = reader.subscribe(`homeTimelineChanges(since: "${before}") { __typename }`);
      const since = await reader.mutate('muteWord', 'word: "Finale"');
      await eventually(() => changes.length, 'the home timeline is reset');
      const listen = () => [
        ...['homeTimeline(', 'publicTimeline(', 'hashtagTimeline(tag: "telly"'].map((list) =>
          reader.subscribe(`${list} since: "${since}") { node { text } }`),
        ),
        reader.subscribe(`notifications(since: "${since}") { node { post { text } } }`),
      ];
      const early = listen();
      const own = await reader.post('my finale #telly');
      const muted = await writer.post('@reader hush, the FINALÉ! #telly #finale');
      await writer.post('hush #telly', `contentWarning: "finale" inReplyTo: "${own}"`);
      await writer.mutate('like', `id: "${own}"`);
      await writer.post('@reader finales #telly');

      for (const received of [...early, ...listen()]) {
        await eventually(() => JSON.stringify(received).includes('finales'), 'the last post is delivered');
        expect(JSON.stringify(received)).not.toContain('hush');
      }
      for (const list of [
        'homeTimeline',
        'publicTimeline(first: 2)',
        'hashtagTimeline(tag: "telly")',
        'search(text: "telly", type: POSTS)',
      ])
        expect(await reader.texts(list), list).toEqual(['@reader finales #telly', 'my finale #telly']);
      expect(await reader.texts('search(text: "finale", type: HASHTAGS)')).toEqual([]);
      expect(await reader.notifications()).toEqual(['MENTION writer', 'LIKE writer']);
      expect(await reader.read('unreadNotifications')).toBe(2);
      expect(await reader.read(`post(id: "${muted}") { viewerMutedWords }`)).toEqual({ viewerMutedWords: ['Finale'] });

      const restarted = new MutedWords(system.node.readSide!.database, system.node.clock);
      await restarted.load((await system.node.log.tail())!.position);
      expect(restarted.rulesFor(reader.id)).toMatchObject({ words: [{ word: 'Finale' }] });

      await reader.mutate('unmuteWord', 'word: "FINALE"');
      expect(await reader.texts('homeTimeline')).toHaveLength(4);
      expect(await reader.read('unreadNotifications')).toBe(4);
    },
  );

  test('are validated, and limited in number', async () => {
    const { id, attempt, mutate } = await createUser('picky');
    const errorCodeOf = async (word: string) => (await attempt('muteWord', `word: ${JSON.stringify(word)}`)).data.done.userErrors[0]?.code;
    for (const word of ['/a+/i', '.*', '(a+)+$', 'cat|dog', String.raw`\bcat`, 'idiot*'])
      expect(await errorCodeOf(word), word).toBe('word-is-expression');
    for (const word of ['', ' ', '?', '\u3164', 'a'.repeat(101), 'ﷺ'.repeat(100)])
      expect(await errorCodeOf(word), word).toBe('word-invalid');
    expect((await attempt('muteWord', 'word: "a" seconds: 0')).errors[0]!.message).toContain('Omit it');
    await Promise.all(Array.from({ length: 195 }, (_, number) => system.node.commands.send(id, { type: 'MuteWord', word: `w${number}` })));
    for (const word of ['x', '猫', 'C++', '🤡', 'f*ck']) await mutate('muteWord', `word: "${word}"`);
    expect(await errorCodeOf('more')).toBe('too-many-muted-words');
    await mutate('muteWord', 'word: "X" seconds: 9000');
  });
});

test('temporary mutes expire unless they were renewed', async () => {
  const [tired, loud, louder] = await createUsers('tired', 'loud', 'louder');
  for (const { handle, post } of [loud, louder]) {
    await post('@tired hey');
    expect(await rest(tired, 'POST', '/mutes', { user_id: handle, seconds: '60' })).toMatchObject({ body: { muted: true } });
    await rest(tired, 'POST', '/muted_words', { word: handle, seconds: '60' });
  }
  expect(await tired.notifications()).toEqual([]);
  const due = Date.parse((await tired.read('user(handle: "louder") { viewerMutesUntil }')).viewerMutesUntil);
  expect(due - Date.now()).toBeGreaterThan(30_000);
  await tired.mutate('mute', 'handle: "louder"');
  await tired.mutate('muteWord', 'word: "louder"');
  // Simulate an expiry job that read the expiry times before the renewal.
  await system.node.commands.send(tired.id, { type: 'UnmuteUser', otherId: louder.id, due });
  await system.node.commands.send(tired.id, { type: 'UnmuteWord', word: 'louder', due });

  const clock = {
    ...systemClock,
    now: () => Date.now() + 60_000,
    sleep: (ms: number, signal?: AbortSignal) => systemClock.sleep(ms / 100, signal),
  };
  onTestFinished(startJob(muteExpiry({ ...system.services, clock }), clock));
  await eventually(async () => (await tired.read('mutedWords { word }')).length === 1, 'the mute has expired');
  expect(await tired.notifications()).toEqual(['MENTION loud']);
  expect((await rest(tired, 'GET', '/muted_words')).body).toEqual({ words: [{ word: 'louder' }] });
});

test('an edit that adds or removes a muted word hides or reveals a post that was already cached', async () => {
  const [wary, fickle] = await createUsers('wary', 'fickle');
  await wary.mutate('follow', 'handle: "fickle"');
  await wary.mutate('muteWord', 'word: "pelican"');
  const id = await fickle.post('harmless');
  expect(await wary.texts('homeTimeline')).toEqual(['harmless']);
  await fickle.mutate('editPost', `id: "${id}" text: "the pelican did it"`);
  expect(await wary.texts('homeTimeline')).toEqual([]);
  await fickle.mutate('editPost', `id: "${id}" text: "sorry"`);
  expect(await wary.texts('homeTimeline')).toEqual(['sorry']);
});

test('notifications can be filtered by strangers, mentions and group, and report whether they are new', { tags: 'journey' }, async () => {
  const [host, pal, passer] = await createUsers('host', 'pal', 'passer');
  await host.mutate('follow', 'handle: "pal"');
  const id = await host.post('hello');
  const since = await host.mutate('changePrivacy', 'strangersApart: true');
  const received = host.subscribe(`notifications(since: "${since}") { node { actor { handle } } }`);
  for (const each of [passer, pal]) {
    await each.post('@host hi');
    await each.mutate('like', `id: "${id}"`);
  }
  expect(await host.notifications()).toEqual(['LIKE pal', 'MENTION pal']);
  expect(await host.notifications('MENTIONS')).toEqual(['MENTION pal']);
  expect(await host.notifications('STRANGERS')).toEqual(['LIKE passer', 'MENTION passer']);
  expect(await host.read('unreadNotifications')).toBe(2);
  expect(await host.notifications(`null, exceptGroups: ["LIKE-${id}"]`)).toEqual(['MENTION pal']);
  await eventually(() => received.length >= 2, 'two notifications are delivered');
  expect(JSON.stringify(received)).not.toContain('passer');

  const opened = await host.read('notificationsReadUpTo');
  const { edges } = await host.read('notifications { edges { cursor } }');
  await gql(system.urls[0], `mutation { markNotificationsRead(upTo: "${edges[1].cursor}") { __typename } }`, {}, host.token);
  expect(nodesOf(await host.read(`notifications { edges { node { isNew was: isNew(since: "${opened}") } } }`))).toEqual([
    { isNew: true, was: true },
    { isNew: false, was: true },
  ]);
  await host.mutate('changePrivacy', 'strangersApart: false');
  expect(await host.notifications()).toHaveLength(4);
});

describe('rate limits', () => {
  const rateLimited = { errors: [{ extensions: { code: 'RATE_LIMITED', retryAfterMs: expect.any(Number) } }] };

  test('limit concurrent posts across all gateways, but still accept a retry', async () => {
    const spammer = await createUser('spammer');
    const first = await spammer.mutate('createPost', 'text: "buy" commandId: "first"');
    // Neither a retry nor a rejected post counts toward the limit.
    await spammer.mutate('createPost', 'text: "buy" commandId: "first"');
    await spammer.attempt('createPost', 'text: ""');
    const responses = await Promise.all(Array.from({ length: 40 }, () => spammer.attempt('createPost', 'text: "buy"')));
    expect(responses.filter(({ errors }) => errors.length === 0)).toHaveLength(29);
    const elsewhere = async () => (await spammer.attempt('createPost', 'text: "buy"', system.urls[1])).errors[0];
    expect((await eventually(elsewhere, 'the other gateway enforces the limit', 10_000, 50)).message).toMatch(
      /hourly limit for posts and reposts \(30\)/,
    );
    expect((await spammer.read('viewer { postCount }')).postCount).toBeLessThan(35);
    expect(await spammer.mutate('createPost', 'text: "buy" commandId: "first"')).toBe(first);
    expect((await rest(spammer, 'POST', '/tweet/spammer', { tweet: 'buy' })).status).toBe(429);
  });

  test('limit mentions of a user who has not replied, mentions overall, and follows', async () => {
    const [pest, target] = await createUsers('pest', 'target');
    let last = '';
    for (let count = 0; count < 6; count += 1) last = await pest.post('@target hey');
    expect(await pest.attempt('createPost', `text: "and more" inReplyTo: "${last}"`)).toMatchObject(rateLimited);
    expect(await pest.attempt('createPost', 'text: "@target hey"')).toMatchObject(rateLimited);
    await target.post('@pest yes?');
    await pest.post('@target @a @b @c @d @e');
    expect(await pest.attempt('createPost', 'text: "@f"')).toMatchObject(rateLimited);
    await pest.post('to nobody');
    for (let count = 0; count < 12; count += 1) for (const name of ['follow', 'unfollow']) await pest.mutate(name, 'handle: "target"');
    expect(await pest.attempt('follow', 'handle: "target"')).toMatchObject(rateLimited);
  });
});

const suggestedTo = async ({ read }: TestUser): Promise<string[]> =>
  (await read('suggestions(first: 100) { reason: source user { handle } }')).map(
    ({ reason, user }: { reason: string; user: TestUser }) => `${reason} ${user.handle}`,
  );

test(
  'suggestions list friends of friends, recommended accounts and popular accounts, and honor every exclusion',
  { tags: 'journey' },
  async () => {
    const [seeker, one, two] = await createUsers('seeker', 'friend1', 'friend2', 'by_one', 'by_both', 'greeter');
    const unwanted = await createUsers('no_blocker', 'no_shy', 'no_ignored', 'no_muted', 'no_blocked', 'no_reported', 'no_asked');
    expect((await suggestedTo(seeker)).slice(0, 2)).toEqual(['CHOSEN greeter', expect.stringMatching(/^POPULAR/)]);
    expect((await gql(system.urls[0], '{ suggestions { source } }')).suggestions).toHaveLength(10);
    for (const { handle } of [one, two]) await seeker.mutate('follow', `handle: "${handle}"`);
    for (const handle of ['by_one', 'by_both', 'seeker', 'friend2', ...unwanted.map((each) => each.handle)])
      await one.mutate('follow', `handle: "${handle}"`);
    await two.mutate('follow', 'handle: "by_both"');
    expect((await suggestedTo(seeker)).filter((each) => each.includes(' no_'))).toHaveLength(7);

    await unwanted[6].mutate('lockAccount', '');
    await seeker.mutate('follow', 'handle: "no_asked"');
    const [blocker, shy, ignored] = unwanted;
    await blocker.mutate('block', 'handle: "seeker"');
    await shy.mutate('changePrivacy', 'notSuggested: true');
    const unanswered = await ignored.post('@seeker hello?');
    await seeker.mutate('mute', 'handle: "no_muted" seconds: 9000');
    await seeker.mutate('block', 'handle: "no_blocked"');
    await gql(system.urls[0], 'mutation { report(input: { handle: "no_reported", reason: "rude" }) { commandId } }', {}, seeker.token);
    const suggested = await suggestedTo(seeker);
    expect(suggested.slice(0, 3)).toEqual(['FRIENDS by_both', 'FRIENDS by_one', 'CHOSEN greeter']);
    expect(suggested.join()).not.toMatch(/ no_| seeker| friend/);
    expect((await rest(seeker, 'GET', '/suggestions?limit=1')).body).toMatchObject([{ name: 'by_both' }]);
    await seeker.mutate('like', `id: "${unanswered}"`);
    expect(await suggestedTo(seeker)).toContain('FRIENDS no_ignored');
  },
);

test('a limited account notifies only its followers, and is omitted from search and suggestions', async () => {
  const [troll, fan, other] = await createUsers('trollkin', 'fan', 'bystander');
  await system.runOperation({ job: 'create-user', arguments: { handle: 'warden', password } }, quiet);
  const warden = await tokenOf(system.urls[0], 'warden');
  await fan.mutate('follow', 'handle: "trollkin"');
  await other.mutate('follow', 'handle: "fan"');
  await troll.post('@fan @bystander #trollkin');
  await other.mutate('like', `id: "${await troll.post('harmless')}"`);
  const seen = async () => [
    (await other.notifications()).length,
    (await other.notifications('STRANGERS')).length,
    ...(await Promise.all(
      ['POSTS', 'USERS', 'HASHTAGS'].map(async (type) => (await other.texts(`search(text: "trollkin", type: ${type})`)).length),
    )),
    (await suggestedTo(other)).filter((each) => each.endsWith('trollkin')).length,
  ];
  async function decide(measure: string) {
    const { moderation } = await gql(
      system.urls[0],
      '{ moderation { case(handle: "trollkin") { person { last: lastDecision } } } }',
      {},
      warden,
    );
    const document = `mutation ($last: ID) { decide(input: { handle: "trollkin", measures: [${measure}], words: "Stop", seen: $last }) { userErrors { code } } }`;
    expect((await gql(system.urls[0], document, moderation.case.person, warden)).decide.userErrors).toEqual([]);
  }
  expect(await seen()).toEqual([1, 1, 1, 1, 1, 1]);
  await decide('LIMIT');
  expect(await seen()).toEqual([0, 0, 0, 0, 0, 0]);
  expect(await fan.notifications()).toContain('MENTION trollkin');
  await decide('UNLIMIT');
  expect(await seen()).toEqual([1, 1, 1, 1, 1, 0]);
});

test('mutes and privacy settings are deleted with their account, and a replay builds the same rows', async () => {
  for (const handle of ['picky', 'seeker', 'no_shy', 'tired', 'wary'])
    await system.runOperation({ job: 'delete-user', arguments: { handle } }, quiet);
  const text = ['muted_words', 'mute_ends', 'privacy'].map((table) => `select from ${live}.${table}`).join(' union all ');
  await eventually(async () => (await system.node.readSide!.database.query({ text })).length === 0, 'no row is left');
  const { mutate } = await createUser('stays');
  for (const seconds of [9000, 8000]) {
    await mutate('muteWord', `word: "ünï" seconds: ${seconds}`);
    await mutate('mute', `handle: "pal" seconds: ${seconds}`);
    await mutate('changePrivacy', 'strangersApart: true');
  }
  expect(await system.runOperation({ job: 'replay', arguments: {} }, quiet)).toMatchObject({
    projections: [{ outcome: 'equal' }, { outcome: 'equal' }, { outcome: 'equal' }],
  });
});
