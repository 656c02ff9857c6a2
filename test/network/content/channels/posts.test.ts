import { join as joinPath } from 'node:path';
import { expect, test } from 'vitest';
import { Publisher } from '../../../../src/network/content/scheduled-posts/publisher.ts';
import { download } from '../../../support/images.ts';
import { quietOperation, type Member } from '../../../support/moderated-site.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { readZip } from '../../../support/zip.ts';
import { homeOf, notificationsOf, textsOf, useClubSite } from './club-site.ts';

const { site, caseOf, openClub } = useClubSite();
const postAs = async (user: Member, id: string, fields = 'text') => (await user.ask(`{ post(id: "${id}") { ${fields} } }`)).post;

test('a post reaches the members and nobody else, and its replies and edits stay in the channel', { tags: 'journey' }, async () => {
  const { id, manager, ann, ben, outsider, post, page } = await openClub('APPROVAL');
  await outsider.act('follow', `handle: "${ann.handle}"`);
  await outsider.act('setFollowOptions', `handle: "${ann.handle}" notify: true`);
  const quoted = await outsider.post('Public');
  const image = await ann.upload();
  const first = await post(ann, `Secret @${outsider.handle} #plan`, { media: [{ id: image.id }], quote: quoted.id, visibility: 'PUBLIC' });
  const reply = await ben.post('Agreed', { inReplyTo: first.id, visibility: 'PUBLIC' });
  await ann.act('editPost', `id: "${first.id}" text: "Plan @${outsider.handle} #plan"`);

  expect([first.visibility, await postAs(manager, reply.id, 'visibility channel { id }')]).toEqual([
    'CHANNEL',
    { visibility: 'CHANNEL', channel: { id } },
  ]);
  expect([await page(manager), await homeOf(manager)]).toEqual([
    ['Agreed', `Plan @${outsider.handle} #plan`],
    ['Agreed', `Plan @${outsider.handle} #plan`],
  ]);
  expect([await page(outsider), await homeOf(outsider), await postAs(outsider, first.id), await notificationsOf(outsider)]).toEqual([
    [],
    ['Public'],
    null,
    [],
  ]);
  expect((await download(first.media[0]!.url.split('?')[0]!)).status).toBe(404);
  expect(
    await manager.ask(
      `{ user(handle: "${ann.handle}") { postCount posts { edges { node { id } } } } hashtagTimeline(tag: "plan") { edges { node { id } } } }`,
    ),
  ).toEqual({
    user: { postCount: 0, posts: { edges: [{ node: { id: first.id } }] } },
    hashtagTimeline: { edges: [{ node: { id: first.id } }] },
  });
});

test('an open channel can be read by everyone, but written only by members, and its posts cannot be passed on', async () => {
  const { id, ann, ben, outsider, post } = await openClub('OPEN');
  const first = await post(ann, 'Hello');
  await ann.act('editPost', `id: "${first.id}" text: "Hello all"`);
  expect(await postAs(outsider, first.id, 'text visibility channel { id }')).toEqual({
    text: 'Hello all',
    visibility: 'CHANNEL',
    channel: { id },
  });
  await expect(post(outsider, 'Me too')).rejects.toThrow('not-a-channel-member');
  await expect(outsider.post('Me too', { inReplyTo: first.id })).rejects.toThrow('not-a-channel-member');
  await expect(ben.post('Look', { quote: first.id })).rejects.toThrow('post-closed');
  expect([await ben.act('repost', `id: "${first.id}"`), await ann.act('pin', `id: "${first.id}"`)]).toEqual(['post-closed', 'post-closed']);
  await expect(ben.post('Just us', { inReplyTo: first.id, visibility: 'FOLLOWERS' })).rejects.toThrow('channel-audience-differs');
  await expect(post(ben, 'Moved', { inReplyTo: (await ann.post('Elsewhere')).id })).rejects.toThrow('channel-audience-differs');
});

test('if only managers can post, members can still reply', async () => {
  const { manager, ann, post, page } = await openClub('APPROVAL', 'posting: MANAGERS');
  await expect(post(ann, 'News')).rejects.toThrow('not-a-channel-manager');
  await ann.post('Thanks', { inReplyTo: (await post(manager, 'News')).id });
  expect(await page(ann)).toEqual(['Thanks', 'News']);
});

test('an expelled member can only see, export and delete their own posts', async () => {
  const { manager, ann, ben, post, read, setRole } = await openClub('INVITATION', 'description: "Door code 1234"');
  const theirs = await post(manager, 'Minutes');
  const own = await post(ann, 'My idea', { commandId: 'idea' });
  const live = ann.listen<{ node: { text: string } }>(
    `homeTimeline(since: "${(await ann.ask('{ homeTimeline { pageInfo { position } } }')).homeTimeline.pageInfo.position}") { node { text } }`,
  );
  await post(manager, 'Before');
  await expect.poll(() => live.entries).toHaveLength(1);
  await setRole(ann, 'BANNED');
  expect([await read(ann, 'name'), await postAs(ann, own.id, 'channel { description }')]).toEqual([null, { channel: { description: '' } }]);
  expect(await postAs(ben, own.id, 'channel { description }')).toEqual({ channel: { description: 'Door code 1234' } });

  await post(manager, 'After');
  await ben.act('like', `id: "${own.id}"`);
  await ben.post('Gone at last', { inReplyTo: own.id });
  await ann.post('Alone');
  await expect.poll(() => live.entries.map(({ node }) => node.text)).toEqual(['Before', 'Alone']);
  expect([await homeOf(ann), await postAs(ann, theirs.id), await notificationsOf(ann)]).toEqual([['Alone'], null, []]);
  expect(await postAs(ann, own.id, 'likedBy { edges { cursor } } replies { edges { cursor } }')).toEqual({
    likedBy: { edges: [] },
    replies: { edges: [] },
  });
  expect(await ann.act('editPost', `id: "${own.id}" text: "Let me in"`)).toBe('channel-not-found');
  await expect(ann.post('Let me in', { inReplyTo: own.id })).rejects.toThrow('channel-not-found');
  expect((await post(ann, 'My idea', { commandId: 'idea' })).id, 'a retry returns the original').toBe(own.id);
  await expect(post(ann, 'Another', { commandId: 'another' })).rejects.toThrow('channel-not-found');

  const file = joinPath(await tempDir('channel'), 'export.zip');
  await site.system.runOperation({ job: 'export-user', arguments: { handle: ann.handle, file } }, quietOperation);
  expect([readZip(file, 'channel_posts.json').includes('My idea'), readZip(file, 'outbox.json').includes('My idea')]).toEqual([
    true,
    false,
  ]);

  const listOwn = async () => textsOf((await ann.ask('{ ownChannelPosts { edges { node { text } } } }')).ownChannelPosts);
  expect([await listOwn(), await ann.act('deletePost', `id: "${own.id}"`), await listOwn()]).toEqual([['My idea'], 'ok', []]);
});

test.for([
  { access: 'INVITATION', role: 'BANNED', refusal: 'channel-not-found', reacts: false },
  { access: 'APPROVAL', role: 'NONE', refusal: 'not-a-channel-member', reacts: false },
  { access: 'OPEN', role: 'BANNED', refusal: 'not-a-channel-member', reacts: false },
  { access: 'OPEN', role: 'NONE', refusal: 'not-a-channel-member', reacts: true },
] as const)('a former member no longer controls their threads ($access, $role)', async ({ access, role, refusal, reacts }) => {
  const { ann, ben, post, setRole } = await openClub(access);
  const { id } = await post(ann, 'Which day?', { poll: { options: ['Mon', 'Tue'], seconds: 3_600 } });
  const [hidden, shown] = [await ben.post('Neither', { inReplyTo: id }), await ben.post('Both', { inReplyTo: id })];
  expect([await ann.act('hideAnswer', `id: "${hidden.id}"`), await setRole(ann, role)]).toEqual(['ok', 'ok']);

  expect(await ann.act('setWhoMayAnswer', `id: "${id}" whoMayAnswer: NOBODY`)).toBe(refusal);
  expect([await ann.act('hideAnswer', `id: "${shown.id}"`), await ann.act('unhideAnswer', `id: "${hidden.id}"`)]).not.toContain('ok');
  const { hideAnswersOf } = await ann.ask(`mutation { hideAnswersOf(handle: "${ben.handle}") { count } }`);
  expect(hideAnswersOf.count).toBe(0);
  const expected = reacts ? 'ok' : refusal;
  expect([await ann.act('like', `id: "${id}"`), await ann.act('vote', `id: "${id}" choices: [0]`)]).toEqual([expected, expected]);
  expect([await ann.act('unlike', `id: "${id}"`), await ben.act('createPost', `text: "Open" inReplyTo: "${id}"`)]).toEqual(['ok', 'ok']);
});

test('managers pin and remove posts, and a removal shows nothing to staff', async () => {
  const { id, manager, ann, ben, outsider, post, page, read } = await openClub('APPROVAL');
  const since = (await ben.ask('{ homeTimeline { pageInfo { position } } }')).homeTimeline.pageInfo.position;
  const changes = () => ben.listen<{ id?: string }>(`homeTimelineChanges(since: "${since}") { __typename ... on PostRemoved { id } }`);
  const live = changes();
  const posts = [];
  for (const text of ['1', '2', '3', '4', '5', '6']) posts.push(await post(ann, text));
  const [first, last] = [`id: "${posts[0]!.id}"`, `id: "${posts[5]!.id}"`];
  for (const { id: postId } of posts.slice(0, 5)) await manager.act('pinChannelPost', `id: "${postId}"`);
  expect([await ann.act('pinChannelPost', last), await manager.act('pinChannelPost', last)]).toEqual([
    'not-a-channel-manager',
    'too-many-pins',
  ]);
  expect([await ben.act('removeChannelPost', first), await outsider.act('removeChannelPost', first)]).toEqual([
    'not-a-channel-manager',
    'post-not-found',
  ]);

  expect([await manager.act('removeChannelPost', first), await manager.act('removeChannelPost', first)]).toEqual(['ok', 'ok']);
  expect([await page(ben), await manager.act('pinChannelPost', last)]).toEqual([['6', '5', '4', '3', '2'], 'ok']);
  expect((await read(ben, 'pinnedPosts { text }')).pinnedPosts.map(({ text }: { text: string }) => text)).toEqual([
    '6',
    '5',
    '4',
    '3',
    '2',
  ]);
  expect(await read(outsider, 'pinnedPosts { text }')).toEqual({ pinnedPosts: [] });
  for (const stream of [live, changes()]) await expect.poll(() => stream.entries.map((entry) => entry.id)).toContain(posts[0]!.id);
  expect((await caseOf(site.mod, ann, 'person { history { kind } }')).person.history).toEqual([]);

  const refused = outsider.listen(`channelTimeline(id: "${id}") { cursor }`);
  await expect.poll(() => JSON.stringify(refused.failure ?? null)).toContain('BAD_USER_INPUT');
  const resumed = ben.listen<{ node: { text: string } }>(`channelTimeline(id: "${id}", since: "${since}") { node { text } }`);
  await post(ann, '7');
  await expect.poll(() => resumed.entries.map(({ node }) => node.text)).toEqual(['2', '3', '4', '5', '6', '7']);
});

test('staff read a post only after a report, which needs past access to the channel', async () => {
  const { id, ann, ben, outsider, post, setRole } = await openClub('APPROVAL');
  await outsider.act('follow', `handle: "${ann.handle}"`);
  const rude = await post(ann, `Rude to @${outsider.handle}`);
  await setRole(ben, 'NONE');
  const later = await post(ann, 'Later');
  const report = (user: Member, postId: string) => user.act('report', `postId: "${postId}" author: "${ann.handle}" reason: "Rude"`);
  const evidence = async () => (await caseOf(site.mod, ann, 'post { text channel { id } }', rude.id))?.post;
  expect([await report(outsider, rude.id), await report(ben, later.id), await evidence()]).toEqual([
    'post-not-found',
    'post-not-found',
    undefined,
  ]);
  expect([await report(ben, rude.id), await evidence()]).toEqual(['ok', { text: `Rude to @${outsider.handle}`, channel: { id } }]);
});

test('a member can be notified about new threads, and keep them out of Home', async () => {
  const { manager, ann, ben, outsider, act, read, post } = await openClub('APPROVAL');
  expect(await act(outsider, 'setChannelOptions', 'notify: true')).toBe('not-a-channel-member');
  await act(ann, 'setChannelOptions', 'notify: true hideFromHome: true');
  await ann.act('mute', `handle: "${ben.handle}"`);
  const since = (await ann.ask('{ homeTimeline { pageInfo { position } } }')).homeTimeline.pageInfo.position;
  const live = ann.listen<{ node: object }>(`notifications(since: "${since}") { node { kind } }`);
  await post(ann, 'Own');
  await post(ben, 'Muted');
  await manager.post('More', { inReplyTo: (await post(manager, 'News')).id });
  await post(manager, `For @${ann.handle}`);
  expect([await notificationsOf(ann), await homeOf(ann), await read(ann, 'viewerOptions { notify hideFromHome }')]).toEqual([
    ['MENTION', 'POST'],
    [],
    { viewerOptions: { notify: true, hideFromHome: true } },
  ]);
  await expect.poll(() => live.entries).toEqual([{ node: { kind: 'POST' } }, { node: { kind: 'MENTION' } }]);
});

test('a Mastodon app shows where a post was written, and its reply stays there', async () => {
  const { id, ann, ben, outsider, post, page } = await openClub('INVITATION');
  await post(ann, 'Hello');
  const [status] = await ben.app.get('timelines/home');
  expect(status).toMatchObject({ visibility: 'private', content: expect.stringContaining(`/channels/${id}">The &lt;Committee&gt;</a>`) });
  const reply = await ben.app.post('statuses', { status: 'Hi', in_reply_to_id: status.id, visibility: 'public' });
  await ben.app.put(`statuses/${reply.id}`, { status: 'Hi there' });
  expect([reply.visibility, await page(ann), await outsider.app.refusal('GET', `statuses/${reply.id}`)]).toEqual([
    'private',
    ['Hi there', 'Hello'],
    expect.stringMatching(/^404/),
  ]);
});

test('a scheduled post goes to its channel, unless its author has been removed', async () => {
  const { id, manager, ann, ben, page, setRole } = await openClub('APPROVAL');
  const at = Date.now() + 3_600_000;
  for (const user of [ann, ben]) {
    const { schedulePost } = await user.ask(
      `mutation { schedulePost(input: { text: "Draft", channel: "${id}" }, scheduledAt: "${new Date(at).toISOString()}") { scheduledPost { id } } }`,
    );
    await user.act('updateScheduledPost', `id: "${schedulePost.scheduledPost.id}" text: "By ${user.handle}"`);
  }
  await setRole(ben, 'NONE');
  const publisher = new Publisher(site.system.services);
  while ((await publisher.publishDue(at)) === 0);
  expect([await page(manager), await ben.ask('{ scheduledPosts { visibility channel { id } failure { code } } }')]).toEqual([
    [`By ${ann.handle}`],
    { scheduledPosts: [{ visibility: 'CHANNEL', channel: { id }, failure: { code: 'not-a-channel-member' } }] },
  ]);
});
