import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { extractZip } from '../../../support/zip.ts';
import { download } from '../../../support/images.ts';
import { quietOperation, type Member } from '../../../support/moderated-site.ts';
import { ensureUser, gqlAs, serverKey } from '../../../support/server-api.ts';
import { readAll } from '../../../support/whole-log.ts';
import { homeOf, notificationsOf, textsOf, useClubSite } from '../channels/club-site.ts';
import type { ErasureSummary } from '../../../../src/operations/erase/summary.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { limits } from '../../../../src/config/limits.ts';
import { removalExpiry } from '../../../../src/network/content/removals/jobs.ts';
import { readReports } from '../../../../src/network/moderation/reports/queries.ts';
import { runOnce } from '../../../support/run-job.ts';
import { sweep } from '../../../../src/network/instance/media/sweeper.ts';
import { userClient } from '../../../support/user-client.ts';
import { daysAgo } from '../../../support/redacted-copy.ts';
import { newPostId } from '../../../../src/network/model/values/post-id.ts';

const { site, join, decide, caseOf, openClub } = useClubSite({ serverKeys: serverKey, rates: 'off' });

type Actor = Pick<Member, 'act' | 'ask'>;
type Post = { readonly id: string };

const serverClient = () => userClient(site.system.urls[0], 'server', serverKey);
const server: Actor = {
  ask: (...request) => serverClient().ask(...request),
  async act(mutation, input = '') {
    const code = await serverClient().act(mutation, input);
    await site.system.caughtUp();
    return code ?? 'ok';
  },
};

const on = (user: Actor, mutation: string, { id }: Post, more = '') => user.act(mutation, `id: "${id}" ${more}`);
const postAs = async (user: Actor, { id }: Post, fields = 'text') => (await user.ask(`{ post(id: "${id}") { ${fields} } }`)).post;
const removedAs = async (user: Actor, { id }: Post, fields = 'text') =>
  (await user.ask(`{ removedPost(id: "${id}") { ${fields} } }`)).removedPost;
const operate = (job: string, input: object = {}) => site.system.runOperation({ job, arguments: input } as never, quietOperation);
const isInLog = async (word: string) => JSON.stringify(await readAll(site.system.node.log)).includes(word);

async function appeal(author: Member, granted: boolean): Promise<void> {
  const decision = `decisionId: "${(await caseOf(site.mod, author, 'person { lastDecision }')).person.lastDecision}"`;
  expect(await author.act('appeal', `${decision} words: "A mistake"`)).toBe('ok');
  expect(await site.mod2.act('answerAppeal', `${decision} handle: "${author.handle}" granted: ${granted}`)).toBe('ok');
}

test('a restored post is back at its place with all that belongs to it, and notifies no reader again', { tags: 'journey' }, async () => {
  const [author, fan, reader] = await Promise.all([join(), join(), join()]);
  await reader.act('follow', `handle: "${fan.handle}"`);
  const parent = await fan.post('Before');
  const media = [{ id: (await author.upload()).id }];
  const post = await author.post(`Heron #heron @${reader.handle}`, { media, inReplyTo: parent.id, quote: parent.id });
  await on(author, 'editPost', post, `text: "Gray heron #heron @${reader.handle}"`);
  for (const reaction of ['like', 'repost', 'bookmark']) await on(fan, reaction, post);
  await reader.post('A reply', { inReplyTo: post.id });
  await fan.post('After');
  const list = '{ edges { cursor node { id } } }';
  const observe = async () => ({
    post: await postAs(fan, post, 'url text likeCount repostCount replyCount viewerLikes media { url }'),
    parent: await postAs(reader, parent, 'replyCount quoteCount'),
    image: (await download(post.media[0]!.url)).status,
    lists: await reader.ask(`{ homeTimeline ${list} publicTimeline ${list} hashtagTimeline(tag: "heron") ${list} notifications ${list}
      search(type: POSTS, text: "heron") { edges { node { ... on Post { id } } } } user(handle: "${author.handle}") { postCount } }`),
    notified: [await notificationsOf(fan), (await notificationsOf(author)).filter((kind) => kind !== 'POST_RESTORED')],
  });
  const before = await observe();
  expect(before).toMatchObject({ post: { likeCount: 1, replyCount: 1 }, parent: { replyCount: 1, quoteCount: 1 }, image: 200 });

  expect(await on(server, 'removePost', post, 'reason: "Not yours"')).toBe('ok');
  const during = await observe();
  expect(during).toMatchObject({
    post: null,
    parent: { replyCount: 0, quoteCount: 0 },
    image: 404,
    notified: [
      ['CONVERSATION', 'FOLLOW'],
      ['POST_REMOVED', 'REPLY'],
    ],
  });
  expect(JSON.stringify(during.lists)).not.toContain(post.id);
  expect((await author.ask(`{ removedPost(url: "${post.url}") { reason removedBy media { url } } }`)).removedPost).toEqual({
    reason: 'Not yours',
    removedBy: 'SERVER',
    media: [],
  });
  expect((await download((await removedAs(server, post, 'media { url }')).media[0].url)).status).toBe(200);
  expect(await on(author, 'editPost', post, 'text: "Sneaky"')).toBe('post-not-found');

  expect([await on(server, 'restorePost', post), await on(server, 'restorePost', post)]).toEqual(['ok', 'ok']);
  expect(await observe()).toEqual(before);
  expect(await on(author, 'editPost', post, 'text: "Edited again"')).toBe('ok');
});

test('only its author and those who may restore a post can read it, and a higher authority takes a removal over', async () => {
  const { manager, ann, ben, post } = await openClub('APPROVAL');
  const spam = await post(ann, 'Spam');
  await ben.act('report', `postId: "${spam.id}" reason: "Spam"`);
  const viewers = Object.entries({ manager, ann, ben, server, mod: site.mod });
  const readers = async () => (await Promise.all(viewers.map(async ([name, user]) => ((await removedAs(user, spam)) ? name : [])))).flat();
  const restoreAs = (...users: Actor[]) => Promise.all(users.map((user) => on(user, 'restorePost', spam)));

  await on(manager, 'removePost', spam);
  expect(await readers()).toEqual(['manager', 'ann', 'server']);
  expect(await restoreAs(ann, ben, site.mod)).toEqual(['not-a-channel-manager', 'not-a-channel-manager', 'post-not-found']);
  await on(server, 'removePost', spam);
  expect([await readers(), await restoreAs(manager)]).toEqual([['ann', 'server'], ['removed-by-staff']]);
  await decide(site.mod, ann, 'DELETE', `postId: "${spam.id}"`);
  await on(manager, 'removePost', spam);
  expect(await readers()).toEqual(['ann', 'mod']);
  expect(await restoreAs(manager, server, ann)).toEqual(['removed-by-staff', 'removed-by-staff', 'removed-by-staff']);
  expect(await removedAs(ann, spam, 'reason')).toEqual({ reason: 'Please stop.' });

  expect([await restoreAs(site.mod), await homeOf(ben)]).toEqual([['ok'], ['Spam']]);
  expect((await caseOf(site.mod, ann, 'person { history { kind } }')).person.history[0]).toEqual({ kind: 'POST_RESTORED' });
});

test.for([0, 1])('removing a private post shows staff no edit that came after its report (%i edits before it)', async (edits) => {
  const { ann, ben, post } = await openClub('APPROVAL');
  const secret = await post(ann, 'Version 0');
  if (edits > 0) await on(ann, 'editPost', secret, 'text: "Version 1"');
  await ben.act('report', `postId: "${secret.id}" reason: "Rude"`);
  expect(await on(ann, 'editPost', secret, `text: "Later" media: [{ id: "${(await ann.upload()).id}" }]`)).toBe('ok');
  const { reports } = await readReports(site.system.services.database, { onlyOpen: true, after: null, count: 1 });
  expect(reports).toMatchObject([{ postId: secret.id, postPictures: [] }]);
  await decide(site.mod, ann, 'DELETE', `postId: "${secret.id}"`);
  const fields = 'text attachments media { url } isEarlierVersion';
  expect(await removedAs(site.mod, secret, fields)).toEqual({
    text: `Version ${edits}`,
    attachments: 0,
    media: [],
    isEarlierVersion: true,
  });
  expect(await removedAs(ann, secret, fields)).toEqual({ text: 'Later', attachments: 1, media: [], isEarlierVersion: false });
  expect([await on(site.mod, 'restorePost', secret), await postAs(ben, secret)]).toEqual(['ok', { text: 'Later' }]);
});

test.for(['staff', 'a manager'])('deleting a private post that %s removed does not show it in the moderation log', async (remover) => {
  const { manager, ann, ben, post } = await openClub('APPROVAL');
  const secret = await post(ann, 'Reported');
  if (remover === 'staff') await ben.act('report', `postId: "${secret.id}" reason: "Rude"`);
  await on(ann, 'editPost', secret, 'text: "Later"');
  if (remover === 'staff') await decide(site.mod, ann, 'DELETE', `postId: "${secret.id}"`);
  else await on(manager, 'removePost', secret);
  await operate('delete-post', { id: secret.id });
  await site.system.caughtUp();
  const { record } = (await site.mod.ask('{ moderation { record(first: 1) { measures post { text } } } }')).moderation;
  expect(record).toEqual([{ measures: ['DELETE'], post: null }]);
});

test.for([true, false])('an appeal restores the post if it is granted: %s', async (granted) => {
  const author = await join();
  const post = await author.post('Contested');
  await decide(site.mod, author, 'DELETE', `postId: "${post.id}"`);
  await appeal(author, granted);
  expect(await postAs(author, post)).toEqual(granted ? { text: 'Contested' } : null);
});

test('a retry undoes nothing that happened after the original request', async () => {
  const { manager, ann, post, page } = await openClub('OPEN');
  const target = await post(ann, 'Disputed');
  const [remove, restore] = [
    () => on(manager, 'removeChannelPost', target, 'commandId: "a"'),
    () => on(manager, 'restorePost', target, 'commandId: "b"'),
  ];
  expect([await remove(), await restore(), await remove(), await page(ann)]).toEqual(['ok', 'ok', 'ok', ['Disputed']]);
  await on(manager, 'removePost', target);
  expect([await restore(), await page(ann)]).toEqual(['ok', []]);
});

const deletions: Record<string, (author: Member, post: Post & { url: string }) => Promise<unknown>> = {
  'its author': (author, post) => on(author, 'deletePost', post),
  'an operator': (_, post) => on(site.root, 'deleteRemovedPost', post),
  'the command line': (_, { url }) => operate('delete-post', { id: url }),
};

test.for(Object.keys(deletions))('a removed post that %s deletes never returns', async (name) => {
  const author = await join();
  const post = await author.post('Illegal');
  await decide(site.mod, author, 'DELETE', `postId: "${post.id}"`);
  expect(await on(site.mod, 'deleteRemovedPost', post)).toBe('not-the-author');
  await deletions[name]!(author, post);
  await appeal(author, true);
  expect([await on(site.mod, 'restorePost', post), await postAs(author, post), await removedAs(author, post)]).toEqual([
    'post-not-restorable',
    null,
    null,
  ]);
});

test('an operator deletes what a manager removed without reading it, which ends the URLs of its media', async () => {
  const { manager, ann, post } = await openClub('APPROVAL');
  const illegal = await post(ann, 'Illegal', { media: [{ id: (await ann.upload()).id }] });
  await on(manager, 'removePost', illegal);
  const [{ url }] = (await removedAs(manager, illegal, 'media { url }')).media;
  expect([(await download(url)).status, await removedAs(site.root, illegal)]).toEqual([200, null]);
  expect([await on(site.root, 'deleteRemovedPost', illegal), (await download(url)).status]).toEqual(['ok', 404]);
});

test('a post that was migrated as removed cannot be reported, which would show it to staff', async () => {
  const [{ handle }, { node }] = [await join(), site.system];
  const postId = newPostId(node.clock, node.random);
  await directWrites(node).send(handle, { type: 'MigratePost', postId, text: 'Never seen', removal: {} });
  await site.system.caughtUp();
  expect(await site.mod.act('report', `postId: "${postId}" author: "${handle}" reason: "Curious"`)).toBe('post-not-found');
});

test('a deletion wins over a removal or a restoration at the same moment', async () => {
  const author = await join();
  for (const mutation of ['removePost', 'restorePost']) {
    const post = await author.post('Racing');
    if (mutation === 'restorePost') await on(server, 'removePost', post);
    await Promise.all([on(server, mutation, post), on(author, 'deletePost', post), on(server, mutation, post)]);
    expect(await on(server, 'restorePost', post)).toBe('post-not-restorable');
  }
});

test('a reply returns into a deleted thread, but no post into a deleted channel or account', async () => {
  const { manager, ann, ben, post, page, act } = await openClub('OPEN');
  const [root, inChannel, ofLeaver] = [await post(manager, 'Root'), await post(ann, 'In the channel'), await post(ben, 'Leaving')];
  const reply = await ann.post('Reply', { inReplyTo: root.id });
  for (const each of [reply, inChannel, ofLeaver, root]) await on(manager, 'removePost', each);
  await directWrites(site.system.node).send(ben.handle, { type: 'DeleteAccount' });
  expect(await Promise.all([reply, ofLeaver, root].map((each) => on(manager, 'restorePost', each)))).toEqual([
    'ok',
    'post-not-found',
    'post-not-restorable',
  ]);
  expect(await page(ann)).toEqual(['Reply']);
  await act(manager, 'deleteChannel');
  expect(await on(server, 'restorePost', inChannel)).toBe('channel-not-found');
});

test('what other users did or undid during a removal holds after the restoration', async () => {
  const [author, quoted, leaver] = await Promise.all([join(), join(), join()]);
  const original = await quoted.post('Original');
  const post = await author.post('Quoting', { quote: original.id });
  await on(leaver, 'like', post);
  await on(quoted, 'repost', post);
  await on(server, 'removePost', post);
  const { send, idOf } = directWrites(site.system.node);
  for (const type of ['LikePost', 'UndoRepost', 'RevokeQuote'])
    await send(quoted.handle, { type, postId: post.id, authorId: idOf(author.handle), quotedId: original.id });
  await send(leaver.handle, { type: 'DeleteAccount' });
  await on(server, 'restorePost', post);
  await expect
    .poll(() => postAs(quoted, post, 'likeCount viewerLikes repostCount'))
    .toEqual({ likeCount: 1, viewerLikes: true, repostCount: 0 });
  expect(await postAs(quoted, original, 'quoteCount')).toEqual({ quoteCount: 0 });
});

test('the event feed and subscriptions announce a removal as a deletion, and then what becomes of it', async () => {
  const author = await join();
  const post = await author.post('Watched');
  const states = author.listen(`postStates(ids: ["${post.id}"]) { post { text } }`);
  const isShown = () => states.entries.map((entry) => JSON.stringify(entry).includes('Watched'));
  await expect.poll(isShown).toEqual([true]);
  await on(server, 'removePost', post);
  await expect.poll(isShown).toEqual([true, false]);
  await on(server, 'restorePost', post);
  await expect.poll(isShown).toEqual([true, false, true]);
  expect(await on(server, 'deleteRemovedPost', post)).toBe('post-not-removed');
  for (const mutation of ['removePost', 'deleteRemovedPost']) await on(server, mutation, post);

  const response = await fetch(`${site.system.urls[0]}/events?types=post.deleted,post.restored,post.purged`, {
    headers: { authorization: `Bearer ${serverKey}` },
  });
  const { events } = (await response.json()) as { events: { type: string; data: { postId: string } }[] };
  const removal = { type: 'post.deleted', data: { byModerator: true, restorable: true } };
  expect(events.filter(({ data }) => data.postId === post.id)).toMatchObject([
    removal,
    { type: 'post.restored' },
    removal,
    { type: 'post.purged' },
  ]);
});

test.for(['in a channel', 'on a profile'])('a restoration %s resets home timelines, live and on resume', async (where) => {
  const { ann, ben, outsider, post } = await openClub('APPROVAL');
  await ben.act('follow', `handle: "${ann.handle}"`);
  const target = await (where === 'in a channel' ? post(ann, 'Back') : ann.post('Back'));
  const { position } = (await ben.ask('{ homeTimeline { pageInfo { position } } }')).homeTimeline.pageInfo;
  const listen = (user: Member) => {
    const { entries } = user.listen(`homeTimelineChanges(since: "${position}") { __typename }`);
    return () => entries.map((entry) => (entry as { __typename: string }).__typename);
  };
  const [live, outside] = [listen(ben), listen(outsider)];
  await on(server, 'removePost', target);
  await expect.poll(live).toEqual(['PostRemoved']);
  await on(server, 'restorePost', target);
  await expect.poll(live).toEqual(['PostRemoved', 'TimelineReset']);
  await expect.poll(listen(ben)).toEqual(['TimelineReset']);
  if (where !== 'in a channel') return;
  await outsider.post('Unrelated');
  for (const changes of [outside, listen(outsider)]) await expect.poll(changes).toEqual(['PostAdded']);
});

test('even an urgent erasure keeps a removed post whole, unless an operator has named it', async () => {
  const author = await join();
  const kept = await author.post('markerkept', { media: [{ id: (await author.upload()).id }] });
  const [urgent, appealed] = [await author.post('markerurgent'), await author.post('markerappealed')];
  for (const post of [kept, urgent]) await on(server, 'removePost', post);
  await decide(site.mod, author, 'DELETE', `postId: "${appealed.id}"`);

  await operate('erase', { graceMs: 0 });
  for (let round = 0; round < 2; round += 1) {
    await site.system.node.readSide!.database.query({ text: `update starling.uploads set lease_ends = now() - interval '1 day'` });
    await sweep({ ...site.system.node, ...site.system.node.readSide!, images: site.system.services.images });
  }
  expect([await on(server, 'restorePost', kept), (await download(kept.media[0]!.url)).status]).toEqual(['ok', 200]);

  await on(site.root, 'deleteRemovedPost', urgent);
  const { events, removedPosts } = (await operate('preview-erasure', { graceMs: 0 })) as ErasureSummary;
  expect(textsOf((await author.ask('{ removedPosts { edges { node { text } } } }')).removedPosts)).toEqual(['markerappealed']);
  const hold = expect.objectContaining({ kind: 'appeal-period', postId: appealed.id });
  expect(await operate('erase', { graceMs: 0 })).toMatchObject({ events, removedPosts, holds: expect.arrayContaining([hold]) });
  expect([await isInLog('markerurgent'), await on(server, 'restorePost', urgent)]).toEqual([false, 'post-not-restorable']);
  await appeal(author, true);
  expect(await postAs(author, appealed)).toEqual({ text: 'markerappealed' });
});

test('a manager cannot overrule the removal of their own post', async () => {
  const { manager, ann, post, setRole } = await openClub('OPEN');
  await setRole(ann, 'MANAGER');
  const own = await post(ann, 'Mine');
  await on(manager, 'removePost', own);
  expect([await removedAs(ann, own, 'viewerCanRestore'), await on(ann, 'restorePost', own)]).toEqual([
    { viewerCanRestore: false },
    'cannot-restore-own-post',
  ]);
  expect(await on(manager, 'restorePost', own)).toBe('ok');
});

test('an author still reads a removed post after its channel is deleted and erased', async () => {
  const { manager, ann, post, act } = await openClub('APPROVAL');
  const removed = await post(ann, 'Still mine');
  await on(manager, 'removePost', removed, 'reason: "markerreason"');
  await act(manager, 'deleteChannel');
  await runOnce(removalExpiry(site.system.services));
  await operate('erase', { graceMs: 0 });
  expect(textsOf((await ann.ask('{ removedPosts { edges { node { text } } } }')).removedPosts)).toEqual(['Still mine']);
  expect([await removedAs(server, removed), await removedAs(manager, removed), await isInLog('markerreason')]).toEqual([null, null, false]);
});

test('a removal with a ban does both or neither', async () => {
  const { manager, ann, ben, post, setRole, roleOf, page } = await openClub('OPEN');
  await setRole(ann, 'MANAGER');
  const [spam, rules] = [await post(ben, 'Spam'), await post(manager, 'Rules')];
  expect(await on(ann, 'removePost', spam, `ban: true reason: "${'x'.repeat(1_001)}"`)).toBe('BAD_USER_INPUT');
  expect(await on(ann, 'removePost', rules, 'ban: true')).toBe('not-the-channel-owner');
  expect([await roleOf(ben), await page(ann)]).toEqual(['MEMBER', ['Rules', 'Spam']]);
  expect([await on(ann, 'removePost', spam, 'ban: true'), await roleOf(ben), await page(ann)]).toEqual(['ok', 'BANNED', ['Rules']]);
});

test('a removal becomes final after 30 days, and not before', async () => {
  const { services } = site.system;
  const post = await (await join()).post('markerexpired');
  await on(server, 'removePost', post);
  const expireIn = (ms: number) => runOnce(removalExpiry({ ...services, clock: { ...services.clock, now: () => Date.now() + ms } }));
  await expireIn(limits.removalUndoMs - 600_000);
  await site.system.caughtUp();
  expect(await removedAs(server, post)).not.toBeNull();

  const later = vi.spyOn(services.clock, 'now').mockImplementation(() => Date.now() + limits.removalUndoMs);
  onTestFinished(() => later.mockRestore());
  expect([await removedAs(server, post), await on(server, 'restorePost', post)]).toEqual([null, 'post-not-restorable']);
  later.mockRestore();
  await expireIn(limits.removalUndoMs);
  await site.system.caughtUp();
  await operate('erase', { graceMs: 1 });
  expect(await isInLog('markerexpired')).toBe(false);
});

test('an open appeal keeps a removed post beyond its 30 days, and granting it brings the post back', async () => {
  const { services } = site.system;
  const [winner, loser] = await Promise.all([join(), join()]);
  const appeals = [];
  for (const author of [winner, loser]) {
    const post = await author.post('Contested');
    await daysAgo(31, () => decide(site.mod, author, 'DELETE', `postId: "${post.id}"`));
    const decision = `decisionId: "${(await caseOf(site.mod, author, 'person { lastDecision }')).person.lastDecision}"`;
    await daysAgo(2, () => author.act('appeal', `${decision} words: "A mistake"`));
    appeals.push({ author, post, decision });
  }
  const expire = () => runOnce(removalExpiry(services)).then(() => site.system.caughtUp());
  await expire();
  for (const { author, post, decision } of appeals) {
    expect(await removedAs(author, post, 'text isKeptForAppeal')).toEqual({ text: 'Contested', isKeptForAppeal: true });
    expect(await site.mod2.act('answerAppeal', `${decision} handle: "${author.handle}" granted: ${author === winner}`)).toBe('ok');
  }
  await expire();
  expect(await postAs(loser, appeals[0]!.post)).toEqual({ text: 'Contested' });
  expect((await readAll(site.system.node.log)).flatMap(({ events }) => events)).toContainEqual({
    type: 'PostPurged',
    postId: appeals[1]!.post.id,
  });
});

const outcomesOf = async (reporter: Member) =>
  (await reporter.ask('{ standing { reports { outcome } } }')).standing.reports.map(({ outcome }: { outcome: string }) => outcome);

test.for([
  ['DELETE', 'REVERSED'],
  ['DELETE WARN', 'ACTED'],
])('after staff restore the post of a decision with %s, its report is %s', async ([measures, outcome]) => {
  const [author, reporter] = await Promise.all([join(), join()]);
  const post = await author.post('Borderline');
  await reporter.act('report', `postId: "${post.id}" reason: "Rude"`);
  await decide(site.mod, author, measures!, `postId: "${post.id}"`);
  await on(site.mod2, 'restorePost', post);
  expect(await outcomesOf(reporter)).toEqual([outcome]);
});

test('a server key reads and decides cases, undoes its removal and answers the appeal, without a user', async () => {
  const [author, reporter] = await Promise.all([join(), join()]);
  const post = await author.post('Buy now');
  await reporter.act('report', `postId: "${post.id}" reason: "Spam"`);
  const { moderation } = await server.ask(
    '{ moderation { waiting cases(first: 100) { person { handle } post { text } reports { reason } } } }',
  );
  expect(moderation.cases).toContainEqual({ person: { handle: author.handle }, post: { text: 'Buy now' }, reports: [{ reason: 'Spam' }] });
  const subject = `handle: "${author.handle}"`;
  expect(await server.act('makeNote', `${subject} words: "Again"`)).toBe('ok');
  expect(await server.act('decide', `${subject} postId: "${post.id}" measures: [DELETE, LIMIT] words: "No ads"`)).toBe('ok');
  expect(await outcomesOf(reporter)).toEqual(['ACTED']);
  expect([await on(server, 'restorePost', post), await postAs(author, post)]).toEqual(['ok', { text: 'Buy now' }]);

  const { person } = await caseOf(site.mod, author, 'person { lastDecision history { kind by byServerKey } }');
  expect(person.history).toEqual(['POST_RESTORED', 'DECISION', 'NOTE'].map((kind) => ({ kind, by: null, byServerKey: true })));
  const decision = `decisionId: "${person.lastDecision}"`;
  expect(await author.act('appeal', `${decision} words: "A mistake"`)).toBe('ok');
  expect(await server.act('answerAppeal', `${decision} ${subject} granted: true`)).toBe('ok');
  expect((await author.ask('{ standing { limited } }')).standing.limited).toBe(false);
  expect(await server.act('decide', `${subject} seen: "${person.lastDecision}" measures: [SUSPEND] words: "Enough"`)).toBe('ok');
  expect((await caseOf(site.mod, author, 'person { suspended }')).person.suspended).toBe(true);
});

test('a server key has the rank of a moderator, and lends it to no user for whom it acts', async () => {
  const [{ id }, user] = [await openClub('APPROVAL'), await join()];
  expect(await server.act('decideChannel', `id: "${id}" measures: [SUSPEND] words: "Spam"`)).toBe('ok');
  expect(await server.act('decide', 'handle: "mod" measures: [SUSPEND] words: "No"')).toBe('operators-only');
  await decide(site.root, user, 'SUSPEND');
  const { lastDecision } = (await caseOf(site.mod, user, 'person { lastDecision }')).person;
  expect(await server.act('decide', `handle: "${user.handle}" seen: "${lastDecision}" measures: [RESTORE]`)).toBe('suspended-by-operator');
  await ensureUser(site.system.urls[0], 'ordinary');
  expect((await gqlAs(site.system.urls[0], 'ordinary', '{ moderation { waiting } }')).errors[0]?.extensions?.code).toBe('FORBIDDEN');
});

test('an export has the reports and appeals that the user filed, but not the reports about them', async () => {
  const [user, other] = await Promise.all([join(), join()]);
  await user.act('report', `handle: "${other.handle}" reason: "Rude"`);
  await other.act('report', `handle: "${user.handle}" reason: "Rude too"`);
  await decide(site.mod, user, 'WARN');
  await appeal(user, false);
  const { path } = site.system.node.directory;
  await site.system.runOperation({ job: 'export-user', arguments: { handle: user.handle, file: `${path}/filed.zip` } }, quietOperation);
  extractZip(`${path}/filed.zip`, `${path}/filed`);
  const itemsOf = (name: string) => JSON.parse(readFileSync(`${path}/filed/${name}`, 'utf8')).orderedItems;
  expect(itemsOf('reports.json')).toEqual([{ published: expect.any(String), account: other.handle, reason: 'Rude', outcome: 'OPEN' }]);
  expect(itemsOf('appeals.json')).toMatchObject([{ text: 'A mistake' }]);
});
