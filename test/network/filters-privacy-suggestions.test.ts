import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { systemClock } from '../../src/platform/clock.ts';
import { startMuteExpiry } from '../../src/network/graph/filters/expiry.ts';
import { MutedWords } from '../../src/network/graph/filters/muted-words.ts';
import { live } from '../../src/network/model/live-schema.ts';
import type { UserId } from '../../src/events/ids.ts';
import { gql, gqlAnswer, register } from '../support/graphql-client.ts';
import { subscribeLive } from '../support/live-entries.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { password } from '../support/lived-in/people.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem } from '../support/whole-system.ts';
import type { WholeSystem } from '../support/whole-system.ts';

let system: WholeSystem;
const quiet = { signal: new AbortController().signal, report: () => undefined };
const settings = {
  livedIn: true,
  operators: 'warden',
  suggest: 'nobody_yet,greeter',
  rates: 'posts=99/30,mentions=99/12,unanswered=9/6,follows=99/12',
};

beforeAll(async () => void (system = await startWholeSystem(settings)));
afterAll(() => system?.stop());

/** Writes through one gateway, and reads through the other. */
async function person(handle: string) {
  const { token, userId } = await register(system.urls[0], handle);
  const attempt = (name: string, input: string, url = system.urls[0]) =>
    gqlAnswer(url, `mutation { done: ${name}(input: { ${input} }) { position userErrors { code } } }`, {}, token);
  const read = async (field: string) => (await system.caughtUp(), (await gql(system.urls[1], `{ it: ${field} }`, {}, token)).it);
  return {
    handle,
    token,
    id: userId as UserId,
    attempt,
    read,
    async does(name: string, input: string): Promise<string> {
      const answer = await attempt(name, input);
      expect(answer).toMatchObject({ errors: [], data: { done: { userErrors: [] } } });
      return answer.data.done.position;
    },
    posts: async (text: string, more = ''): Promise<string> =>
      (await gql(system.urls[0], `mutation { createPost(input: { text: "${text}" ${more} }) { post { id } } }`, {}, token)).createPost.post
        .id,
    texts: async (list: string) => nodesOf(await read(`${list} { edges { node { ... on Post { text } } } }`)).map(({ text }) => text),
    told: async (only = 'null') =>
      nodesOf(await read(`notifications(only: ${only}) { edges { node { kind actor { handle } } } }`)).map(
        ({ kind, actor }) => `${kind} ${actor.handle}`,
      ),
    hears: (field: string) =>
      subscribeLive(`${system.urls[1].replace('http', 'ws')}/graphql`, 'it', { query: `subscription { it: ${field} }` }, token).entries,
  };
}
type Person = Awaited<ReturnType<typeof person>>;
const people = <const Handles extends string[]>(...handles: Handles) =>
  Promise.all(handles.map(person)) as Promise<{ [At in keyof Handles]: Person }>;
const nodesOf = ({ edges }: { edges: { node: { text: string; kind: string; actor: { handle: string } } }[] }) =>
  edges.map(({ node }) => node);

async function rest({ token }: Person, method: string, path: string, body?: Record<string, string>) {
  const sent = { method, headers: { authorization: `Bearer ${token}` }, ...(body && { body: new URLSearchParams(body) }) };
  const response = await fetch(new URL(`/rest${path}`, system.urls[0]), sent);
  return { status: response.status, body: await response.json() };
}

describe('muted words', () => {
  test('hold in timelines, pushes, search, notifications and their count, until they are unmuted', async () => {
    const [reader, writer] = await people('reader', 'writer');
    const before = await reader.does('follow', 'handle: "writer"');
    const changes = reader.hears(`homeTimelineChanges(since: "${before}") { __typename }`);
    const since = await reader.does('muteWord', 'word: "Finale"');
    await eventually(() => changes.length, 'the home begins anew');
    const listen = () => [
      ...['homeTimeline(', 'publicTimeline(', 'hashtagTimeline(tag: "telly"'].map((list) =>
        reader.hears(`${list} since: "${since}") { node { text } }`),
      ),
      reader.hears(`notifications(since: "${since}") { node { post { text } } }`),
    ];
    const early = listen();
    const own = await reader.posts('my finale #telly');
    const muted = await writer.posts('@reader hush, the FINALÉ! #telly #finale');
    await writer.posts('hush #telly', `contentWarning: "finale" inReplyTo: "${own}"`);
    await writer.does('like', `id: "${own}"`);
    await writer.posts('@reader finales #telly');

    for (const pushed of [...early, ...listen()]) {
      await eventually(() => JSON.stringify(pushed).includes('finales'), 'the last post is pushed');
      expect(JSON.stringify(pushed)).not.toContain('hush');
    }
    for (const list of ['homeTimeline', 'publicTimeline(first: 2)', 'hashtagTimeline(tag: "telly")', 'search(text: "telly", type: POSTS)'])
      expect(await reader.texts(list), list).toEqual(['@reader finales #telly', 'my finale #telly']);
    expect(await reader.texts('search(text: "finale", type: HASHTAGS)')).toEqual([]);
    expect(await reader.told()).toEqual(['MENTION writer', 'LIKE writer']);
    expect(await reader.read('unreadNotifications')).toBe(2);
    expect(await reader.read(`post(id: "${muted}") { viewerMutedWords }`)).toEqual({ viewerMutedWords: ['Finale'] });

    const restarted = new MutedWords(system.node.readSide!.database, system.node.clock);
    await restarted.load((await system.node.log.tail())!.position);
    expect(restarted.rulesFor(reader.id)).toMatchObject({ words: [{ word: 'Finale' }] });

    await reader.does('unmuteWord', 'word: "FINALE"');
    expect(await reader.texts('homeTimeline')).toHaveLength(4);
    expect(await reader.read('unreadNotifications')).toBe(4);
  });

  test('what cannot work is refused, and there is a limit', async () => {
    const { id, attempt, does } = await person('picky');
    const refusalOf = async (word: string) => (await attempt('muteWord', `word: ${JSON.stringify(word)}`)).data.done.userErrors[0]?.code;
    for (const word of ['/a+/i', '.*', '(a+)+$', 'cat|dog', String.raw`\bcat`, 'idiot*'])
      expect(await refusalOf(word), word).toBe('word-is-expression');
    for (const word of ['', ' ', '?', '\u3164', 'a'.repeat(101), 'ﷺ'.repeat(100)]) expect(await refusalOf(word), word).toBe('word-invalid');
    expect((await attempt('muteWord', 'word: "a" seconds: 0')).errors[0]!.message).toContain('Omit it');
    await Promise.all(Array.from({ length: 195 }, (_, number) => system.node.commands.send(id, { type: 'MuteWord', word: `w${number}` })));
    for (const word of ['x', '猫', 'C++', '🤡', 'f*ck']) await does('muteWord', `word: "${word}"`);
    expect(await refusalOf('more')).toBe('too-many-muted-words');
    await does('muteWord', 'word: "X" seconds: 9000');
  });
});

test('mutes for a time end by themselves, unless they were renewed', async () => {
  const [tired, loud, louder] = await people('tired', 'loud', 'louder');
  for (const { handle, posts } of [loud, louder]) {
    await posts('@tired hey');
    expect(await rest(tired, 'POST', '/mutes', { user_id: handle, seconds: '60' })).toMatchObject({ body: { muted: true } });
    await rest(tired, 'POST', '/muted_words', { word: handle, seconds: '60' });
  }
  expect(await tired.told()).toEqual([]);
  const due = Date.parse((await tired.read('user(handle: "louder") { viewerMutesUntil }')).viewerMutesUntil);
  expect(due - Date.now()).toBeGreaterThan(30_000);
  await tired.does('mute', 'handle: "louder"');
  await tired.does('muteWord', 'word: "louder"');
  // As from a gateway that had read the ends before.
  await system.node.commands.send(tired.id, { type: 'UnmuteUser', otherId: louder.id, due });
  await system.node.commands.send(tired.id, { type: 'UnmuteWord', word: 'louder', due });

  const clock = {
    ...systemClock,
    now: () => Date.now() + 60_000,
    sleep: (ms: number, signal?: AbortSignal) => systemClock.sleep(ms / 100, signal),
  };
  onTestFinished(startMuteExpiry({ ...system.node, ...system.node.readSide!, clock, cluster: { nodes: () => [] } }));
  await eventually(async () => (await tired.read('mutedWords { word }')).length === 1, 'the time is up');
  expect(await tired.told()).toEqual(['MENTION loud']);
  expect((await rest(tired, 'GET', '/muted_words')).body).toEqual({ words: [{ word: 'louder' }] });
});

test('an edit brings a muted word into a post that was read before, and takes it out again', async () => {
  const [wary, fickle] = await people('wary', 'fickle');
  await wary.does('follow', 'handle: "fickle"');
  await wary.does('muteWord', 'word: "pelican"');
  const id = await fickle.posts('harmless');
  expect(await wary.texts('homeTimeline')).toEqual(['harmless']);
  await fickle.does('editPost', `id: "${id}" text: "the pelican did it"`);
  expect(await wary.texts('homeTimeline')).toEqual([]);
  await fickle.does('editPost', `id: "${id}" text: "sorry"`);
  expect(await wary.texts('homeTimeline')).toEqual(['sorry']);
});

test('notifications: strangers apart, mentions alone, and what is new', async () => {
  const [host, pal, passer] = await people('host', 'pal', 'passer');
  await host.does('follow', 'handle: "pal"');
  const id = await host.posts('hello');
  const since = await host.does('changePrivacy', 'strangersApart: true');
  const pushed = host.hears(`notifications(since: "${since}") { node { actor { handle } } }`);
  for (const each of [passer, pal]) {
    await each.posts('@host hi');
    await each.does('like', `id: "${id}"`);
  }
  expect(await host.told()).toEqual(['LIKE pal', 'MENTION pal']);
  expect(await host.told('MENTIONS')).toEqual(['MENTION pal']);
  expect(await host.told('STRANGERS')).toEqual(['LIKE passer', 'MENTION passer']);
  expect(await host.read('unreadNotifications')).toBe(2);
  expect(await host.told(`null, exceptGroups: ["LIKE-${id}"]`)).toEqual(['MENTION pal']);
  await eventually(() => pushed.length >= 2, 'two are pushed');
  expect(JSON.stringify(pushed)).not.toContain('passer');

  const opened = await host.read('notificationsReadUpTo');
  const { edges } = await host.read('notifications { edges { cursor } }');
  await gql(system.urls[0], `mutation { markNotificationsRead(upTo: "${edges[1].cursor}") { __typename } }`, {}, host.token);
  expect(nodesOf(await host.read(`notifications { edges { node { isNew was: isNew(since: "${opened}") } } }`))).toEqual([
    { isNew: true, was: true },
    { isNew: false, was: true },
  ]);
  await host.does('changePrivacy', 'strangersApart: false');
  expect(await host.told()).toHaveLength(4);
});

describe('rates', () => {
  const tooFast = { errors: [{ extensions: { code: 'RATE_LIMITED', retryAfterMs: expect.any(Number) } }] };

  test('of many posts at once only so many pass; all gateways know it, and a repeated one is answered', async () => {
    const spammer = await person('spammer');
    const first = await spammer.does('createPost', 'text: "buy" commandId: "first"');
    // Neither of these counts.
    await spammer.does('createPost', 'text: "buy" commandId: "first"');
    await spammer.attempt('createPost', 'text: ""');
    const answers = await Promise.all(Array.from({ length: 40 }, () => spammer.attempt('createPost', 'text: "buy"')));
    expect(answers.filter(({ errors }) => errors.length === 0)).toHaveLength(29);
    const elsewhere = async () => (await spammer.attempt('createPost', 'text: "buy"', system.urls[1])).errors[0];
    expect((await eventually(elsewhere, 'the other gateway refuses', 10_000, 50)).message).toMatch(
      /hourly limit for posts and reposts \(30\)/,
    );
    expect((await spammer.read('viewer { postCount }')).postCount).toBeLessThan(35);
    expect(await spammer.does('createPost', 'text: "buy" commandId: "first"')).toBe(first);
    expect((await rest(spammer, 'POST', '/tweet/spammer', { tweet: 'buy' })).status).toBe(429);
  });

  test('mentions, of one person who does not answer and of all; follows', async () => {
    const [pest, target] = await people('pest', 'target');
    let last = '';
    for (let count = 0; count < 6; count += 1) last = await pest.posts('@target hey');
    expect(await pest.attempt('createPost', `text: "and more" inReplyTo: "${last}"`)).toMatchObject(tooFast);
    expect(await pest.attempt('createPost', 'text: "@target hey"')).toMatchObject(tooFast);
    await target.posts('@pest yes?');
    await pest.posts('@target @a @b @c @d @e');
    expect(await pest.attempt('createPost', 'text: "@f"')).toMatchObject(tooFast);
    await pest.posts('to nobody');
    for (let count = 0; count < 12; count += 1) for (const name of ['follow', 'unfollow']) await pest.does(name, 'handle: "target"');
    expect(await pest.attempt('follow', 'handle: "target"')).toMatchObject(tooFast);
  });
});

const suggestedTo = async ({ read }: Person): Promise<string[]> =>
  (await read('suggestions(first: 100) { reason user { handle } }')).map(
    ({ reason, user }: { reason: string; user: Person }) => `${reason} ${user.handle}`,
  );

test('whom to follow: friends of friends, the chosen, the popular, and never the unwanted', async () => {
  const [seeker, one, two] = await people('seeker', 'friend1', 'friend2', 'by_one', 'by_both', 'greeter');
  const unwanted = await people('no_blocker', 'no_shy', 'no_ignored', 'no_muted', 'no_blocked', 'no_reported', 'no_asked');
  expect((await suggestedTo(seeker)).slice(0, 2)).toEqual(['CHOSEN greeter', expect.stringMatching(/^POPULAR/)]);
  expect((await gql(system.urls[0], '{ suggestions { reason } }')).suggestions).toHaveLength(10);
  for (const { handle } of [one, two]) await seeker.does('follow', `handle: "${handle}"`);
  for (const handle of ['by_one', 'by_both', 'seeker', 'friend2', ...unwanted.map((each) => each.handle)])
    await one.does('follow', `handle: "${handle}"`);
  await two.does('follow', 'handle: "by_both"');
  expect((await suggestedTo(seeker)).filter((each) => each.includes(' no_'))).toHaveLength(7);

  await unwanted[6].does('lockAccount', '');
  await seeker.does('follow', 'handle: "no_asked"');
  const [blocker, shy, ignored] = unwanted;
  await blocker.does('block', 'handle: "seeker"');
  await shy.does('changePrivacy', 'notSuggested: true');
  const unanswered = await ignored.posts('@seeker hello?');
  await seeker.does('mute', 'handle: "no_muted" seconds: 9000');
  await seeker.does('block', 'handle: "no_blocked"');
  await gql(system.urls[0], 'mutation { report(input: { handle: "no_reported", reason: "rude" }) { commandId } }', {}, seeker.token);
  const suggested = await suggestedTo(seeker);
  expect(suggested.slice(0, 3)).toEqual(['FRIENDS by_both', 'FRIENDS by_one', 'CHOSEN greeter']);
  expect(suggested.join()).not.toMatch(/ no_| seeker| friend/);
  expect((await rest(seeker, 'GET', '/suggestions?limit=1')).body).toMatchObject([{ name: 'by_both' }]);
  await seeker.does('like', `id: "${unanswered}"`);
  expect(await suggestedTo(seeker)).toContain('FRIENDS no_ignored');
});

test('who is limited reaches followers alone, and is neither found nor suggested', async () => {
  const [troll, fan, other] = await people('trollkin', 'fan', 'bystander');
  await system.runJob({ job: 'create-user', arguments: { handle: 'warden', password } }, quiet);
  const warden = await tokenOf(system.urls[0], 'warden');
  await fan.does('follow', 'handle: "trollkin"');
  await other.does('follow', 'handle: "fan"');
  await troll.posts('@fan @bystander #trollkin');
  await other.does('like', `id: "${await troll.posts('harmless')}"`);
  const seen = async () => [
    (await other.told()).length,
    (await other.told('STRANGERS')).length,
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
  expect(await fan.told()).toContain('MENTION trollkin');
  await decide('UNLIMIT');
  expect(await seen()).toEqual([1, 1, 1, 1, 1, 0]);
});

test('the rows go with their account, and a replay gives the same', async () => {
  for (const handle of ['picky', 'seeker', 'no_shy', 'tired', 'wary'])
    await system.runJob({ job: 'delete-user', arguments: { handle } }, quiet);
  const text = ['muted_words', 'mute_ends', 'privacy'].map((table) => `select from ${live}.${table}`).join(' union all ');
  await eventually(async () => (await system.node.readSide!.database.query({ text })).length === 0, 'no row is left');
  const { does } = await person('stays');
  for (const seconds of [9000, 8000]) {
    await does('muteWord', `word: "ünï" seconds: ${seconds}`);
    await does('mute', `handle: "pal" seconds: ${seconds}`);
    await does('changePrivacy', 'strangersApart: true');
  }
  expect(await system.runJob({ job: 'replay', arguments: {} }, quiet)).toMatchObject({
    projections: [{ outcome: 'equal' }, { outcome: 'equal' }],
  });
});
