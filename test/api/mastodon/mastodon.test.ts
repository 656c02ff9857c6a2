import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { endpoints } from '../../../src/api/mastodon/endpoints/all.ts';
import { limits } from '../../../src/config/limits.ts';
import { applyRetention } from '../../../src/network/retention.ts';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import { newApp } from '../../support/oauth-app.ts';
import { gql } from '../../support/graphql-client.ts';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { password } from '../../support/lived-in/people.ts';
import { appendAnnouncement } from '../../support/announcements.ts';
import { appAt, requestLog, type App } from '../../support/mastodon-app.ts';
import { schemaViolationsOf, hasSchema, templateOf } from '../../support/mastodon-schema.ts';
import { download, formOf, sample } from '../../support/images.ts';
import { eventually } from '../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';

type User = App & { readonly id: string };

let system: WholeSystem;
let url: string;
let anonymous: App;
/** Ada comes from the fixture, and has blocks and mutes. The other users are new, and Bea uses the second gateway. */
let ada: App;
let amy: User, bea: User, cat: User;

beforeAll(async () => {
  system = await startWholeSystem({ secondGateway: true, livedIn: true });
  [url] = system.urls;
  await system.caughtUp();
  [anonymous, ada] = [appAt(url), appAt(url, await tokenOf(url, 'ada'))];
  [amy, bea, cat] = await Promise.all([signUp('amy'), signUp('bea', system.urls[1]), signUp('cat')]);
  await bea.post(`accounts/${amy.id}/follow`);
  // Counts keep changing until the rows of deleted accounts have been removed.
  const text = `select from ${live}.absences where state = 'leaving'`;
  await eventually(async () => (await system.node.readSide!.database.query({ text })).length === 0, 'deleted accounts have been removed');
});
afterAll(() => system.stop());

async function signUp(handle: string, at = url): Promise<User> {
  const { register } = await gql(at, 'mutation ($input: RegisterInput!) { register(input: $input) { token } }', {
    input: { handle, password },
  });
  const app = appAt(at, register.token);
  return { ...app, id: (await app.get('accounts/verify_credentials')).id };
}

const idsOf = (entities: readonly { id: string }[]) => entities.map(({ id }) => id);
const ids = async (app: App, path: string) => idsOf(await app.get(path));
const postStatus = (app: App, status: string, more: object = {}) => app.post('statuses', { status, ...more });
const direct = { visibility: 'direct' };
const notFound = '404 Record not found';

describe('reading a populated network', () => {
  it.each([
    ['timelines/home', 'homeTimeline('],
    ['timelines/public', 'publicTimeline('],
    ['timelines/tag/VÖGEL', 'hashtagTimeline(tag: "vögel"'],
    ['favourites', 'likedPosts('],
  ])('%s matches GraphQL when paginated in either direction', async (path, field) => {
    const { page } = await gql(url, `{ page: ${field} first: 100) { edges { repostedBy { handle } node { url } } } }`, {}, ada.token);
    const all = await ada.all(`${path}?limit=39`);
    const edges = all.map((status) => ({ repostedBy: status.reblog && { handle: status.account.acct }, node: { url: status.url } }));
    expect(edges.length).toBeGreaterThan(0);
    expect(edges.slice(0, 100)).toEqual(page.edges);
    expect(await ada.all(`${path}?limit=40&min_id=0`, 'prev')).toEqual(all);
  });

  it('supports max_id, min_id and since_id', async () => {
    const all = await ids(ada, 'timelines/home?limit=500&max_id=');
    expect(all).toHaveLength(40);
    expect(all).toEqual(all.toSorted().toReversed());
    expect(await ids(ada, `timelines/home/?limit=2&since_id=${all[9]}`)).toEqual(all.slice(0, 2));
    expect(await ids(ada, `timelines/home?limit=2&since_id=${all[3]}&min_id=${all[9]}`)).toEqual(all.slice(7, 9));
    expect(await ids(ada, `timelines/home?max_id=${all[3]}&since_id=${all[6]}`)).toEqual(all.slice(4, 6));
    const { headers } = await anonymous.send('GET', `timelines/home?limit=2&access_token=${ada.token}&max_id=${'9'.repeat(30)}`);
    const base = `${url}/api/v1/timelines/home?limit=2`;
    expect(headers.get('link')).toBe(`<${base}&max_id=${all[1]}>; rel="next", <${base}&min_id=${all[0]}>; rel="prev"`);
  });

  it('filters and merges lists without losing entries', async () => {
    const all = await ada.all('notifications');
    const likes = all.filter(({ type }) => type === 'favourite');
    expect(likes.length).toBeGreaterThan(2);
    expect(await ada.all('notifications?limit=2&types[]=favourite&types[]=unheard_of')).toEqual(likes);
    expect(await ada.all('notifications?limit=2&types=favourite&min_id=0', 'prev')).toEqual(likes);
    const [birds, harbour] = [await ada.all('timelines/tag/birds'), await ada.all('timelines/tag/harbour')];
    const either = [...new Set(idsOf([...birds, ...harbour]))].toSorted().toReversed();
    expect(idsOf(await ada.all('timelines/tag/birds?any[]=harbour&limit=3'))).toEqual(either);
    expect(await ada.get('timelines/tag/birds?none[]=BIRDS')).toEqual([]);
  });

  it('hides suspended, deleted and blocked accounts', async () => {
    for (const name of ['eve', 'dan', 'ben@elsewhere.example'])
      expect(await ada.refusal('GET', `accounts/lookup?acct=${name}`)).toBe(notFound);
    const finn = await anonymous.get(`accounts/lookup?acct=@Finn@${new URL(url).host}`);
    const statuses = await ids(anonymous, `accounts/${finn.id}/statuses`);
    expect(await ids(anonymous, `statuses?id[]=${statuses.join('&id[]=')}`)).toEqual(statuses);
    expect(await ada.get(`statuses?id[]=${statuses.join('&id[]=')}`)).toEqual([]);
    for (const list of ['statuses', 'followers', 'following']) expect(await ada.get(`accounts/${finn.id}/${list}`)).toEqual([]);
    expect(await ada.refusal('POST', `accounts/${finn.id}/follow`)).toMatch(/^403/);
    expect([await ada.get('blocks'), await ada.get('mutes')]).toMatchObject([[{ acct: 'hugo' }], [{ acct: 'milo' }]]);
  });

  it('finds accounts, posts and hashtags by text or URL, and returns working URLs', async () => {
    const [first, second] = [await postStatus(amy, 'A quince #Quinces'), await postStatus(amy, 'Another quince')];
    const find = (q: string, more = '') => amy.get(`/api/v2/search?q=${encodeURIComponent(q)}&resolve=True${more}`);
    expect(await find('quince')).toMatchObject({ statuses: [{ id: second.id }, { id: first.id }], hashtags: [{ name: 'Quinces' }] });
    expect(idsOf((await find('from:me', '&type=statuses&offset=1')).statuses)).toEqual([first.id]);
    for (const q of [first.url, first.uri]) expect(await find(q)).toMatchObject({ accounts: [], statuses: [{ id: first.id }] });
    const account = await anonymous.get(`accounts/${amy.id}`);
    for (const q of [account.url, '@amy', `amy@${new URL(url).host}`]) expect(idsOf((await find(q)).accounts)).toEqual([amy.id]);
    expect(await ids(bea, 'accounts/search?q=a&following=1')).toEqual([amy.id]);
    for (const entity of [first, account])
      expect((await download(entity.uri, { redirect: 'manual' })).headers['location']).toBe(entity.url);
    for (const image of [account.avatar, account.header]) expect((await download(image)).bytes.toString('latin1', 1, 4)).toBe('PNG');
  });
});

describe('writing', () => {
  it('accepts JSON, multipart and form bodies, and renders the text as HTML', { tags: 'journey' }, async () => {
    const status = '<b> @Bea @nobody\r\n#Vögel\n\nhttps://www.example.org/a-path-that-goes-on-and-on?a&b';
    const fields = { status, spoiler_text: 'Birds', language: 'pt-BR', visibility: 'unlisted', in_reply_to_id: '' };
    const form = new FormData();
    for (const [name, value] of Object.entries(fields)) form.set(name, value);
    const content =
      `<p>&lt;b&gt; <span class="h-card" translate="no"><a href="${url}/@bea" class="u-url mention">@<span>bea</span></a></span> @nobody<br />` +
      `<a href="${url}/tags/v%C3%B6gel" class="mention hashtag" rel="tag">#<span>Vögel</span></a></p>` +
      '<p><a href="https://www.example.org/a-path-that-goes-on-and-on?a&amp;b" target="_blank" rel="nofollow noopener" translate="no">' +
      '<span class="invisible">https://www.</span><span class="ellipsis">example.org/a-path-that-goes-o</span>' +
      '<span class="invisible">n-and-on?a&amp;b</span></a></p>';
    const shown = {
      content,
      sensitive: true,
      language: 'pt',
      visibility: 'unlisted',
      mentions: [{ id: bea.id }],
      tags: [{ name: 'Vögel' }],
    };
    for (const body of [
      { ...fields, poll: null, media_ids: [] },
      form,
      new URLSearchParams(fields),
      new URLSearchParams(fields).toString(),
    ])
      expect(await amy.post('statuses', body)).toMatchObject(shown);
  });

  it('orders a long thread, collapses a hidden reply, and omits a deleted parent', async () => {
    const thread = [await postStatus(cat, 'Once')];
    for (let count = 0; count < 42; count += 1)
      thread.push(await postStatus(count ? cat : bea, 'And then', { in_reply_to_id: thread.at(-1).id }));
    const [first, second] = thread;
    expect(second).toMatchObject({ in_reply_to_id: first.id, in_reply_to_account_id: cat.id });
    expect(idsOf((await anonymous.get(`statuses/${thread.at(-1).id}/context`)).ancestors)).toEqual(idsOf(thread.slice(2, -1)));
    await gql(url, `mutation { hideAnswer(input: { id: "${second.uri.slice(-36)}" }) { post { id } } }`, {}, cat.token);
    const { descendants } = await amy.get(`statuses/${first.id}/context`);
    expect([idsOf(descendants), descendants[0].spoiler_text]).toEqual([idsOf(thread.slice(1)), 'Hidden reply']);
    expect(await bea.refusal('DELETE', `statuses/${first.id}`)).toBe(notFound);
    expect(await cat.delete(`statuses/${first.id}`)).toMatchObject({ text: 'Once' });
    expect(await bea.get(`statuses/${second.id}`)).toMatchObject({ in_reply_to_id: null, in_reply_to_account_id: null });
  });

  it('gives a boost its own id, and applies reactions to the original post', async () => {
    const { id } = await postStatus(amy, 'Pass it on');
    const boost = await bea.post(`statuses/${id}/reblog`);
    expect(boost).toMatchObject({ account: { id: bea.id }, reblog: { id, reblogged: true, reblogs_count: 1 } });
    expect(await bea.get(`accounts/${bea.id}/statuses?limit=1`)).toEqual([boost]);
    expect(await ids(amy, `statuses/${id}/reblogged_by`)).toEqual([bea.id]);
    expect(await bea.post(`statuses/${boost.id}/favourite`)).toMatchObject({ id, favourites_count: 1 });
    expect(await ids(amy, `statuses/${id}/favourited_by`)).toEqual([bea.id]);
    expect((await bea.post(`statuses/${id}/reblog`)).id).toBe(boost.id);
    const flags = Object.entries({ favourite: 'favourited', bookmark: 'bookmarked', pin: 'pinned', mute: 'muted', reblog: 'reblogged' });
    for (const [verb, flag] of flags) expect(await amy.post(`statuses/${boost.id}/${verb}`)).toMatchObject({ [flag]: true });
    for (const list of ['bookmarks', `accounts/${amy.id}/statuses?pinned=1`]) expect(await ids(amy, list)).toEqual([id]);
    for (const [verb, flag] of flags) expect(await amy.post(`statuses/${id}/un${verb}`)).toMatchObject({ id, [flag]: false });
    expect(await amy.refusal('DELETE', `statuses/${boost.id}`)).toBe(notFound);
    await bea.delete(`statuses/${boost.id}`);
    expect(await anonymous.get(`statuses/${id}`)).toMatchObject({ reblogs_count: 0 });
  });

  it('gives uploads numeric ids, and lets only their owner use them', async () => {
    const { id, url: link } = await amy.post('/api/v2/media', formOf(sample('location.jpg'), { description: 'Red', focus: '0.5,-1' }));
    expect([id, (await download(link)).status]).toEqual([expect.stringMatching(/^\d{18}$/), 200]);
    await amy.put(`media/${id}`, { description: 'Red and more' });
    const described = { id, description: 'Red and more', meta: { focus: { x: 0.5, y: -1 } } };
    expect(await amy.get(`media/${id}`)).toMatchObject(described);
    expect(await bea.refusal('PUT', `media/${id}`, { description: 'Mine' })).toBe(notFound);
    expect(await bea.refusal('POST', 'statuses', { media_ids: [id] })).toMatch(/^422 .*Image not found/);
    const status = await amy.post('statuses', `media_ids[]=${id}&visibility=private`);
    expect(await bea.get(`accounts/${amy.id}/statuses?only_media=true`)).toMatchObject([{ media_attachments: [described] }]);
    expect((await download(status.media_attachments[0].url)).status).toBe(200);
    expect(await amy.refusal('DELETE', `media/${id}`)).toMatch(/^422/);
    const unused = await amy.post('media', formOf(sample('animated.gif')));
    await amy.delete(`media/${unused.id}`);
    expect((await download(unused.url)).status).toBe(404);
    for (const body of [formOf(sample('drawing.svg')), formOf(Buffer.alloc(17 * 2 ** 20)), {}])
      expect(await amy.refusal('POST', 'media', body)).toMatch(/^422/);
  });

  it('updates a profile, including its avatar and header image', async () => {
    const form = new FormData();
    for (const image of ['avatar', 'header']) form.set(image, new Blob([new Uint8Array(sample('location.jpg'))]), 'face.jpg');
    const fields = { display_name: 'Cat', note: 'a < b', 'source[language]': 'de', discoverable: '0', 'fields_attributes[0][name]': '' };
    for (const [name, value] of Object.entries(fields)) form.set(name, value);
    const account = await cat.patch('accounts/update_credentials', form);
    expect(account).toMatchObject({
      display_name: 'Cat',
      note: '<p>a &lt; b</p>',
      source: { note: 'a < b', language: 'de', discoverable: false },
    });
    for (const image of ['avatar', 'header']) {
      expect((await download(account[image])).headers['content-type']).toBe('image/jpeg');
      expect((await cat.delete(`profile/${image}`))[image]).toMatch(image === 'avatar' ? /avatars\/\d+\.png$/ : /missing\.png$/);
    }
  });

  it("shows a private account's posts only to accepted followers", async () => {
    const dot = await signUp('dot');
    await dot.patch('accounts/update_credentials', 'source[privacy]=unlisted');
    expect(await postStatus(dot, 'Quietly')).toMatchObject({ visibility: 'unlisted' });
    await dot.patch('accounts/update_credentials', { locked: true, source: { privacy: 'unlisted' } });
    expect(await dot.get('preferences')).toMatchObject({ 'posting:default:visibility': 'private' });
    const { id } = await postStatus(dot, 'Between us');
    for (const app of [bea, cat]) expect(await app.post(`accounts/${dot.id}/follow`)).toMatchObject({ following: false, requested: true });
    expect(idsOf(await dot.all('follow_requests?limit=1'))).toEqual([cat.id, bea.id]);
    expect(await dot.post(`follow_requests/${bea.id}/authorize`)).toMatchObject({ followed_by: true });
    expect(await dot.post(`follow_requests/${cat.id}/reject`)).toMatchObject({ followed_by: false, requested_by: false });
    expect(await bea.get(`statuses/${id}`)).toMatchObject({ visibility: 'private', account: { locked: true } });
    expect(await bea.refusal('POST', `statuses/${id}/reblog`)).toMatch(/^403/);
    const reply = await postStatus(bea, 'Aloud', { in_reply_to_id: id, visibility: 'public' });
    expect(await cat.get(`statuses/${reply.id}`)).toMatchObject({ in_reply_to_id: null });
    await dot.post(`accounts/${bea.id}/remove_from_followers`);
    await expectHidden(id, bea);
  });

  it('follows, mutes temporarily and blocks', { tags: 'journey' }, async () => {
    for (const [verb, flag] of Object.entries({ follow: 'following', mute: 'muting', block: 'blocking' })) {
      const changed = await cat.post(`accounts/${amy.id}/${verb}`, { duration: 3_600 });
      expect(changed).toMatchObject({ [flag]: true, muting_expires_at: verb === 'mute' ? expect.any(String) : null });
      expect(await cat.get(`accounts/relationships?id[0]=${amy.id}&id[1]=7`)).toEqual([changed]);
      expect(await cat.post(`accounts/${amy.id}/un${verb}`)).toMatchObject({ [flag]: false });
    }
  });

  it('reads, dismisses and clears notifications, and shares the read marker with the website', async () => {
    const [newest, second, third] = await ada.get('notifications');
    expect(await ada.get('markers?timeline[]=notifications')).toMatchObject({ notifications: { last_read_id: '0' } });
    await ada.post('markers', `notifications[last_read_id]=${third.id}&home[last_read_id]=${second.id}`);
    expect(await ada.get('markers?timeline=home')).toMatchObject({ home: { last_read_id: second.id, version: 1 } });
    expect(await gql(url, '{ unreadNotifications }', {}, ada.token)).toEqual({ unreadNotifications: 2 });
    expect(await ada.get(`notifications/${newest.id}`)).toEqual(newest);
    expect(await amy.refusal('GET', `notifications/${newest.id}`)).toBe(notFound);
    await ada.post(`notifications/${newest.id}/dismiss`);
    expect(await ids(ada, 'notifications?limit=1')).toEqual([second.id]);
    await ada.post('notifications/clear');
    await ada.post('markers', { notifications: { last_read_id: '9'.repeat(30) } });
    const { id } = await postStatus(cat, 'Hello @ada');
    expect(await ada.get('notifications')).toMatchObject([{ type: 'mention', status: { id } }]);
    await ada.patch('/api/v2/notifications/policy', { for_not_following: 'filter' });
    expect(await ada.get('notifications/unread_count')).toEqual({ count: 0 });
    await ada.put('/api/v2/notifications/policy', { for_not_following: 'accept' });
    expect(await ada.get('notifications/unread_count')).toEqual({ count: 1 });
  });

  it('serves the same notification policy in version 1, which the official Android app uses', async () => {
    const others = { filter_not_followers: false, filter_new_accounts: false, filter_private_mentions: false };
    expect(await ada.put('notifications/policy', { filter_not_following: true, ...others })).toMatchObject({ filter_not_following: true });
    expect(await ada.get('/api/v2/notifications/policy')).toMatchObject({ for_not_following: 'filter' });
    await ada.patch('notifications/policy', { filter_not_following: false });
    expect(await ada.get('notifications/policy')).toMatchObject({ filter_not_following: false, ...others });
    expect(await ada.refusal('PUT', 'notifications/policy', { filter_new_accounts: true })).toContain('policies other than');
  });

  it('serves notification groups and requests', async () => {
    await ada.post('/api/v2/notifications/clear');
    await ada.patch('/api/v2/notifications/policy', { for_not_following: 'filter' });
    for (const verb of ['dismiss', 'accept']) {
      await postStatus(cat, 'Hello again @ada');
      const [request] = await ada.get('notifications/requests');
      expect(await ada.get(`notifications/requests/${request.id}`)).toEqual(request);
      await ada.post(`notifications/requests/${request.id}/${verb}`);
      await ada.post(`notifications/requests/${verb}`, { id: [request.id] });
    }
    expect(await ada.get('notifications/requests/merged')).toEqual({ merged: true });
    await ada.patch('/api/v2/notifications/policy', { for_not_following: 'accept' });
    const path = `/api/v2/notifications/${(await ada.get('/api/v2/notifications')).notification_groups[0].group_key}`;
    expect(await ada.get(`${path}/accounts`)).toEqual((await ada.get(path)).accounts);
    await ada.post(`${path}/dismiss`);
    expect(await ada.get('/api/v2/notifications/unread_count')).toEqual({ count: 1 });
  });

  it('accepts blur filters, interaction policies and delete_media', async () => {
    const blur = { title: 'Bugs', context: ['home'], filter_action: 'blur', keywords_attributes: [{ keyword: 'spider' }] };
    const filter = await ada.post('/api/v2/filters', blur);
    await ada.put(`filters/${filter.keywords[0].id}`, { irreversible: false });
    const media_ids = [(await amy.post('media', formOf(sample('transparent.png')))).id];
    const path = `statuses/${(await postStatus(amy, 'A spider', { media_ids })).id}`;
    await amy.put(`${path}/interaction_policy`, { quote_approval_policy: 'nobody' });
    expect(await ada.get(path)).toMatchObject({
      filtered: [{ filter: { filter_action: 'blur' } }],
      quote_approval: { current_user: 'denied' },
    });
    const { media_attachments } = await amy.delete(`${path}?delete_media=true`);
    expect((await fetch(media_attachments[0].url)).status).toBe(404);
    await ada.delete(`/api/v2/filters/${filter.id}`);
  });

  it('edits a post and its alt text, and records the edit history', async () => {
    const media_ids = [(await amy.post('media', formOf(sample('transparent.png')))).id];
    const path = `statuses/${(await postStatus(amy, 'Teh', { media_ids })).id}`;
    expect(await anonymous.get(`${path}/history`)).toHaveLength(1);
    const edited = await amy.put(path, { status: 'The', media_ids, media_attributes: [{ id: media_ids[0], description: 'Clear' }] });
    expect(edited).toMatchObject({ edited_at: expect.any(String), media_attachments: [{ description: 'Clear' }] });
    expect(await amy.get(`${path}/source`)).toMatchObject({ text: 'The' });
    expect(await anonymous.get(`${path}/history`)).toMatchObject([{ content: '<p>Teh</p>' }, { content: '<p>The</p>' }]);
    expect(await amy.refusal('PUT', path, { status: 'The', visibility: 'private' })).toMatch(/^422/);
    expect(await bea.refusal('PUT', path, { status: 'Mine' })).toBe(notFound);
  });

  it('creates a poll, votes, quotes a post and revokes the quote', async () => {
    const { id, poll, url: link } = await amy.post('statuses', 'status=Tea?&poll[options][]=Yes&poll[options][]=No&poll[expires_in]=300');
    expect(await bea.post(`polls/${poll.id}/votes`, { choices: [1] })).toMatchObject({ voted: true, own_votes: [1] });
    expect(await anonymous.get(`polls/${poll.id}`)).toMatchObject({ votes_count: 1, options: [{ votes_count: 0 }, { votes_count: 1 }] });
    expect(await amy.refusal('PUT', `statuses/${id}`, { status: 'Tea?', poll: { options: ['No', 'Yes'] } })).toMatch(/^422 .*poll/);
    const quoting = await postStatus(cat, 'Look', { quoted_status_id: id });
    expect(quoting).toMatchObject({ content: expect.stringContaining(link), quote: { quoted_status: { id, quotes_count: 1 } } });
    expect((await postStatus(bea, 'Yes', { quoted_status_id: quoting.id })).quote.quoted_status.quote).toEqual({
      state: 'accepted',
      quoted_status_id: id,
    });
    expect(await ids(amy, `statuses/${id}/quotes`)).toEqual([quoting.id]);
    expect(await amy.get('notifications?limit=1')).toMatchObject([{ type: 'quote' }]);
    expect(await amy.post(`statuses/${id}/quotes/${quoting.id}/revoke`)).toMatchObject({
      content: '<p>Look</p>',
      quote: { state: 'revoked' },
    });
  });

  it('serves direct messages as direct statuses, only to members of the conversation', async () => {
    const first = await postStatus(amy, '@bea @cat Supper?', direct);
    expect(await bea.get('notifications?limit=1')).toMatchObject([{ type: 'mention', status: { id: first.id, ...direct } }]);
    // Cat does not follow Amy, so she receives it as a message request.
    expect(await ids(cat, 'notifications')).not.toContain(first.id);
    const second = await postStatus(bea, '@amy @cat Without @ada', { in_reply_to_id: first.id });
    const aside = await postStatus(bea, '@amy Must she?', { in_reply_to_id: second.id, ...direct });
    await expectHidden(second.id, ada);
    await expectHidden(aside.id, cat);
    expect(await cat.get(`statuses/${first.id}/context`)).toMatchObject({ descendants: [{ id: second.id, in_reply_to_id: first.id }] });
    expect(idsOf(await amy.all('timelines/direct?limit=2'))).toEqual(idsOf([aside, second, first]));
    expect(await cat.refusal('POST', 'statuses', { status: 'Yes', in_reply_to_id: first.id, visibility: 'public' })).toMatch(/^422/);
    expect(await cat.refusal('POST', `statuses/${first.id}/reblog`)).toMatch(/^422 .*direct messages/);
    const [conversation] = await cat.get('conversations');
    expect(conversation).toMatchObject({ unread: true, last_status: { id: second.id } });
    expect(await ada.refusal('POST', `conversations/${conversation.id}/read`)).toBe(notFound);
    expect(await cat.post(`conversations/${conversation.id}/read`)).toMatchObject({ unread: false });
    expect(await cat.post(`statuses/${first.id}/mute`)).toMatchObject({ muted: true });
    const writer = appAt(url, await (await newApp(url, 'write')).logIn(cat.token!));
    expect(await writer.refusal('POST', `statuses/${first.id}/mute`)).toBe(notFound);
    expect(await writer.post(`conversations/${conversation.id}/read`)).toMatchObject({ last_status: null });
    await cat.post('reports', { account_id: bea.id, status_ids: [second.id], category: 'spam' });
    await cat.delete(`conversations/${conversation.id}`);
    await bea.delete(`statuses/${aside.id}`);
    expect([await cat.get('conversations'), await amy.get(`statuses?id=${aside.id}`)]).toEqual([[], []]);
  });

  it('manages lists and followed hashtags', async () => {
    const { id } = await bea.post('lists', { title: 'Near' });
    const list = await bea.put(`lists/${id}`, { title: 'Dear' });
    await bea.post(`lists/${id}/accounts`, { account_ids: [amy.id] });
    const [listed, tagged] = [await postStatus(amy, 'Listed'), await postStatus(cat, '#Owls')];
    expect([await bea.get(`lists/${id}`), await bea.get(`accounts/${amy.id}/lists`)]).toEqual([list, [list]]);
    expect(await ids(bea, `lists/${id}/accounts?limit=0`)).toEqual([amy.id]);
    expect(await ids(bea, `timelines/list/${id}?limit=1`)).toEqual([listed.id]);
    expect(await amy.refusal('GET', `timelines/list/${id}`)).toBe(notFound);
    await bea.delete(`lists/${id}/accounts?account_ids[]=${amy.id}`);
    expect(await bea.get(`timelines/list/${id}`)).toEqual([]);
    await bea.delete(`lists/${id}`);
    const followed = await bea.post('tags/OWLS/follow');
    expect([followed.name, await bea.get('followed_tags')]).toEqual(['OWLS', [{ ...followed, name: 'owls' }]]);
    expect(await ids(bea, 'timelines/home?limit=1')).toEqual([tagged.id]);
    await bea.post('tags/owls/unfollow');
    expect([await bea.get('lists'), await bea.get('tags/owls')]).toMatchObject([[], { following: false }]);
  });

  it('a domain is blocked and unblocked', async () => {
    await bea.post('domain_blocks', { domain: 'Spam.example' });
    expect(await bea.get('domain_blocks')).toEqual(['spam.example']);
    await bea.delete('domain_blocks?domain=spam.example');
    expect(await bea.get('domain_blocks')).toEqual([]);
  });

  it('a status is scheduled, rescheduled and canceled', async () => {
    const [tomorrow, later] = [1, 2].map((days) => new Date(Date.now() + days * 86_400_000).toISOString());
    const scheduled = await bea.post('statuses', { status: 'soon', scheduled_at: tomorrow });
    const path = `scheduled_statuses/${scheduled.id}`;
    expect([await bea.get(path), await bea.get('scheduled_statuses')]).toEqual([scheduled, [scheduled]]);
    expect(await bea.put(path, { scheduled_at: later })).toEqual({ ...scheduled, scheduled_at: later });
    expect([await bea.delete(path), await bea.get('scheduled_statuses')]).toEqual([{}, []]);
  });

  it('serves muted words through the v1 and v2 filter APIs', async () => {
    const words = async () => (await gql(url, '{ mutedWords { word } }', {}, bea.token)).mutedWords.flatMap(Object.values);
    const status = await postStatus(amy, 'Plums again');
    const created = await bea.post(
      '/api/v2/filters',
      'title=Fruit&keywords_attributes[][keyword]=figs&keywords_attributes[][keyword]=pears',
    );
    const filter = `/api/v2/filters/${created.id}`;
    const typo = await bea.post(`${filter}/keywords`, { keyword: 'plms' });
    const plums = await bea.put(`/api/v2/filters/keywords/${typo.id}`, { keyword: 'plums' });
    expect(await ids(bea, 'timelines/home')).not.toContain(status.id);
    expect(await bea.get(`statuses/${status.id}`)).toMatchObject({ filtered: [{ keyword_matches: ['plums'] }] });
    await bea.put(filter, { expires_in: 600, keywords_attributes: [{ id: created.keywords[0].id, _destroy: true }] });
    await bea.delete(`/api/v2/filters/keywords/${created.keywords[1].id}`);
    expect(await bea.get(`${filter}/keywords`)).toEqual([await bea.get(`/api/v2/filters/keywords/${plums.id}`)]);
    expect(await bea.get(`filters/${plums.id}`)).toMatchObject({ expires_at: expect.any(String) });
    const nuts = await bea.put(`filters/${(await bea.post('filters', { phrase: 'nts' })).id}`, { phrase: 'nuts' });
    expect(await bea.get('/api/v2/filters')).toMatchObject([await bea.get(filter), { title: 'nuts' }]);
    expect([await words(), await ids(bea, 'filters')]).toEqual([
      ['nuts', 'plums'],
      [plums.id, nuts.id],
    ]);
    for (const path of [filter, `filters/${nuts.id}`]) await bea.delete(path);
    expect([await words(), await bea.get('/api/v2/filters')]).toEqual([[], []]);
  });
});

/** Asserts that no route reveals that the status exists. */
async function expectHidden(id: string, app: App): Promise<void> {
  for (const { method, path } of endpoints.filter((each) => each.scope && /\/(?:statuses|polls)\/:id/.test(each.path)))
    expect(await app.refusal(method, path.replaceAll(/:\w+/g, id)), path).toBe(notFound);
  expect(await app.refusal('POST', 'statuses', { status: 'Me too', in_reply_to_id: id })).toBe(notFound);
  expect(await anonymous.refusal('GET', `statuses/${id}`)).toBe(notFound);
}

describe('errors and edge cases', () => {
  it.each<[string, object | string | undefined, RegExp]>([
    ['POST statuses', { status: ' ' }, /^422 Validation failed: Text can't be blank/],
    ['POST statuses', { status: 'a'.repeat(501) }, /^422 .*limit of 500 exceeded/],
    ['POST statuses', { status: 'a', spoiler_text: 'a'.repeat(501) }, /^422 .*content warning/],
    ['POST statuses', { status: 'a', visibility: 'mutuals' }, /^422 .*visibility/],
    ['POST statuses', { status: 'a', visibility: ['private'] }, /^400 .*a single value/],
    ['POST statuses', { status: 'a', scheduled_at: '2031-01-01' }, /^422 .*must be a date and time/],
    ['POST statuses', { status: 'a', ...direct }, /^422 .*Mention at least one/],
    ['POST statuses', { status: '@amy @nobody', ...direct }, /^422 .*no @nobody/],
    ['POST statuses', { status: '@amy', poll: { options: ['a', 'b'] }, ...direct }, /^422 This server does not support polls/],
    ['POST lists', { title: 'a', exclusive: true }, /^422 This server does not support exclusive lists/],
    ['POST statuses', { status: 'a\0' }, /^400 .*NUL/],
    ['POST statuses', '{"status": "a", "in_reply_to_id": 1e17}', /^400 .*as a string/],
    ['POST statuses', '{"status"', /^400 .*JSON/],
    ['POST statuses', formOf(sample('location.jpg')), /^422 This endpoint does not accept files/],
    ['POST statuses/1/reblog', { visibility: 'private' }, /^422 This server does not support followers-only boosts/],
    ['POST /api/v2/filters', { title: 'a', context: ['garden'] }, /^422 .*one or more of home/],
    ['PATCH accounts/update_credentials', { fields_attributes: 'a' }, /^422 .*Send profile fields as/],
    ['GET timelines/home?max_id=abc', undefined, /^400 .*numeric id/],
    ['GET /api/v3/unheard/of', undefined, /^404 This server/],
    ['POST collections', {}, /^422 This server/],
  ])('rejects an invalid %s with an explanation (%#)', async (line, body, expected) => {
    expect(await cat.refusal(...(line.split(' ') as [string, string]), body)).toMatch(expected);
  });

  it.each(['199999999999999999', '9'.repeat(30), 'abc'])('returns 404 for the id %s on every route', async (id) => {
    for (const { method, path } of endpoints.filter((each) => each.scope && each.path.includes(':id')))
      expect(await cat.refusal(method, path.replaceAll(/:\w+/g, id)), `${method} ${path}`).toBe(notFound);
  });

  it('returns an empty page without links beyond either end of a list', async () => {
    for (const path of ['timelines/home', 'notifications', 'blocks'])
      for (const boundary of ['max_id=1', `min_id=${'9'.repeat(30)}`])
        expect(await ada.send('GET', `${path}?${boundary}`)).toMatchObject({ status: 200, body: [], next: undefined, prev: undefined });
    expect(await ada.get(`/api/v2/search?q=the&type=statuses&offset=${'9'.repeat(30)}`)).toMatchObject({ statuses: [] });
  });

  it('deduplicates posts by Idempotency-Key, unless the text differs', async () => {
    const key = { 'idempotency-key': 'one' };
    const { id } = await cat.post('statuses', { status: 'Once', language: 'en' }, key);
    expect(await appAt(system.urls[1], cat.token).post('statuses', { language: 'en', status: 'Once' }, key)).toMatchObject({ id });
    expect(await cat.post('statuses', { status: 'Twice' }, key)).toMatchObject({ content: '<p>Twice</p>' });
  });

  it('responds to a write even if the read model does not catch up in time', async () => {
    const [post, message, follow] = await system.node.readSide!.database.transaction({}, async (session) => {
      await session.query({ text: 'lock table starling.checkpoints in exclusive mode' });
      return Promise.all([
        postStatus(cat, 'Late', { visibility: 'private' }),
        postStatus(cat, '@ben late', direct),
        cat.post(`accounts/${bea.id}/follow`),
      ]);
    });
    await system.caughtUp();
    expect(follow.following).toBe(true);
    for (const late of [post, message]) expect(await cat.get(`statuses/${late.id}`)).toMatchObject({ ...late, account: { id: cat.id } });
  });

  it("enforces the token's scopes", async () => {
    const reader = appAt(url, await (await newApp(url, 'read:statuses')).logIn(cat.token!));
    await reader.get('timelines/home');
    for (const { method, path } of endpoints.filter((each) => each.scope && (each.method !== 'GET' || each.scope !== 'read:statuses')))
      expect(await reader.refusal(method, path), path).toMatch(/^403 This action is outside the authorized scopes/);
  });

  it('rejects a missing token, and one that is revoked between two pages', async () => {
    const app = await signUp('eli');
    const { next } = await app.send('GET', 'timelines/public');
    await gql(url, 'mutation { logout { userErrors { code } } }', {}, app.token);
    expect(await app.refusal('GET', next!)).toBe('401 The access token is invalid');
    expect(await anonymous.refusal('GET', 'timelines/home')).toBe('401 The access token is invalid');
  });

  it('accepts uploads again after truncated ones', async () => {
    const truncated = '--b\r\nContent-Disposition: form-data; name="file"; filename="a"\r\n\r\nhalf of a picture';
    for (let count = 0; count <= limits.uploadsAtOncePerUserMax; count += 1)
      expect(await bea.refusal('POST', 'media', truncated, { 'content-type': 'multipart/form-data; boundary=b' })).toMatch(/^4/);
    await eventually(async () => (await bea.send('POST', 'media', formOf(sample('location.jpg')))).status === 200, 'an upload');
  });

  it('removes the app markers of a deleted account', async () => {
    const [app, { database }] = [await signUp('fay'), system.node.readSide!];
    const count = async () => (await database.query({ text: 'select from starling.app_notes' })).length;
    const before = await count();
    await app.post('markers', 'home[last_read_id]=1');
    await gql(url, 'mutation { deleteAccount(input: {}) { position } }', {}, app.token);
    await system.caughtUp();
    await applyRetention({ ...system.node, database });
    expect(await count()).toBe(before);
  });

  it('allows cross-origin requests', async () => {
    const headers = { origin: 'https://app.example', 'access-control-request-headers': 'authorization,idempotency-key' };
    expect((await download(`${url}/api/v1/statuses/1`, { method: 'OPTIONS', headers })).headers).toMatchObject({
      'access-control-allow-origin': '*',
      'access-control-allow-headers': 'authorization,idempotency-key',
      'access-control-allow-methods': 'GET, POST, PUT, PATCH, DELETE',
      'x-ratelimit-limit': '300',
    });
  });
});

describe('API coverage', () => {
  const routes = endpoints.filter(({ path }) => path.startsWith('/api/'));

  it('unsupported routes return an empty result or an explanation', async () => {
    for (const { method, path } of routes.filter(({ scope }) => scope === null))
      expect(await ada.refusal(method, path.replaceAll(/:\w+/g, amy.id))).toMatch(
        method === 'GET' ? /^200/ : /^422 This server does not support /,
      );
  });

  it('every supported route has returned a successful response in these tests', async () => {
    for (const path of ['suggestions', '/api/v2/suggestions', `accounts?id[]=${amy.id}`, `accounts/familiar_followers?id=${amy.id}`])
      expect(await ada.get(path)).not.toEqual([]);
    await ada.get('/api/v2/notifications/policy');
    for (const path of ['trends', 'trends/tags', 'trends/statuses']) await ada.get(path);
    await ada.post(`accounts/${amy.id}/note`, { comment: 'Met at the harbour' });
    expect(await ada.get('directory')).not.toEqual([]);
    await appendAnnouncement(system.node.log, (await gql(url, '{ viewer { id } }', {}, ada.token)).viewer.id, 'Welcome');
    await system.caughtUp();
    await ada.post(`announcements/${(await ada.get('announcements'))[0].id}/dismiss`);
    const lines = routes.filter(({ scope }) => scope).map(({ method, path }) => `${method} ${path}`);
    const covered = new Set(requestLog.filter(({ status }) => status === 200).map(({ line }) => templateOf(line, lines)));
    // Only a federating site has backfills, so the tests of federation cover that route.
    expect(lines.filter((line) => !covered.has(line))).toEqual(['GET /api/v1_alpha/async_refreshes/:id']);
  });

  it('every supported route has a schema', () => {
    expect(
      routes.filter(({ scope, method, path }) => scope && !hasSchema(method, path)).map(({ method, path }) => `${method} ${path}`),
    ).toEqual([]);
  });

  it('validation detects a single invalid field', async () => {
    const [status] = await ada.get('timelines/home');
    const changes = [{ mentions: null }, { uri: undefined }, { id: 1 }, { visibility: 'secret' }, { created_at: '2026-01-01T00:00:00Z' }];
    for (const change of [...changes, { account: { ...status.account, avatar: '' } }, { reblog: {} }])
      expect(schemaViolationsOf('GET', '/api/v1/timelines/home', 200, [{ ...status, ...change }]), Object.keys(change)[0]).not.toEqual([]);
  });
});
