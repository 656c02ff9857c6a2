import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import { userIdOf, userStreamOf } from '../../../../src/events/ids.ts';
import type { Handle } from '../../../../src/platform/handle.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { live } from '../../../../src/network/model/live-schema.ts';
import { newPostId } from '../../../../src/network/model/post-id.ts';
import type { PostId } from '../../../../src/network/model/post-id.ts';
import { gql, gqlAnswer, register } from '../../../support/graphql-client.ts';
import { subscribeLive } from '../../../support/live-entries.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';
import type { WholeSystem } from '../../../support/whole-system.ts';

// Shaped by the document that asks for it.
// oxlint-disable-next-line typescript/no-explicit-any
type Data = Readonly<Record<string, any>>;

let system: WholeSystem;
beforeAll(async () => void (system = await startWholeSystem({ livedIn: true })));
afterAll(() => system?.stop());

let people = 0;

/** Writes through one gateway, and reads through the other. */
async function person() {
  const handle = `talker${people++}`;
  const { token, userId } = await register(system.urls[0], handle, 'correct horse');
  const ask = async (document: string) => (await system.caughtUp(), gql(system.urls[1], document, {}, token));
  const act = async (field: string, input: string, more = '') => {
    await system.caughtUp();
    return (await gql(system.urls[0], `mutation { ${field}(input: { ${input} }) { userErrors { code } ${more} } }`, {}, token))[field];
  };
  const tries = async (field: string, input: string) => (await act(field, input)).userErrors[0]?.code ?? 'ok';
  return {
    handle,
    token,
    id: userId as UserId,
    ask,
    tries,
    does: (field: string, id: string, more = '') => tries(field, `id: "${id}" ${more}`),
    relates: (field: string, other: { handle: string }) => tries(field, `handle: "${other.handle}"`),
    says: async (text: string, to?: string, more = ''): Promise<PostId> =>
      (await act('createPost', `text: "${text}" ${to ? `inReplyTo: "${to}"` : ''} ${more}`, 'post { id }')).post.id,
    sees: async (id: string, fields: string) => (await ask(`{ post(id: "${id}") { ${fields} } }`)).post,
    heard: async () => textsOf(await ask('{ notifications { edges { node { post { text } } } } }')).toReversed(),
    watches: (field: string) =>
      subscribeLive(`${system.urls[1].replace('http', 'ws')}/graphql`, 'it', { query: `subscription { it: ${field} }` }, token)
        .entries as Data[],
  };
}
const three = () => Promise.all([person(), person(), person()]);
const textsOf = (answer: unknown) => [...JSON.stringify(answer).matchAll(/"text":"(\w+)/g)].map(([, text]) => text);
const line = '{ deleted hidden post { text } }';
const wordOf = ({ deleted, hidden, post }: Data) => (deleted ? 'deleted' : `${hidden ? 'hidden ' : ''}${post?.text ?? 'unseen'}`);

async function append(user: UserId, ...events: [UserEvent, ...UserEvent[]]) {
  const { log, clock } = system.node;
  await log.append(userStreamOf(user), await log.head(userStreamOf(user)), { time: clock.now(), events });
}

test('who is quoted in an answer stays in the talk', async () => {
  const [maria, ama, hiro] = await three();
  const first = await maria.says('first');
  await ama.says('fourth', await hiro.says('third', await ama.says('second', first), `quote: "${first}"`));
  expect(await maria.heard()).toEqual(['second', 'third', 'fourth']);
});

test('lines of threads inside each other are refused as too complex', async () => {
  const query = '{ post(id: "x") { linesBelow(first: 500) { post { linesAbove { post { text } } } } } }';
  expect((await gqlAnswer(system.urls[0], query)).errors).toMatchObject([{ extensions: { code: 'QUERY_TOO_COMPLEX' } }]);
});

test('all who are in a talk hear of it, until they are taken out or leave', async () => {
  const [maria, ama, hiro] = await three();
  const { position } = (await maria.ask('{ notifications { pageInfo { position } } }')).notifications.pageInfo;
  const pushed = maria.watches(`notifications(since: "${position}") { node { kind } }`);
  const root = await maria.says('a');
  const b = await ama.says('b', root);
  await eventually(() => pushed.length, 'the first push');
  const c = await hiro.says('c', b);
  const d = await ama.says(`d @${maria.handle}`, c);
  const e = await hiro.says('e', d);
  await eventually(() => pushed.length === 4, 'all pushes');
  expect(pushed.map(({ node }) => node.kind)).toEqual(['REPLY', 'CONVERSATION', 'MENTION', 'CONVERSATION']);
  expect(await ama.sees(e, 'threadId to { id } othersInTalk { id }')).toEqual({
    threadId: root,
    to: [{ id: maria.id }],
    othersInTalk: [{ id: maria.id }],
  });
  await hiro.says('g', await ama.says('f', e, `without: ["${maria.id}"]`));
  await maria.does('leaveThread', c);
  await hiro.does('deletePost', c);
  await ama.says('h', e);
  await hiro.says(`i @${maria.handle}`, b);
  await hiro.does('like', root);
  expect(await maria.heard()).toEqual(['b', 'd', 'e']);
  await maria.does('rejoinThread', root);
  await ama.says('j', e);
  expect(await maria.heard()).toContain('j');
});

test('of fifty names twenty stay, first those who spoke', async () => {
  const [maria, ama, hiro] = await three();
  const handles = Array.from({ length: 50 }, (_, at) => `n_${at}` as Handle);
  for (const handle of handles)
    await append(userIdOf(handle, system.node.log.namespace), { type: 'UserRegistered', handle, name: handle, passwordHash: '-' });
  const root = await maria.says('a');
  const postId = newPostId(system.node.clock, system.node.random);
  await append(ama.id, { type: 'PostCreated', postId, text: `@${handles.join(' @')}`, inReplyTo: { postId: root, authorId: maria.id } });
  const { to } = await hiro.sees(await hiro.says('d', await hiro.says('c', postId)), 'to { id }');
  expect(to).toHaveLength(20);
  expect(to).toEqual(expect.arrayContaining([{ id: maria.id }, { id: ama.id }]));
});

test('answers go on beside a node of the released version, and are recognised afterwards', async () => {
  const [maria, ama, hiro] = await three();
  const b = await ama.says('b', await maria.says('a'));
  const { membership } = system.node;
  const understands = { events: 3, messages: 5 };
  const members = membership.members().map((member) => ({ ...member, understands }));
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(membership, 'members').mockReturnValue(members);
  vi.spyOn(membership, 'understood').mockReturnValue(understands);
  const c = await hiro.says('c', b, 'commandId: "once"');
  vi.restoreAllMocks();
  expect(await hiro.says('c', b, 'commandId: "once"')).toBe(c);
  expect(await hiro.sees(c, 'to { id }')).toEqual({ to: [] });
});

test('who may answer holds for the whole thread, and can be changed', async () => {
  const [[maria, followed, named], stranger] = [await three(), await person()];
  await maria.relates('follow', followed);
  const root = await maria.says(`a @${named.handle}`, undefined, 'whoMayAnswer: FOLLOWED');
  const b = await named.says('b', root, 'commandId: "b"');
  const answer = () =>
    Promise.all([maria, named, followed, stranger].map((each) => each.tries('createPost', `text: "x" inReplyTo: "${b}"`)));
  expect(await answer()).toEqual(['ok', 'ok', 'ok', 'answers-closed']);
  expect(await named.does('setWhoMayAnswer', b, 'whoMayAnswer: EVERYBODY')).toBe('not-your-thread');
  await expect(named.says('x', b, 'whoMayAnswer: NOBODY')).rejects.toThrow('first post');
  for (const [rule, count] of Object.entries({ EVERYBODY: 4, MENTIONED: 2, NOBODY: 1 })) {
    await maria.does('setWhoMayAnswer', b, `whoMayAnswer: ${rule}`);
    expect(await answer()).toEqual([0, 1, 2, 3].map((at) => (at < count ? 'ok' : 'answers-closed')));
  }
  expect(await named.says('b', root, 'commandId: "b"')).toBe(b);
  expect(await named.tries('createPost', `text: "c" inReplyTo: "${b}" commandId: "c"`)).toBe('answers-closed');

  // As from a gateway that had not heard of the change yet.
  const postId = newPostId(system.node.clock, system.node.random);
  await append(stranger.id, { type: 'PostCreated', postId, text: 'late', inReplyTo: { postId: root, authorId: maria.id } });
  const hidden = async () => textsOf((await maria.sees(root, `linesBelow ${line}`)).linesBelow.filter((each: Data) => each['hidden']));
  expect(await hidden()).toEqual(['late']);
  expect(await maria.heard()).not.toContain('late');
  await maria.does('unhideAnswer', postId);
  expect(await hidden()).toEqual([]);
});

test('a hidden answer can be opened, tells nobody, and is unhidden across a block', async () => {
  const [maria, ama, hiro] = await three();
  const root = await maria.says('a');
  const b = await ama.says('b', root);
  const c = await hiro.says('c', b);
  const d = await maria.says('d', c);
  const seenBy = async (who: typeof ama) => (await who.sees(root, `linesBelow ${line}`)).linesBelow.map(wordOf);
  for (const id of [root, b, c, d]) expect(await hiro.does('hideAnswer', id)).toBe('cannot-hide-answer');
  await maria.does('hideAnswer', c);
  expect(await ama.does('unhideAnswer', c)).toBe('cannot-hide-answer');
  expect(await ama.heard()).toEqual(['d']);
  await hiro.relates('block', maria);
  expect([await seenBy(ama), await seenBy(maria)]).toEqual([
    ['b', 'hidden c', 'd'],
    ['b', 'hidden unseen', 'd'],
  ]);
  expect(await maria.does('unhideAnswer', c)).toBe('ok');
  expect(await seenBy(ama)).toEqual(['b', 'c', 'd']);
  expect(await ama.ask(`mutation { hideAnswersOf(handle: "${hiro.handle}") { count } }`)).toEqual({ hideAnswersOf: { count: 1 } });
  expect(await seenBy(ama)).toEqual(['b', 'hidden c', 'd']);
});

test('a thread is pushed as it changes, and keeps its shape where posts go', async () => {
  const [maria, ama, hiro] = await three();
  const root = await maria.says('a');
  const b = await ama.says('b', root);
  const pushed = hiro.watches(`threadChanges(id: "${b}") { line ${line} }`);
  const next = async () => (
    await eventually(() => pushed.length, 'a push'),
    pushed.splice(0).map((each) => each['line'] && wordOf(each['line']))
  );
  expect(await next()).toEqual([null]);
  await maria.says('elsewhere', await maria.says('another'));
  const c = await ama.says('c', root);
  expect(await next()).toEqual(['c']);
  const d = await maria.says('d', b);
  expect(await next()).toEqual(['d']);
  await maria.does('hideAnswer', c);
  expect(await next()).toEqual(['hidden c']);
  await ama.does('deletePost', b);
  expect(await next()).toEqual(['deleted']);
  expect((await hiro.sees(root, `linesBelow ${line}`)).linesBelow.map(wordOf)).toEqual(['deleted', 'd', 'hidden c']);
  expect(textsOf(await hiro.sees(root, `linesBelow(first: 1, after: "${b}") ${line}`))).toEqual(['d']);
  expect((await hiro.sees(d, `linesAbove ${line}`)).linesAbove.map(wordOf)).toEqual(['a', 'deleted']);
  await hiro.relates('mute', ama);
  expect(await next()).toEqual([null]);
  await ama.says('e', d);
  expect(await next()).toEqual(['unseen']);
});

test('a page is grouped in the order of its talk', async () => {
  const [maria, ama, hiro] = await three();
  for (const other of [maria, ama]) await hiro.relates('follow', other);
  const grouped = async (range: string) =>
    (await hiro.ask(`{ homeTimeline(${range}) { grouped { startsGroup foldedIds node { text } } } }`)).homeTimeline.grouped
      .map(({ startsGroup, foldedIds, node }: Data) => `${startsGroup ? '|' : ''}${'.'.repeat(foldedIds.length)}${node.text}`)
      .join('');
  const root = await maria.says('1');
  await ama.says('x', root);
  await ama.says('y');
  let last = root;
  for (const text of '2345') last = await maria.says(text, last);
  expect(await grouped('first: 1')).toBe('|12345');
  await ama.says('z', last);
  expect(await grouped('first: 1')).toBe('|...45z');
  await hiro.does('repost', root);
  for (const range of ['first: 20', 'last: 20']) expect(await grouped(range)).toBe('|12345zx|y');
  await hiro.says('h', last);
  await hiro.relates('mute', maria);
  expect(await grouped('first: 1')).toBe('|h');
  await hiro.tries('muteWord', 'word: "spoiler"');
  await ama.says('i', await ama.says('spoiler'));
  expect(await grouped('first: 1')).toBe('|.i');
});

test('what a limited account writes reaches its followers alone', async () => {
  const [loud, fan, other] = await three();
  await fan.relates('follow', loud);
  await other.relates('follow', fan);
  const { position } = (await fan.ask('{ homeTimeline { pageInfo { position } } }')).homeTimeline.pageInfo;
  const fields = [
    'homeTimeline(',
    `userTimeline(handle: "${loud.handle}"`,
    `userTimeline(handle: "${fan.handle}"`,
    'publicTimeline(',
    'hashtagTimeline(tag: "din"',
  ];
  const watch = () => [fan, other].flatMap((who) => fields.map((field) => who.watches(`${field} since: "${position}") { node { text } }`)));
  const allHave = (streams: Data[][], text: string) => eventually(() => streams.every((each) => textsOf(each).includes(text)), text);
  const early = watch();
  const root = await fan.says('first #din');
  await loud.does('repost', root);
  await allHave(early, 'first');
  await append(loud.id, { type: 'AccountLimited' });
  const id = await loud.says('noise #din', root);
  await fan.does('repost', id);
  await loud.does('repost', await fan.says('last #din'));
  for (const streams of [early, watch()]) {
    await allHave(streams, 'last');
    expect(streams.map((each) => Number(textsOf(each).includes('noise'))).join('')).toBe('1110000000');
  }
  const page = '{ edges { node { text } } }';
  const shows = async (who: typeof fan, field: string) => textsOf(await who.ask(`{ ${field} }`)).includes('noise');
  const forFollowers = [
    // Memory gives pages by `first`, and PostgreSQL those by `last`.
    ...['first: 20', 'last: 20'].flatMap((range) => [
      `homeTimeline(${range}) ${page}`,
      ...[loud, fan].map(({ handle }) => `user(handle: "${handle}") { posts(${range}) ${page} }`),
    ]),
    ...[`replies ${page}`, 'thread { text }', `linesBelow ${line}`].map((field) => `post(id: "${root}") { ${field} }`),
    `post(id: "${id}") { text }`,
  ];
  const lists = [`publicTimeline ${page}`, `hashtagTimeline(tag: "din") ${page}`];
  for (const field of [...forFollowers, ...lists])
    expect([await shows(fan, field), await shows(other, field)], field).toEqual([!lists.includes(field), false]);
  await append(loud.id, { type: 'AccountUnlimited' });
  for (const field of [...forFollowers, ...lists]) expect(await shows(other, field), field).toBe(true);
});

test('REST answers, closes and hides', async () => {
  const [maria, ama] = [await person(), await person()];
  const post = async ({ token }: typeof ama, path: string, body: Record<string, string> = {}) => {
    const request = { method: 'POST', headers: { authorization: `Bearer ${token}` }, body: new URLSearchParams(body) };
    return (await (await fetch(`${system.urls[0]}/rest/${path}`, request)).json()) as Data;
  };
  const { tweet_id: root } = await post(maria, `tweet/${maria.id}`, { tweet: 'a', who_may_answer: 'nobody' });
  const answer = () => post(ama, `tweet/${ama.id}`, { tweet: 'b', in_reply_to: root });
  expect(await answer()).toMatchObject({ code: 'answers-closed' });
  expect(await post(maria, `answers/${root}`, { who_may_answer: 'cats' })).toMatchObject({ code: 'BAD_USER_INPUT' });
  await post(maria, `answers/${root}`, { who_may_answer: 'everybody' });
  await post(maria, `hidden_answer/${(await answer())['tweet_id']}`);
  expect(await (await fetch(`${system.urls[0]}/rest/answers/${root}`)).json()).toMatchObject([{ hidden: true, answer: { tweet: 'b' } }]);
});

test('an account goes in the middle of a talk; verify and replay agree with all of this', async () => {
  const [maria, ama, hiro] = await three();
  const root = await maria.says('a');
  const d = await ama.says('d', await hiro.says('c', await ama.says('b', root)));
  for (const field of ['hideAnswer', 'leaveThread']) await hiro.does(field, d);
  await hiro.tries('deleteAccount', 'password: "correct horse"');
  const { database } = system.node.readSide!;
  const text = `select from ${live}.absences where user_id = $1 and state = 'gone'`;
  await expect.poll(() => database.query({ text, values: [hiro.id] })).toHaveLength(1);
  await ama.says('e', d);
  await system.caughtUp();
  const quiet = { signal: new AbortController().signal, report: () => undefined };
  const { faults } = await verifySystem({ log: system.node.log, database }, { sample: { users: 1, seed: 1 } }, quiet);
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
  await system.runJob({ job: 'replay', arguments: {} }, quiet);
  expect((await maria.sees(root, `linesBelow ${line}`)).linesBelow.map(wordOf)).toEqual(['b', 'deleted', 'd', 'e']);
  expect(await maria.heard()).toEqual(['b', 'd', 'e']);
});
