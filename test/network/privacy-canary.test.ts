import assert from 'node:assert/strict';
import { pino } from 'pino';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { WebSocket } from 'ws';
import { openCopyTarget } from '../../src/operations/log-copy/log-address.ts';
import { readCommits } from '../../src/operations/log-copy/read-commits.ts';
import { userIdOf } from '../../src/events/ids.ts';
import type { Handle } from '../../src/platform/handle.ts';
import { hashPassword } from '../../src/gateway/sessions/passwords.ts';
import { live } from '../../src/network/model/live-schema.ts';
import { streamKinds } from '../../src/api/mastodon/streaming/streams.ts';
import { freshData } from '../support/fresh-data.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { password } from '../support/lived-in/people.ts';
import { online, signUp } from '../support/people-online.ts';
import type { Online, Written } from '../support/people-online.ts';
import { upload } from '../support/pictures.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem } from '../support/whole-system.ts';
import type { WholeSystem } from '../support/whole-system.ts';
import { fieldsOf, pathsOf, walk } from './canary-walk.ts';
import type { Values } from './canary-walk.ts';

// Ada writes secrets, each with a word of its own, and everybody asks everything. The tests go on from each other.

/** Who may find which. The stranger has asked to follow, is in the talk, and is an operator. */
const mayFind: Readonly<Record<string, readonly string[]>> = {
  follower: ['canaryearly', 'canarynamed', 'canaryplain'],
  named: ['canaryletter', 'canarynamed'],
  former: [],
  stranger: [],
  nobody: [],
};

const settings = { operators: 'stranger', publicUrl: 'http://localhost' };
const logLines: string[] = [];
let system: WholeSystem;
let ada: Online;
let readers: Online[];
/** Open posts of the talk. */
let root: Written, answer: Written;
let since: string;
const closed: Written[] = [];
/** Ids, and the words that they stand for. */
const secretIds = new Map<string, string>();
let letter = { id: '0', number: '0', conversation: { id: '0' } };
let adaIds: { id: string; number: string };
const owned = new Map<string, { list: string; listNumber: string; tracker: string }>();
const walked = new Map<string, Map<string, string>>();

beforeAll(async () => {
  system = await startWholeSystem({ ...settings, logger: pino({ level: 'debug' }, { write: (line) => void logLines.push(line) }) });
  const [url] = system.urls;
  const [author, follower, named, former] = await signUp(url, 'ada', 'follower', 'named', 'former');
  // Nobody can sign up under the handle of an operator.
  const handle = 'stranger' as Handle;
  await system.node.commands.send(userIdOf(handle, system.node.log.namespace), {
    type: 'RegisterUser',
    handle,
    name: handle,
    passwordHash: await hashPassword(password),
  });
  const stranger = online(url, handle, await tokenOf(url, handle));
  [ada, readers] = [author, [follower, named, former, stranger, online(url, 'nobody')]];
  for (const person of [follower, former]) await person.act('follow', 'handle: "ada"');
  for (const person of [follower, named, former, stranger]) {
    const { made, launched } = await person.ask(`mutation { followTag(input: { tag: "moth" }) { position }
      made: createList(input: { title: "Friends" }) { list { id } } launched: launchTracker(input: { track: ["moth"] }) { tracker { id } } }`);
    await person.act('addToList', `id: "${made.list.id}", handle: "ada"`);
    const lists = (await (await fetch(`${url}/api/v1/lists`, { headers: { authorization: `Bearer ${person.token}` } })).json()) as {
      id: string;
    }[];
    owned.set(person.handle, { list: made.list.id, listNumber: lists[0]!.id, tracker: launched.tracker.id });
  }
  root = await stranger.post('An open moth');
  answer = await ada.post('An open answer', { inReplyTo: root.id });
  since = (await ada.ask('mutation { lockAccount { position } }')).lockAccount.position;
  const early = await whisper('canaryearly');
  for (const mark of ['like', 'bookmark']) assert.equal(await former.act(mark, `id: "${early.id}"`), undefined);
  const account = (await (await fetch(`${url}/api/v1/accounts/lookup?acct=ada`)).json()) as { id: string };
  adaIds = { id: (await ada.ask('{ viewer { id } }')).viewer.id, number: account.id };
});
afterAll(() => system?.stop());

const numberOf = ({ url }: Written) => url.split('/').at(-1)!;

async function whisper(word: string, more: object = {}, text = ''): Promise<Written> {
  const post = await ada.post(`${word} moth #moth #moth${word} ${text}`, { contentWarning: word, ...more });
  closed.push(post);
  for (const id of [post.id, post.url, ...post.media.map((picture) => picture.id)]) secretIds.set(id, word);
  return post;
}

function valuesFor({ handle }: Online): Values {
  const { list, listNumber, tracker } = owned.get(handle) ?? owned.get('follower')!;
  const posts = [root, answer, ...closed];
  const [ids, numbers] = [posts.map(({ id }) => id), [...posts.map(numberOf), letter.number]];
  const each = (names: string, values: Values[string]) => Object.fromEntries(names.split(' ').map((name) => [name, values]));
  return {
    ...each('id ids postId :tweet_id', ids),
    ...each(':id :number', numbers),
    ...each('handle with :handle :user_id :follower_id', ['ada']),
    ...each('text tag :tag :name :hashtag', ['moth']),
    ...each('list.id listTimeline.id', [list]),
    ...each('lists/:id list/:id', [listNumber]),
    ...each('tracker.id trackerId :tracker_id', [tracker]),
    ...each('* :part', ['none']),
    others: ['moth', ids.at(-1)!, numberOf(posts.at(-1)!)],
    'node.id': [...closed.map(({ id }) => id), letter.id],
    'threadChanges.id': [root.id],
    'message.id': [letter.id, letter.number],
    'conversation.id': [letter.conversation.id],
    'accounts/:id': [adaIds.number],
    'feed/:user_id': [handle],
    'media/:id': closed.flatMap(({ media }) => media.map(({ id }) => id)),
    ':variant': ['small'],
    url: closed.map(({ url }) => url),
  };
}

function questionsOf(reader: Online): string[] {
  const query = `q=moth&pinned=true&user_id=${adaIds.id}&${closed.map((post) => `id[]=${numberOf(post)}`).join('&')}`;
  return [...fieldsOf('Query', valuesFor(reader)), ...pathsOf(valuesFor(reader), query)];
}

/** An id that the question names is no news. */
function secretsIn(text: string, question = ''): string[] {
  const byId = [...secretIds].filter(([id]) => text.includes(id) && !question.includes(id.split('/').at(-1)!));
  return [...new Set([...(text.match(/canary[a-z]+/g) ?? []), ...byId.map(([, word]) => word)])].toSorted();
}

function leaksTo({ handle }: Online, answers: Iterable<readonly [string, string]>): string[] {
  return [...answers].flatMap(([question, text]) =>
    secretsIn(text, question).flatMap((word) => (mayFind[handle]!.includes(word) ? [] : `${word} to ${handle} by ${question}`)),
  );
}

/** To every stream of the Mastodon API. */
function listenAsApp(reader: Online) {
  const socket = new WebSocket(`${system.urls[0].replace('http', 'ws')}/api/v1/streaming?access_token=${reader.token}`);
  onTestFinished(() => socket.terminate());
  const [frames, list] = [[] as string[], owned.get(reader.handle)!.listNumber];
  socket.on('message', (frame: Buffer) => frames.push(frame.toString()));
  socket.on('open', () => {
    for (const stream of streamKinds) socket.send(JSON.stringify({ type: 'subscribe', stream, tag: 'moth', list }));
  });
  return { reader, frames };
}

test('no subscription pushes a secret to an outsider, live or when it resumes', async () => {
  const listen = (more: Values, isWanted: (field: string) => boolean) =>
    readers.flatMap((reader) => {
      const fields = fieldsOf('Subscription', { ...valuesFor(reader), ...more }).filter(isWanted);
      // What asks nothing about its viewer is executed once for all.
      const shared = `userTimeline(handle: "ada", since: "${more['since']![0]}") { node { id text } }`;
      return [...fields, shared].map((field) => ({ reader, field, pushed: reader.listen(field) }));
    });
  async function drain(streams: ReturnType<typeof listen>, word: string): Promise<void> {
    await Promise.all(streams.map(({ pushed }) => pushed.connected));
    await ada.post(`${word} moth #moth`, { visibility: 'PUBLIC', inReplyTo: answer.id });
    for (const { field, pushed } of streams)
      if (/^(user|public|hashtag)Timeline.*since.* text/.test(field))
        await eventually(() => JSON.stringify(pushed.entries).includes(word), field);
  }
  await system.caughtUp();
  const now = (await ada.ask('{ publicTimeline { pageInfo { position } } }')).publicTimeline.pageInfo.position;
  const apps = readers.filter(({ token }) => token).map(listenAsApp);
  const open = listen({ since: [now] }, (field) => !field.includes('since'));
  await drain(open, 'opening');

  await readers[2]!.act('unfollow', 'handle: "ada"');
  await readers[3]!.act('follow', 'handle: "ada"');
  const media = [{ id: (await upload(system.urls[0], ada.token!)).id, description: 'canaryplain' }];
  const plain = await whisper('canaryplain', { media, inReplyTo: answer.id, quote: root.id });
  await whisper('canarynamed', { poll: { options: ['canarynamed', 'no'], seconds: 3_600 } }, '@named');
  expect(await ada.act('pin', `id: "${plain.id}"`)).toBeUndefined();
  for (const { id } of closed.slice(0, 2))
    expect(await ada.act('editPost', `id: "${id}", text: "${secretIds.get(id)} anew moth #moth"`)).toBeUndefined();
  const send =
    'mutation { sendMessage(input: { to: ["named"], text: "canaryletter moth #moth @stranger" }) { message { id number conversation { id } } } }';
  letter = (await ada.ask(send)).sendMessage.message;
  secretIds.set(letter.id, 'canaryletter');

  const streams = [...open, ...listen({ since: [since] }, (field) => /since|ids/.test(field))];
  await drain(streams, 'ending');
  for (const { reader, frames } of apps) {
    await eventually(() => frames.join().includes('ending moth'), 'the app has the last post');
    await expect.poll(() => secretsIn(frames.join()), { message: reader.handle }).toEqual(mayFind[reader.handle]);
  }
  for (const reader of readers) {
    const own = streams.filter((stream) => stream.reader === reader);
    await expect
      .poll(() => secretsIn(JSON.stringify(own.map(({ pushed }) => pushed.entries))))
      .toEqual(expect.arrayContaining([...mayFind[reader.handle]!]));
    expect
      .soft(
        leaksTo(
          reader,
          own.map(({ field, pushed }) => [field, JSON.stringify(pushed.entries)]),
        ),
      )
      .toEqual([]);
    if (reader.handle === 'follower')
      expect(own.flatMap(({ field, pushed }) => (pushed.failure ? [field, pushed.failure] : []))).toEqual([]);
  }
});

test.for(Object.keys(mayFind))('queries, routes and log lines tell %s no more', async (name, { annotate }) => {
  await system.caughtUp();
  const reader = readers.find(({ handle }) => handle === name)!;
  const answers = await walk(system.urls[0], reader.token, questionsOf(reader));
  walked.set(reader.handle, answers);
  expect.soft(leaksTo(reader, answers)).toEqual([]);
  expect.soft(secretsIn([...answers.values()].join())).toEqual(mayFind[reader.handle]);
  await annotate(
    `${reader.handle}: ${answers.size} questions, ${[...answers.values()].filter((text) => secretsIn(text).length > 0).length} answers with a secret`,
  );
  expect(logLines).not.toEqual([]);
  expect(secretsIn(logLines.join())).toEqual([]);
});

/** What tells of the process, or of rows that no log has. */
const ofThisRun =
  /^(cluster|machineRoom|statistics|sessions|tracker|webPushKey|node.*on Run|\/metrics|\/readyz|\/rest\/(track|health|statistics)|\/api\/v.\/(instance$|apps))/;

/** What does not come from the log: the key for Web Push, the time of asking, and how many people have a session. */
const comparable = (text: string) => text.replaceAll(/"(public_key|updated_at|active_month|activeMonth)":[^,}]*/g, '');

test('in a world with other secrets, an outsider gets the same bytes', async () => {
  const { node } = system;
  const data = await freshData('other-world');
  const copy = await openCopyTarget({ engine: 'lmdb', directory: data }, node.log, {
    clock: node.clock,
    random: node.random,
    logger: node.logger,
  });
  await copy.begin();
  for await (const commits of readCommits(node.log, 'start', (await node.log.tail())!.position.commit, new AbortController().signal))
    await copy.append(JSON.parse(JSON.stringify(commits).replaceAll(/"canary[^"@]*/g, '"Quite another #matter ')));
  await copy.finish();
  await copy.close();
  const other = await startWholeSystem({ ...settings, data });
  onTestFinished(() => other.stop());
  await other.caughtUp();
  const here = walked.get('stranger')!;
  const there = await walk(
    other.urls[0],
    await tokenOf(other.urls[0], 'stranger'),
    [...here.keys()].filter((question) => !ofThisRun.test(question)),
  );
  for (const [question, text] of there) expect.soft(comparable(text), question).toBe(comparable(here.get(question)!));
});

test('the walk finds a leak that is made on purpose', async () => {
  await system.node.readSide!.database.query({ text: `update ${live}.posts set closed = false` });
  const nobody = readers.at(-1)!;
  const questions = questionsOf(nobody).filter((question) => /^(user|\/rest|\/@|\/api\/v1\/statuses)/.test(question));
  const leaks = leaksTo(nobody, await walk(system.urls[0], undefined, questions)).join('\n');
  for (const face of ['user(', '/rest/', '/@ada', '/api/v1/']) expect(leaks).toContain(`by ${face}`);
});
