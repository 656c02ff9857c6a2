import { expect, test } from 'vitest';
import { takeChannelLine } from '../../../../src/api/mastodon/redrafts.ts';
import { limits } from '../../../../src/config/limits.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { statusOf } from '../../../support/product.ts';
import { homeOf, useClubSite } from '../channels/club-site.ts';
import { upload } from '../../../support/images.ts';

const { site, join, openClub } = useClubSite();
const refused = expect.stringMatching(/^422 .*looks like a redraft.*Send it on the website/);
const inAnHour = () => new Date(Date.now() + 3_600_000).toISOString();

/** Ann has a typo in the channel, and a follower outside it. */
async function makeTypo(access: 'INVITATION' | 'OPEN' = 'INVITATION') {
  const club = await openClub(access);
  await club.outsider.act('follow', `handle: "${club.ann.handle}"`);
  const { id: postId } = await club.post(club.ann, 'Teh minutes');
  await site.system.caughtUp();
  const [status] = await club.ann.app.get('timelines/home');
  return { ...club, postId, status, app: club.ann.app };
}

async function passTime({ ask }: Member, ms: number): Promise<void> {
  const text = `update starling.redrafts set expires_at = expires_at - $2 * interval '1 millisecond' where user_id = $1`;
  await site.system.services.database.query({ text, values: [(await ask('{ viewer { id } }')).viewer.id, ms] });
}

test.for(['INVITATION', 'OPEN'] as const)('a corrected redraft returns to its channel (%s)', { tags: 'journey' }, async (access) => {
  const { app, status, ben, outsider, page } = await makeTypo(access);
  const { text, visibility } = await app.delete(`statuses/${status.id}`);
  await app.post('statuses', { status: `${text.replace('Teh', 'The')}\nSee you`, visibility });
  expect([await page(ben), await homeOf(outsider)]).toEqual([['The minutes\nSee you'], []]);
  await app.post('statuses', { status: 'Something else', visibility });
  expect(await homeOf(outsider)).toEqual(['Something else']);
});

test.for(['INVITATION', 'OPEN'] as const)('a redraft without the line is refused unless it is made public (%s)', async (access) => {
  const { app, status, outsider } = await makeTypo(access);
  await app.delete(`statuses/${status.id}`);
  for (const more of [{ visibility: status.visibility }, {}, { visibility: status.visibility, scheduled_at: inAnHour() }])
    expect(await app.refusal('POST', 'statuses', { status: 'The minutes!\n\n→ The <Committee>', ...more })).toEqual(refused);
  await app.post('statuses', { status: 'The minutes', visibility: 'public' });
  expect(await homeOf(outsider)).toEqual(['The minutes']);
});

test.for(['INVITATION', 'OPEN'] as const)('an unrelated post is never refused (%s)', async (access) => {
  const { app, status } = await makeTypo(access);
  await app.get(`statuses/${status.id}/source`);
  await app.delete(`statuses/${status.id}?delete_media=true`);
  for (const more of [{ visibility: status.visibility }, {}, { visibility: status.visibility, scheduled_at: inAnHour() }])
    expect(await app.refusal('POST', 'statuses', { status: 'Good morning, unrelated', ...more })).toMatch(/^200/);
});

test('a redraft is compared with the last edit, for a day', async () => {
  const { app, status, ann, postId } = await makeTypo();
  await ann.act('editPost', `id: "${postId}" text: "The gate code is 4711"`);
  await app.delete(`statuses/${status.id}`);
  const post = { status: 'The gate code is 4712', visibility: 'private' };
  expect(await app.refusal('POST', 'statuses', post)).toMatch(/^422 .*#post-here/);
  await passTime(ann, limits.redraftExpectedMs);
  expect(await app.post('statuses', post)).toMatchObject({ visibility: 'private' });
});

test('a redraft is recognized by its image', async () => {
  const { ann, post } = await openClub('INVITATION');
  await post(ann, '', { media: [{ id: (await upload(site.system.urls[0], ann.token)).id }] });
  await site.system.caughtUp();
  const [status] = await ann.app.get('timelines/home');
  const { visibility, media_attachments } = await ann.app.delete(`statuses/${status.id}`);
  expect(await ann.app.refusal('POST', 'statuses', { status: 'Look', visibility, media_ids: [media_attachments[0].id] })).toEqual(refused);
});

test('an unknown route gets status 404 with any method, and an unsupported feature 422', async () => {
  const { app } = await join();
  for (const method of ['GET', 'POST', 'PUT', 'PATCH', 'DELETE']) expect(await app.refusal(method, '/api/v2/media/1')).toMatch(/^404/);
  expect(await app.refusal('POST', 'featured_tags')).toMatch(/^422/);
});

test('a redraft is refused if a manager removed the post first, or its author has left', async () => {
  const { app, status, postId, manager, ann, setRole } = await makeTypo();
  const { text } = await app.get(`statuses/${status.id}/source`);
  await passTime(ann, limits.redraftExpectedMs);
  await manager.act('removeChannelPost', `id: "${postId}"`);
  expect(await app.refusal('DELETE', `statuses/${status.id}`)).toMatch(/^404/);
  expect(await app.refusal('POST', 'statuses', { status: 'The minutes', visibility: 'private' })).toEqual(refused);
  expect(await app.refusal('POST', 'statuses', { status: text.replace(/.#post/, '#post'), visibility: 'public' })).toMatch(/^404/);
  await setRole(ann, 'NONE');
  expect(await app.refusal('POST', 'statuses', { status: text, visibility: 'private' })).toMatch(/^404/);
});

test('an app that reads the source can edit the post, or redraft it before deleting it', async () => {
  const { app, status, ben, outsider, page } = await makeTypo();
  const readSource = async () => (await app.get(`statuses/${status.id}/source`)).text;
  await app.put(`statuses/${status.id}`, { status: (await readSource()).replace('Teh', 'The') });
  await app.post('statuses', { status: 'After the edit', visibility: 'private' });
  const text = await readSource();
  expect(await app.refusal('POST', 'statuses', { status: 'The minutes', visibility: 'private' })).toEqual(refused);
  await app.post('statuses', { status: text.replace('minutes', 'agenda'), visibility: 'public' });
  expect([await page(ben), await homeOf(outsider)]).toEqual([['The agenda', 'The minutes'], ['After the edit']]);
  expect(await ben.app.get(`statuses/${status.id}/source`)).toMatchObject({ text: 'The minutes' });
});

test('a scheduled post that an app deletes and schedules again stays in its channel', async () => {
  const { id, ann } = await openClub('APPROVAL');
  await ann.ask(`mutation { schedulePost(input: { text: "Later", channel: "${id}" }, scheduledAt: "${inAnHour()}") { position } }`);
  await site.system.caughtUp();
  const [{ id: scheduledId, params }] = await ann.app.get('scheduled_statuses');
  await ann.app.delete(`scheduled_statuses/${scheduledId}`);
  const again = { visibility: params.visibility, scheduled_at: inAnHour() };
  expect(await ann.app.refusal('POST', 'statuses', { status: 'Later', ...again })).toEqual(refused);
  await ann.app.post('statuses', { status: params.text, ...again });
  expect(await ann.ask('{ scheduledPosts { text channel { id } } }')).toEqual({ scheduledPosts: [{ text: 'Later', channel: { id } }] });
});

test('the redraft of a direct message does not go to someone whom it only talks about', async () => {
  const [ann, ben, carl] = [await join(), await join(), await join()];
  const redraft = async (text: string) => {
    await ann.act('sendMessage', `to: ["${ben.handle}"] text: "${text}"`);
    const [message] = await ann.app.get('timelines/direct');
    const deleted = await ann.app.delete(`statuses/${message.id}`);
    return ann.app.refusal('POST', 'statuses', { status: deleted.text, visibility: deleted.visibility });
  };
  expect(await redraft(`Hello @${ben.handle}`)).toMatch(/^200/);
  expect(await redraft(`Do not tell @${carl.handle}`)).toEqual(refused);
  const corrected = { status: `@${ben.handle} Do not tell ${carl.handle}`, visibility: 'direct' };
  expect(await ann.app.refusal('POST', 'statuses', corrected)).toMatch(/^200/);
  expect(await ann.app.refusal('POST', 'statuses', { status: corrected.status }), 'the default visibility').toEqual(refused);
  expect(await carl.app.get('conversations')).toEqual([]);
});

test.for(['post', 'reply'])(
  'the redraft of a followers-only %s does not reach someone whom its list of mentions left out',
  async (kind) => {
    const [ann, carl] = [await join(), await join()];
    const parent = kind === 'reply' && { inReplyTo: (await ann.post('First')).id };
    await ann.post(`About @${carl.handle}`, { visibility: 'FOLLOWERS', mentions: [], ...parent });
    await site.system.caughtUp();
    const [status] = await ann.app.get('timelines/home');
    const { text, visibility, in_reply_to_id } = await ann.app.delete(`statuses/${status.id}`);
    const redraft = { status: text, visibility, ...(parent && { in_reply_to_id }) };
    expect(await ann.app.refusal('POST', 'statuses', redraft)).toEqual(refused);
  },
);

test('the redraft of a direct message does not reach an outsider if it is sent as a reply to a post', async () => {
  const [ann, ben, carl] = [await join(), await join(), await join()];
  const { id: in_reply_to_id } = await ben.app.post('statuses', { status: 'First' });
  await ann.act('sendMessage', `to: ["${ben.handle}"] text: "Do not tell @${carl.handle}"`);
  const [message] = await ann.app.get('timelines/direct');
  const { text, visibility } = await ann.app.delete(`statuses/${message.id}`);
  expect(await ann.app.refusal('POST', 'statuses', { status: text, visibility, in_reply_to_id })).toEqual(refused);
});

test("a reply outside a channel is not mistaken for the redraft of a channel's post", async () => {
  const { app, status, outsider } = await makeTypo();
  const { id: in_reply_to_id } = await outsider.app.post('statuses', { status: 'First' });
  await app.delete(`statuses/${status.id}`);
  expect(await app.refusal('POST', 'statuses', { status: 'The minutes', visibility: status.visibility, in_reply_to_id })).toMatch(/^200/);
});

test("a parameter that narrows the audience on another server is refused, and REST's channel is used", async () => {
  const { id, ann, ben, page } = await openClub('APPROVAL');
  for (const audience of [{ to: [ben.handle] }, { circle_id: '1' }, { group_id: '1' }, { channel: id }])
    expect(await ann.app.refusal('POST', 'statuses', { status: 'Secret', ...audience })).toMatch(/^422 .*audience/);
  await ann.app.post('statuses', { status: 'Hello', group_id: null, to: [], local_only: false });
  const tweet = (more: object, query = '') =>
    statusOf(site.system.urls[0], `POST /rest/tweet/${ann.handle}${query}`, ann.token, { tweet: 'By REST', ...more });
  const ignored = [await tweet({ channel_id: id }), await tweet({ private: true }), await tweet({}, '?visibility=followers')];
  expect([ignored, await tweet({ channel: id, private: false })]).toEqual([[400, 400, 400], 200]);
  expect(await page(ben)).toEqual(['By REST']);
});

test('an ordinary link to a channel is left alone', () => {
  const url = 'https://example.org/channels/0c0c0c0c-0000-8000-8000-000000000003';
  for (const text of [`Join us\n→ ${url}`, `${url}#post-here`, `→ https://example.org and ${url}#post-here`])
    expect(takeChannelLine(text)).toEqual({ text });
});
