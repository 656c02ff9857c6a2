import { describe, expect, test } from 'vitest';
import { password } from '../../../support/lived-in/people.ts';
import { useModeratedSite, type Member } from '../../../support/moderated-site.ts';

const { site, join, caseOf, decide } = useModeratedSite();
const followersOnly = { visibility: 'FOLLOWERS' };

const named = ({ handle }: Member) => `handle: "${handle}"`;
const statusId = ({ url }: { url: string }) => url.split('/').at(-1)!;
const accountId = async ({ app }: Member): Promise<string> => (await app.get('accounts/verify_credentials')).id;

describe('reporting', () => {
  test.for(['reader', 'author'])('a follower can report a followers-only post after a block by the %s', async (blocker) => {
    const [ada, ben] = [await join(), await join()];
    await ben.act('lockAccount');
    await ada.act('follow', named(ben));
    await ben.act('acceptFollower', named(ada));
    const abuse = await ben.post('abuse', followersOnly);
    await (blocker === 'reader' ? ada.act('block', named(ben)) : ben.act('block', named(ada)));
    await ben.act('editPost', `id: "${abuse.id}" text: "harmless"`);
    const later = await ben.post(`later @${ada.handle}`, followersOnly);
    const report = (id: string) => ada.act('report', `postId: "${id}" author: "${ben.handle}" reason: "abuse"`);
    expect([await report(abuse.id), await report(later.id)]).toEqual(['ok', 'post-not-found']);
    expect(await caseOf(site.mod, ben, 'post { text }', abuse.id)).toEqual({ post: { text: 'abuse' } });
  });

  test.for(['block', 'deleteAccount'])('an app can report a deleted post and a message after %s', async (escape) => {
    const [ada, ben] = [await join(), await join()];
    const [id, post] = [await accountId(ben), await ben.post(`abuse @${ada.handle}`)];
    const message = await ben.app.post('statuses', { status: `@${ada.handle} threat`, visibility: 'direct' });
    await ben.act('deletePost', `id: "${post.id}"`);
    expect(await ben.act(escape, escape === 'block' ? named(ada) : `password: "${password}"`)).toBe('ok');
    const ids = [statusId(post), message.id];
    expect((await ada.app.post('reports', { account_id: id, status_ids: ids })).status_ids).toEqual(ids);
    expect((await caseOf(site.mod, ben, 'otherReports { id }')).otherReports).toHaveLength(2);
  });

  test('an app that names only inaccessible statuses reports the account', async () => {
    const [ada, ben] = [await join(), await join()];
    const ids = [
      statusId(await ben.post('secret', followersOnly)),
      '199999999999999999',
      '100000000000000000',
      '100000000999999999',
      'nonsense',
    ];
    expect((await ada.app.post('reports', { account_id: await accountId(ben), status_ids: ids })).status_ids).toEqual([]);
    expect(await caseOf(site.mod, ben, 'reports { by } otherReports { by }')).toEqual({ reports: [{ by: ada.handle }], otherReports: [] });
  });

  test('the category does not count towards the length of a comment', async () => {
    const [ada, id] = [await join(), await accountId(await join())];
    const send = async (length: number) =>
      (await ada.app.send('POST', 'reports', { account_id: id, category: 'spam', comment: 'a'.repeat(length) })).status;
    expect([await send(500), await send(501)]).toEqual([200, 422]);
  });
});

test.for(['limited', 'followers-only'])('a %s quote can be revoked without being revealed', async (kind) => {
  const [ada, ben, cyd] = [await join(), await join(), await join()];
  const own = await ada.post('mine');
  const quote = () => ben.post('mockery', { quote: own.id, ...(kind === 'followers-only' && followersOnly) });
  const quotes = [await quote(), await quote(), await quote(), await cyd.post('praise', { quote: own.id })] as const;
  if (kind === 'limited') await decide(site.mod, ben, 'LIMIT');
  const states = () =>
    Promise.all(quotes.map(async ({ id }) => (await ben.ask(`{ post(id: "${id}") { quote { state } } }`)).post.quote.state));
  expect(await cyd.act('revokeQuote', `id: "${quotes[0].id}"`)).toBe('post-not-found');
  const { revokeQuote } = await ada.ask(`mutation { revokeQuote(input: { id: "${quotes[0].id}" }) { post { text } userErrors { code } } }`);
  expect(revokeQuote).toEqual({ post: null, userErrors: [] });
  expect(JSON.stringify(await ada.app.post(`statuses/${statusId(own)}/quotes/${statusId(quotes[1])}/revoke`))).not.toContain('mockery');
  await expect.poll(states).toEqual(['REVOKED', 'REVOKED', 'SHOWN', 'SHOWN']);
  await ada.ask(`mutation { revokeHiddenQuotes(id: "${own.id}") { userErrors { code } } }`);
  await expect.poll(states).toEqual(['REVOKED', 'REVOKED', 'REVOKED', 'SHOWN']);
});

describe('a suspended account', () => {
  async function suspendFriend() {
    const [ada, ben] = [await join(), await join()];
    await ada.act('follow', named(ben));
    await ben.act('follow', named(ada));
    await ben.post('rude', { inReplyTo: (await ada.post('hello')).id });
    const [number, { viewer }] = [await accountId(ben), await ben.ask('{ viewer { id } }')];
    await decide(site.mod, ben, 'SUSPEND');
    const relation = async () =>
      (await ada.ask(`{ it: suspendedAccount(idOrHandle: "${ben.handle}") { followsViewer viewerFollows viewerMutes } }`)).it;
    return { ada, ben, number, id: viewer.id, relation };
  }
  const ended = { followsViewer: false, viewerFollows: false, viewerMutes: true };

  test('can be unfollowed, muted and blocked through GraphQL, which lasts beyond the suspension', async () => {
    const { ada, ben, relation } = await suspendFriend();
    const listed = async () => (await ada.ask('{ suspendedAccounts(among: FOLLOWERS) { handle } }')).suspendedAccounts;
    for (const mutation of ['unfollow', 'mute']) expect(await ada.act(mutation, named(ben))).toBe('ok');
    expect(await listed()).toEqual([{ handle: ben.handle }]);
    expect(await ada.act('removeFollower', named(ben))).toBe('ok');
    expect([await listed(), await relation()]).toEqual([[], ended]);
    for (const mutation of ['follow', 'acceptFollower']) expect(await ada.act(mutation, named(ben))).toBe('user-not-found');
    expect((await ada.ask(`mutation { hideAnswersOf(${named(ben)}) { count } }`)).hideAnswersOf.count).toBe(1);
    expect([await ada.act('report', `${named(ben)} reason: "more"`), await ada.act('block', named(ben))]).toEqual(['ok', 'ok']);
    await decide(site.mod, ben, 'RESTORE');
    expect((await ada.ask(`{ user(${named(ben)}) { followsViewer viewerBlocks } }`)).user).toEqual({
      followsViewer: false,
      viewerBlocks: true,
    });
  });

  test('can be unfollowed, muted and blocked through the Mastodon API', async () => {
    const { ada, number, relation } = await suspendFriend();
    for (const action of ['remove_from_followers', 'unfollow', 'mute']) await ada.app.post(`accounts/${number}/${action}`);
    expect(await relation()).toEqual(ended);
    expect(await ada.app.post(`accounts/${number}/block`)).toMatchObject({ id: number, blocking: true });
    expect((await ada.app.post('reports', { account_id: number })).target_account).toMatchObject({ display_name: '', note: '' });
  });

  test('can be unfollowed, muted and removed as a follower through REST', async () => {
    const { ada, ben, id, relation } = await suspendFriend();
    const headers = { authorization: `Bearer ${ada.token}`, 'content-type': 'application/json' };
    const send = async (method: string, path: string, body: object) =>
      (await fetch(`${site.system.urls[0]}/rest${path}`, { method, headers, body: JSON.stringify(body) })).status;
    expect(await send('DELETE', '/followers', { user_id: id })).toBe(200);
    expect(await send('DELETE', `/follow/${ada.handle}`, { followee_id: id })).toBe(200);
    expect(await send('POST', '/mutes', { user_id: ben.handle })).toBe(200);
    expect(await send('POST', `/follow/${ada.handle}`, { followee_id: id })).toBe(404);
    expect(await relation()).toEqual(ended);
  });
});

test.for(['accepted', 'made before the account was private'])('a request after a follow that was %s notifies once', async (first) => {
  const [ada, ben] = [await join(), await join()];
  /** Returns the unread count and the list, and marks the list as read. */
  async function readNotifications() {
    const { unreadNotifications, notifications } = await ada.ask(
      '{ unreadNotifications notifications { edges { cursor node { kind } } } }',
    );
    await ada.ask(`mutation { markNotificationsRead(upTo: "${notifications.edges[0].cursor}") { userErrors { code } } }`);
    return [unreadNotifications, ...notifications.edges.map(({ node }: { node: { kind: string } }) => node.kind)];
  }
  if (first === 'accepted') await ada.act('lockAccount');
  await ben.act('follow', named(ada));
  await (first === 'accepted' ? ada.act('acceptFollower', named(ben)) : ada.act('lockAccount'));
  expect(await readNotifications()).toEqual([1, 'FOLLOW']);
  await ben.act('unfollow', named(ada));
  await ben.act('follow', named(ada));
  expect(await readNotifications()).toEqual([1, 'FOLLOW_REQUEST']);
  await ada.act('refuseFollower', named(ben));
  await ben.act('follow', named(ada));
  expect(await readNotifications()).toEqual([0, 'FOLLOW_REQUEST']);
});
