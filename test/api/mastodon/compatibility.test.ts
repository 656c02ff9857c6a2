import { afterAll, beforeAll, expect, it } from 'vitest';
import { joinWithApp, type AppUser } from '../../support/app-users.ts';
import { importerFor } from '../../support/imported-history.ts';
import { formOf, sample, upload } from '../../support/images.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';

let system: WholeSystem;
let url: string;
let amy: AppUser, bea: AppUser;

beforeAll(async () => {
  system = await startWholeSystem();
  [url] = system.urls;
  [amy, bea] = await Promise.all([joinWithApp(url, 'amy'), joinWithApp(url, 'bea')]);
  await bea.post(`accounts/${amy.id}/follow`);
});
afterAll(() => system.stop());

it('is recognized by megalodon', async () => {
  expect(await amy.get('/nodeinfo/2.0')).toMatchObject({ software: { name: 'starling' }, metadata: { upstream: { name: 'mastodon' } } });
});

it('serves /health', async () => {
  expect(await (await fetch(`${url}/health`)).text()).toBe('OK');
});

it('reads ids that are sent as JSON integers, and leaves digits in strings alone', async () => {
  const { id } = await amy.say('First');
  const text = `"${id}", ${id} \\`;
  const reply = await amy.post('statuses', `{"status": ${JSON.stringify(text)}, "x": 0.${id}, "in_reply_to_id": ${id}}`);
  expect([reply, await amy.get(`statuses/${reply.id}/source`)]).toMatchObject([{ in_reply_to_id: id }, { text }]);
  expect(await amy.post('markers', `{"home": {"last_read_id": ${id}}}`)).toMatchObject({ home: { last_read_id: id } });
});

it.each(['block', 'mute'])('finds a user by their exact handle after a %s', async (action) => {
  const { id, handle } = await joinWithApp(url, `to_${action}`);
  await amy.post(`accounts/${id}/${action}`);
  for (const query of [handle, `@${handle}`, `${handle}@${new URL(url).host}`])
    expect(await amy.get(`/api/v2/search?type=accounts&q=${query}`)).toMatchObject({ accounts: [{ id }] });
  expect(await amy.get('accounts/search?q=to_')).toEqual([]);
  expect((await amy.gql(`{ search(type: USERS, text: "@${handle}") { edges { cursor } } }`)).search.edges).toHaveLength(1);
});

it.each(['public', 'private', 'direct'])('keeps the image of a deleted %s status for a redraft', async (visibility) => {
  const statusOf = async (link: string) => (await fetch(link, { method: 'HEAD' })).status;
  const { id } = await amy.post('media', formOf(sample('location.jpg'), { description: 'First' }));
  const status = await amy.say('@bea look', { visibility, media_ids: [id], media_attributes: [{ id, description: 'Last' }] });
  const [attachment] = (await amy.delete(`statuses/${status.id}`)).media_attachments;
  const links = [attachment.preview_url, (await amy.put(`media/${id}`, { focus: '0,1' })).url, status.media_attachments[0].url];
  expect(await Promise.all(links.map(statusOf))).toEqual([200, 200, 404]);
  expect(await amy.say('Again', { media_ids: [id] })).toMatchObject({ media_attachments: [{ description: 'Last' }] });
});

it('has the content of a repost only in the inner status', async () => {
  const { id } = await amy.say('#quoting', { quoted_status_id: (await amy.say('Quoted')).id });
  const expected = { content: '', quote: null, tags: [], reblog: { id, quote: { state: 'accepted' } } };
  expect(await bea.post(`statuses/${id}/reblog`)).toMatchObject(expected);
});

it.each(['tl', 'cnr', 'zh-TW', 'zh-HK', 'zh-CN', 'zh-YUE'])('returns the language %s as it was sent', async (language) => {
  expect(await amy.say('Hello', { language })).toMatchObject({ language });
});

it("uses Mastodon's wording for errors about votes", async () => {
  const { id } = await amy.say('Which?', { poll: { options: ['a', 'b'], expires_in: 600 } });
  const vote = (...choices: number[]) => bea.refusal('POST', `polls/${id}/votes`, { choices });
  expect(await vote(5)).toMatch(/^422 .*The chosen vote option does not exist/);
  expect(await vote(0, 1)).toMatch(/^422 .*You have already voted on this poll/);
  expect(await vote(0)).toMatch(/^200/);
  expect(await vote(0)).toMatch(/^422 .*You have already voted on this poll/);
});

it('stores line breaks in forms as \\n', async () => {
  const [sent, stored] = ['one\r\ntwo', 'one\ntwo'];
  const form = () => formOf(sample('location.jpg'), { description: sent });
  expect(await amy.post('media', form())).toMatchObject({ description: stored });
  expect(JSON.stringify(await upload(url, amy.token, form()))).toContain(JSON.stringify(stored));
  expect(await amy.patch('accounts/update_credentials', new URLSearchParams({ note: sent }))).toMatchObject({ source: { note: stored } });
  const headers = { authorization: `Bearer ${amy.token}` };
  await fetch(`${url}/rest/tweet/amy`, { method: 'POST', headers, body: new URLSearchParams({ tweet: sent }) });
  await system.caughtUp();
  expect(await amy.get(`statuses/${(await amy.ids('timelines/home'))[0]}/source`)).toMatchObject({ text: stored });
});

it('paginates by the ids that clients compute from dates', async () => {
  const user = await joinWithApp(url, 'diarist');
  const idAt = (time: string | number) => BigInt(new Date(time).getTime()) << 16n;
  const daysAgo = (days: number) => Date.now() - days * 86_400_000;
  const read = async (query: string) =>
    (await user.get(`accounts/${user.id}/statuses?${query}`)).map(({ content }: { content: string }) => content.slice(3, -4)).join(' ');
  const [, second] = [await user.say('one'), await user.say('two'), await user.say('three')];
  expect(await read(`since_id=${idAt(daysAgo(1))}`)).toBe('three two one');
  expect(await read(`max_id=${idAt(daysAgo(30))}`)).toBe('');
  expect(await read(`max_id=${idAt(daysAgo(-1))}`)).toBe('three two one');
  expect(await read(`max_id=${idAt(second.created_at)}`)).toBe('one');
  expect(await read(`min_id=${idAt(second.created_at)}&limit=1`)).toBe('two');
  expect(await user.get(`timelines/home?max_id=${idAt(daysAgo(30))}`)).toEqual([]);

  const { post } = importerFor(system, user.handle);
  await post('recent', daysAgo(7));
  await post('ancient', '2015-01-01');
  expect(await read(`max_id=${idAt(daysAgo(30))}`)).toBe('ancient');
  expect(await read(`since_id=${idAt('2017-01-01')}`)).toBe('three two one recent');
});
