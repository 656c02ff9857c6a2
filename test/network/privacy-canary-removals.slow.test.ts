import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { upload } from '../support/images.ts';
import { serverKey } from '../support/server-api.ts';
import { signUp, userClient, type CreatedPost, type UserClient } from '../support/user-client.ts';
import { readAll } from '../support/whole-log.ts';
import { feedValues, fieldsOf, forgetRoutes, pathsOf, walk, type Values } from './canary-walk.ts';
import { type WholeSystem, startWholeSystem } from '../support/whole-system.ts';
import { comparable, copyWith, processSpecific } from '../support/other-world.ts';
import { eventually } from '../support/wait-for.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { withoutUndo } from '../support/model/without-undo.ts';
import { register } from '../support/graphql-client.ts';
import { password } from '../support/lived-in/people.ts';

// The canary test for removed and restored posts. `fan` follows Ada, is in her channel, and has reacted to her posts in every way. Two of them
// are then removed (`canarygone`). Two more are removed and restored: a public one (`canaryback`), and one in the private channel (`canaryinside`).

const settings = { publicUrl: 'http://localhost', serverKeys: serverKey, rates: 'off' };
let system: WholeSystem;
let ada: UserClient, fan: UserClient;
let values: Values, requests: string[];

const act = async (user: UserClient, mutation: string, input: string) => expect(await user.act(mutation, input), mutation).toBeUndefined();
const canariesIn = (texts: Iterable<string>) => [...new Set([...texts].join().match(/canary[a-z]+/g))].toSorted();

beforeAll(async () => {
  forgetRoutes();
  system = await startWholeSystem(settings);
  const [url] = system.urls;
  const server = userClient(url, 'server', serverKey);
  [ada] = await signUp(url, 'ada');
  fan = userClient(url, 'fan', (await register(url, 'fan', password)).token);
  const channel = (await server.ask('mutation { createChannel(input: { name: "Club", access: APPROVAL }) { channel { id } } }'))
    .createChannel.channel.id;
  for (const user of ['ada', 'fan']) await act(server, 'setChannelRole', `id: "${channel}", user: "${user}", role: MEMBER`);
  await act(fan, 'follow', 'handle: "ada"');
  const root = await fan.post('An open moth');
  const since = (await ada.ask('{ publicTimeline { pageInfo { position } } }')).publicTimeline.pageInfo.position;

  const write = (word: string, more: object) => ada.post(`${word} moth #moth #moth${word} @fan`, more);
  const media = [{ id: (await upload(url, ada.token!)).id, description: 'canarygone' }];
  const gone = [
    await write('canarygone', { media, inReplyTo: root.id, quote: root.id }),
    await write('canarygone', { channel, poll: { options: ['canarygone', 'no'], seconds: 3_600 }, whoMayAnswer: 'MENTIONED' }),
  ];
  const back = [await write('canaryback', { quote: root.id }), await write('canaryinside', { channel })];
  await act(fan, 'vote', `id: "${gone[1]!.id}", choices: [0]`);
  await act(server, 'pinChannelPost', `id: "${gone[1]!.id}"`);
  await act(ada, 'pin', `id: "${gone[0]!.id}"`);
  for (const { id } of [gone[0]!, back[0]!]) await act(fan, 'repost', `id: "${id}"`);
  await fan.post('A quoted moth', { quote: gone[0]!.id });
  await act(ada, 'editPost', `id: "${gone[0]!.id}", text: "canarygone anew moth #moth @fan"`);
  const replies: CreatedPost[] = [];
  for (const { id } of [...gone, ...back]) {
    for (const reaction of ['like', 'bookmark']) await act(fan, reaction, `id: "${id}"`);
    replies.push(await fan.post('A reply', { inReplyTo: id }));
    await act(server, 'removePost', `id: "${id}", reason: "canaryreason"`);
  }
  for (const { id } of back) await act(server, 'restorePost', `id: "${id}"`);
  await system.caughtUp();

  const posts = [root, ...gone, ...back, replies[1]!];
  const numberOfUser = async (handle: string) =>
    ((await (await fetch(`${url}/api/v1/accounts/lookup?acct=${handle}`)).json()) as { id: string }).id;
  const each = (names: string, given: Values[string]) => Object.fromEntries(names.split(' ').map((name) => [name, given]));
  values = {
    ...each(
      'id ids :tweet_id',
      posts.map(({ id }) => id),
    ),
    ...each(
      ':id :number',
      posts.map((post) => post.url.split('/').at(-1)!),
    ),
    ...each('user.handle userTimeline.handle :handle :user_id', ['ada', 'fan']),
    ...each('channel.id channelTimeline.id search.channel channels/:id', [channel]),
    ...each('others text tag list.id listTimeline.id tracker.id message.id conversation.id channelCase.id', ['moth']),
    ...each('node.id', [gone[0]!.id]),
    'threadChanges.id': [root.id],
    'accounts/:id': [await numberOfUser('ada'), await numberOfUser('fan')],
    'media/:id': [media[0]!.id],
    ':variant': ['small'],
    ...feedValues([`channel: "${channel}"`]),
    'publicTimeline.includeChannels': [true],
    onlyMedia: [true],
    topic: ['moth'],
    url: gone.map((post) => post.url),
    since: [since],
  };
  requests = [...fieldsOf('Query', values), ...pathsOf(values, 'q=moth&pinned=true')];
});
afterAll(() => system?.stop());

test('a visitor finds only the public post that was restored', async () => {
  expect(canariesIn((await walk(system.urls[0], undefined, requests)).values())).toEqual(['canaryback']);
});

test('the author finds the removed posts and the reason, also in the export', async () => {
  for (const path of [/^removedPost\(/, /^removedPosts/, /^\/.*export/]) {
    const responses = await walk(
      system.urls[0],
      ada.token,
      requests.filter((request) => path.test(request)),
    );
    expect(canariesIn(responses.values()), String(path)).toEqual(expect.arrayContaining(['canarygone', 'canaryreason']));
  }
});

test('a reader cannot tell a removed post from a deleted one, or a restored post from one that was never removed', async () => {
  const commits = await readAll(system.node.log);
  const wanted = requests.filter((request) => !processSpecific.test(request));
  // The copy gets only the log, so it cannot know what the reactions have marked as read.
  await system.services.database.query({ text: 'delete from starling.thread_read_marks' });
  const original = await walk(system.urls[0], fan.token, requests);
  expect(canariesIn(original.values())).toEqual(['canaryback', 'canaryinside']);

  const other = await startWholeSystem({ ...settings, data: await copyWith(system.node, commits.map(withoutUndo(commits))) });
  onTestFinished(() => other.stop());
  await other.caughtUp();
  for (const [request, text] of await walk(other.urls[0], await tokenOf(other.urls[0], 'fan'), wanted))
    expect.soft(comparable(text), request).toBe(comparable(original.get(request)!));
});

test('a subscription that resumes from before the removals delivers only the restored posts', async () => {
  const streams = fieldsOf('Subscription', values)
    .filter((field) => /since|ids/.test(field))
    .map((field) => ({ field, subscription: fan.listen(field) }));
  await Promise.all(streams.map(({ subscription }) => subscription.connected));
  await ada.post('The last moth #moth');
  for (const { field, subscription } of streams)
    if (/^(home|hashtag)Timeline\(.* text/.test(field) && !/REMOTE|onlyMedia/.test(field))
      await eventually(() => JSON.stringify(subscription.entries).includes('The last'), field);
  expect(canariesIn(streams.map(({ subscription }) => JSON.stringify(subscription.entries)))).toEqual(['canaryback', 'canaryinside']);
});
