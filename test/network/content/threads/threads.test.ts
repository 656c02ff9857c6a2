import { afterAll, beforeAll, expect, test } from 'vitest';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import { userIdOf, userStreamOf, type UserId } from '../../../../src/events/ids.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { newPostId, type PostId } from '../../../../src/network/model/values/post-id.ts';
import { gql, gqlResponse, register } from '../../../support/graphql-client.ts';
import { subscribeLive } from '../../../support/live-entries.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

// The shape depends on the GraphQL document.
// oxlint-disable-next-line typescript/no-explicit-any
type Data = Readonly<Record<string, any>>;

let system: WholeSystem;
beforeAll(async () => void (system = await startWholeSystem({ secondGateway: true, livedIn: true })));
afterAll(() => system?.stop());

let userCount = 0;

/** Writes through one gateway, and reads through the other. */
async function createUser() {
  const handle = `talker${userCount++}`;
  const { token, userId } = await register(system.urls[0], handle, 'correct horse');
  const ask = async (document: string) => (await system.caughtUp(), gql(system.urls[1], document, {}, token));
  const act = async (field: string, input: string, more = '') => {
    await system.caughtUp();
    return (await gql(system.urls[0], `mutation { ${field}(input: { ${input} }) { userErrors { code } ${more} } }`, {}, token))[field];
  };
  const mutate = async (field: string, input: string) => (await act(field, input)).userErrors[0]?.code ?? 'ok';
  return {
    handle,
    token,
    id: userId as UserId,
    ask,
    mutate,
    actOnPost: (field: string, id: string, more = '') => mutate(field, `id: "${id}" ${more}`),
    actOnUser: (field: string, other: { handle: string }) => mutate(field, `handle: "${other.handle}"`),
    post: async (text: string, to?: string, more = ''): Promise<PostId> =>
      (await act('createPost', `text: "${text}" ${to ? `inReplyTo: "${to}"` : ''} ${more}`, 'post { id }')).post.id,
    readPost: async (id: string, fields: string) => (await ask(`{ post(id: "${id}") { ${fields} } }`)).post,
    notifications: async () => textsOf(await ask('{ notifications { edges { node { post { text } } } } }')).toReversed(),
    subscribe: (field: string) =>
      subscribeLive(`${system.urls[1].replace('http', 'ws')}/graphql`, 'it', { query: `subscription { it: ${field} }` }, token)
        .entries as Data[],
  };
}
const threeUsers = () => Promise.all([createUser(), createUser(), createUser()]);
const textsOf = (data: unknown) => [...JSON.stringify(data).matchAll(/"text":"(\w+)/g)].map(([, text]) => text);
const line = '{ deleted hidden post { text } }';
const describeLine = ({ deleted, hidden, post }: Data) => (deleted ? 'deleted' : `${hidden ? 'hidden ' : ''}${post?.text ?? 'unseen'}`);

async function append(user: UserId, ...events: [UserEvent, ...UserEvent[]]) {
  const { log, clock } = system.node;
  await log.append(userStreamOf(user), await log.head(userStreamOf(user)), { time: clock.now(), events });
}

test('a user who is quoted in a reply remains a participant of the thread', async () => {
  const [maria, ama, hiro] = await threeUsers();
  const first = await maria.post('first');
  await ama.post('fourth', await hiro.post('third', await ama.post('second', first), `quote: "${first}"`));
  expect(await maria.notifications()).toEqual(['second', 'third', 'fourth']);
});

test('nested thread queries are rejected as too complex', async () => {
  const query = '{ post(id: "x") { linesBelow(first: 500) { post { linesAbove { post { text } } } } } }';
  expect((await gqlResponse(system.urls[0], query)).errors).toMatchObject([{ extensions: { code: 'QUERY_TOO_COMPLEX' } }]);
});

test('participants are notified about replies until they are excluded or leave the thread', { tags: 'journey' }, async () => {
  const [maria, ama, hiro] = await threeUsers();
  const { position } = (await maria.ask('{ notifications { pageInfo { position } } }')).notifications.pageInfo;
  const received = maria.subscribe(`notifications(since: "${position}") { node { kind } }`);
  const root = await maria.post('a');
  const b = await ama.post('b', root);
  await eventually(() => received.length, 'the first notification');
  const c = await hiro.post('c', b);
  const d = await ama.post(`d @${maria.handle}`, c);
  const e = await hiro.post('e', d);
  await eventually(() => received.length === 4, 'all notifications');
  expect(received.map(({ node }) => node.kind)).toEqual(['REPLY', 'CONVERSATION', 'MENTION', 'CONVERSATION']);
  expect(await ama.readPost(e, 'threadId to { id } othersInTalk { id }')).toEqual({
    threadId: root,
    to: [{ id: maria.id }],
    othersInTalk: [{ id: maria.id }],
  });
  await hiro.post('g', await ama.post('f', e, `without: ["${maria.id}"]`));
  await maria.actOnPost('leaveThread', c);
  await hiro.actOnPost('deletePost', c);
  await ama.post('h', e);
  await hiro.post(`i @${maria.handle}`, b);
  await hiro.actOnPost('like', root);
  expect(await maria.notifications()).toEqual(['b', 'd', 'e']);
  await maria.actOnPost('rejoinThread', root);
  await ama.post('j', e);
  expect(await maria.notifications()).toContain('j');
});

test('a reply notifies at most 20 participants, and prefers those who posted in the thread', async () => {
  const [maria, ama, hiro] = await threeUsers();
  const handles = Array.from({ length: 50 }, (_, at) => `n_${at}` as AccountKey);
  for (const handle of handles)
    await append(userIdOf(handle, system.node.log.namespace), { type: 'UserRegistered', handle, name: handle, passwordHash: '-' });
  const root = await maria.post('a');
  const postId = newPostId(system.node.clock, system.node.random);
  await append(ama.id, { type: 'PostCreated', postId, text: `@${handles.join(' @')}`, inReplyTo: { postId: root, authorId: maria.id } });
  const { to } = await hiro.readPost(await hiro.post('d', await hiro.post('c', postId)), 'to { id }');
  expect(to).toHaveLength(20);
  expect(to).toEqual(expect.arrayContaining([{ id: maria.id }, { id: ama.id }]));
});

test('reply controls apply to the whole thread, and can be changed', { tags: 'journey' }, async () => {
  const [[maria, followed, mentioned], stranger] = [await threeUsers(), await createUser()];
  await maria.actOnUser('follow', followed);
  const root = await maria.post(`a @${mentioned.handle}`, undefined, 'whoMayAnswer: FOLLOWED');
  const b = await mentioned.post('b', root, 'commandId: "b"');
  const reply = () =>
    Promise.all([maria, mentioned, followed, stranger].map((each) => each.mutate('createPost', `text: "x" inReplyTo: "${b}"`)));
  expect(await reply()).toEqual(['ok', 'ok', 'ok', 'answers-closed']);
  expect(await mentioned.actOnPost('setWhoMayAnswer', b, 'whoMayAnswer: EVERYBODY')).toBe('not-your-thread');
  await expect(mentioned.post('x', b, 'whoMayAnswer: NOBODY')).rejects.toThrow('first post');
  for (const [rule, count] of Object.entries({ EVERYBODY: 4, MENTIONED: 2, NOBODY: 1 })) {
    await maria.actOnPost('setWhoMayAnswer', b, `whoMayAnswer: ${rule}`);
    expect(await reply()).toEqual([0, 1, 2, 3].map((at) => (at < count ? 'ok' : 'answers-closed')));
  }
  expect(await mentioned.post('b', root, 'commandId: "b"')).toBe(b);
  expect(await mentioned.mutate('createPost', `text: "c" inReplyTo: "${b}" commandId: "c"`)).toBe('answers-closed');

  // Simulate a gateway that has not seen the new rule yet.
  const postId = newPostId(system.node.clock, system.node.random);
  await append(stranger.id, { type: 'PostCreated', postId, text: 'late', inReplyTo: { postId: root, authorId: maria.id } });
  const hidden = async () => textsOf((await maria.readPost(root, `linesBelow ${line}`)).linesBelow.filter((each: Data) => each['hidden']));
  expect(await hidden()).toEqual(['late']);
  expect(await maria.notifications()).not.toContain('late');
  await maria.actOnPost('unhideAnswer', postId);
  expect(await hidden()).toEqual([]);
});

test('a hidden reply stays readable, notifies nobody, and can be unhidden despite a block', async () => {
  const [maria, ama, hiro] = await threeUsers();
  const root = await maria.post('a');
  const b = await ama.post('b', root);
  const c = await hiro.post('c', b);
  const d = await maria.post('d', c);
  const seenBy = async (user: typeof ama) => (await user.readPost(root, `linesBelow ${line}`)).linesBelow.map(describeLine);
  for (const id of [root, b, c, d]) expect(await hiro.actOnPost('hideAnswer', id)).toBe('cannot-hide-answer');
  await maria.actOnPost('hideAnswer', c);
  expect(await ama.actOnPost('unhideAnswer', c)).toBe('cannot-hide-answer');
  expect(await ama.notifications()).toEqual(['d']);
  await hiro.actOnUser('block', maria);
  expect([await seenBy(ama), await seenBy(maria)]).toEqual([
    ['b', 'hidden c', 'd'],
    ['b', 'hidden unseen', 'd'],
  ]);
  expect(await maria.actOnPost('unhideAnswer', c)).toBe('ok');
  expect(await seenBy(ama)).toEqual(['b', 'c', 'd']);
  expect(await ama.ask(`mutation { hideAnswersOf(handle: "${hiro.handle}") { count } }`)).toEqual({ hideAnswersOf: { count: 1 } });
  expect(await seenBy(ama)).toEqual(['b', 'hidden c', 'd']);
});

test('subscribers receive changes to a thread, which keeps its structure when posts are deleted', async () => {
  const [maria, ama, hiro] = await threeUsers();
  const root = await maria.post('a');
  const b = await ama.post('b', root);
  const received = hiro.subscribe(`threadChanges(id: "${b}") { line ${line} }`);
  const next = async () => (
    await eventually(() => received.length, 'a subscription event'),
    received.splice(0).map((each) => each['line'] && describeLine(each['line']))
  );
  expect(await next()).toEqual([null]);
  await maria.post('elsewhere', await maria.post('another'));
  const c = await ama.post('c', root);
  expect(await next()).toEqual(['c']);
  const d = await maria.post('d', b);
  expect(await next()).toEqual(['d']);
  await maria.actOnPost('hideAnswer', c);
  expect(await next()).toEqual(['hidden c']);
  await ama.actOnPost('deletePost', b);
  expect(await next()).toEqual(['deleted']);
  expect((await hiro.readPost(root, `linesBelow ${line}`)).linesBelow.map(describeLine)).toEqual(['deleted', 'd', 'hidden c']);
  expect(textsOf(await hiro.readPost(root, `linesBelow(first: 1, after: "${b}") ${line}`))).toEqual(['d']);
  expect((await hiro.readPost(d, `linesAbove ${line}`)).linesAbove.map(describeLine)).toEqual(['a', 'deleted']);
  await hiro.actOnUser('mute', ama);
  expect(await next()).toEqual([null]);
  await ama.post('e', d);
  expect(await next()).toEqual(['unseen']);
});

test('a page is grouped by thread, in reading order', async () => {
  const [maria, ama, hiro] = await threeUsers();
  for (const other of [maria, ama]) await hiro.actOnUser('follow', other);
  const grouped = async (range: string) =>
    (await hiro.ask(`{ homeTimeline(${range}) { grouped { startsGroup foldedIds node { text } } } }`)).homeTimeline.grouped
      .map(({ startsGroup, foldedIds, node }: Data) => `${startsGroup ? '|' : ''}${'.'.repeat(foldedIds.length)}${node.text}`)
      .join('');
  const root = await maria.post('1');
  await ama.post('x', root);
  await ama.post('y');
  let last = root;
  for (const text of '2345') last = await maria.post(text, last);
  expect(await grouped('first: 1')).toBe('|12345');
  await ama.post('z', last);
  expect(await grouped('first: 1')).toBe('|...45z');
  await hiro.actOnPost('repost', root);
  for (const range of ['first: 20', 'last: 20']) expect(await grouped(range)).toBe('|12345zx|y');
  await hiro.post('h', last);
  await hiro.actOnUser('mute', maria);
  expect(await grouped('first: 1')).toBe('|h');
  await hiro.mutate('muteWord', 'word: "spoiler"');
  await ama.post('i', await ama.post('spoiler'));
  expect(await grouped('first: 1')).toBe('|.i');
});

test('the posts of a limited account reach only its followers', async () => {
  const [loud, fan, other] = await threeUsers();
  await fan.actOnUser('follow', loud);
  await other.actOnUser('follow', fan);
  const { position } = (await fan.ask('{ homeTimeline { pageInfo { position } } }')).homeTimeline.pageInfo;
  const fields = [
    'homeTimeline(',
    `userTimeline(handle: "${loud.handle}"`,
    `userTimeline(handle: "${fan.handle}"`,
    'publicTimeline(',
    'hashtagTimeline(tag: "din"',
  ];
  const watch = () =>
    [fan, other].flatMap((user) => fields.map((field) => user.subscribe(`${field} since: "${position}") { node { text } }`)));
  const allHave = (streams: Data[][], text: string) => eventually(() => streams.every((each) => textsOf(each).includes(text)), text);
  const early = watch();
  const root = await fan.post('first #din');
  await loud.actOnPost('repost', root);
  await allHave(early, 'first');
  await append(loud.id, { type: 'AccountLimited' });
  const id = await loud.post('noise #din', root);
  await fan.actOnPost('repost', id);
  await loud.actOnPost('repost', await fan.post('last #din'));
  for (const streams of [early, watch()]) {
    await allHave(streams, 'last');
    expect(streams.map((each) => Number(textsOf(each).includes('noise'))).join('')).toBe('1110000000');
  }
  const page = '{ edges { node { text } } }';
  const shows = async (user: typeof fan, field: string) => textsOf(await user.ask(`{ ${field} }`)).includes('noise');
  const forFollowers = [
    // `first` is served from memory, and `last` from PostgreSQL.
    ...['first: 20', 'last: 20'].flatMap((range) => [
      `homeTimeline(${range}) ${page}`,
      ...[loud, fan].map(({ handle }) => `user(handle: "${handle}") { posts(${range}) ${page} }`),
    ]),
    ...[`replies ${page}`, `linesBelow ${line}`].map((field) => `post(id: "${root}") { ${field} }`),
    `post(id: "${id}") { text }`,
  ];
  const lists = [`publicTimeline ${page}`, `hashtagTimeline(tag: "din") ${page}`];
  for (const field of [...forFollowers, ...lists])
    expect([await shows(fan, field), await shows(other, field)], field).toEqual([!lists.includes(field), false]);
  await append(loud.id, { type: 'AccountUnlimited' });
  for (const field of [...forFollowers, ...lists]) expect(await shows(other, field), field).toBe(true);
});

test('the REST API supports replies, reply controls and hiding replies', async () => {
  const [maria, ama] = [await createUser(), await createUser()];
  const post = async ({ token }: typeof ama, path: string, body: Record<string, string> = {}) => {
    const request = { method: 'POST', headers: { authorization: `Bearer ${token}` }, body: new URLSearchParams(body) };
    return (await (await fetch(`${system.urls[0]}/rest/${path}`, request)).json()) as Data;
  };
  const { tweet_id: root } = await post(maria, `tweet/${maria.id}`, { tweet: 'a', who_may_answer: 'nobody' });
  const reply = () => post(ama, `tweet/${ama.id}`, { tweet: 'b', in_reply_to: root });
  expect(await reply()).toMatchObject({ code: 'answers-closed' });
  expect(await post(maria, `answers/${root}`, { who_may_answer: 'cats' })).toMatchObject({ code: 'BAD_USER_INPUT' });
  await post(maria, `answers/${root}`, { who_may_answer: 'everybody' });
  await post(maria, `hidden_answer/${(await reply())['tweet_id']}`);
  expect(await (await fetch(`${system.urls[0]}/rest/answers/${root}`)).json()).toMatchObject([{ hidden: true, answer: { tweet: 'b' } }]);
});

test('a thread survives the deletion of a participant’s account, and passes verify and a replay', async () => {
  const [maria, ama, hiro] = await threeUsers();
  const root = await maria.post('a');
  const d = await ama.post('d', await hiro.post('c', await ama.post('b', root)));
  for (const field of ['hideAnswer', 'leaveThread']) await hiro.actOnPost(field, d);
  await hiro.mutate('deleteAccount', 'password: "correct horse"');
  const { database } = system.node.readSide!;
  const text = `select from ${live}.absences where user_id = $1 and state = 'gone'`;
  await expect.poll(() => database.query({ text, values: [hiro.id] })).toHaveLength(1);
  await ama.post('e', d);
  await system.caughtUp();
  const quiet = { signal: new AbortController().signal, report: () => undefined };
  const { faults } = await verifySystem({ log: system.node.log, database }, { sample: { users: 1, seed: 1 } }, quiet);
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
  await system.runOperation({ job: 'replay', arguments: {} }, quiet);
  expect((await maria.readPost(root, `linesBelow ${line}`)).linesBelow.map(describeLine)).toEqual(['b', 'deleted', 'd', 'e']);
  expect(await maria.notifications()).toEqual(['b', 'd', 'e']);
});

// This test comes last, because it damages the read model.
test('the recipients of a reply do not depend on the notifications table', async () => {
  const [[maria, ama, hiro], [quoted, named, newcomer]] = [await threeUsers(), await threeUsers()];
  const [deleted, suspended, blocked] = await threeUsers();
  const root = await maria.post(`a ${[named, deleted, suspended, blocked].map(({ handle }) => `@${handle}`).join(' ')}`);
  const c = await hiro.post('c', await ama.post('b', root), `quote: "${await quoted.post('q')}"`);
  await append(quoted.id, { type: 'QuoteRevoked', postId: c });
  await append(suspended.id, { type: 'AccountSuspended' });
  await deleted.mutate('deleteAccount', 'password: "correct horse"');
  await blocked.actOnUser('block', newcomer);
  const recipientsOfReply = async () => {
    await system.caughtUp();
    await system.node.readSide!.database.query({ text: `delete from ${live}.notifications` });
    return (await maria.readPost(await newcomer.post('d', c), 'to { id }')).to.map(({ id }: Data) => id);
  };
  const expected = [maria.id, ama.id, quoted.id, named.id];
  expect(await recipientsOfReply()).toEqual(expected.toSorted());
  await append(suspended.id, { type: 'AccountRestored' });
  expect(await recipientsOfReply()).toEqual([...expected, suspended.id].toSorted());
});
