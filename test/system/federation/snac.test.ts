import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { relatedHandles, messageTexts, notificationKinds, readPost, repliesTo, arrivesAtHome } from '../../support/federation/reads.ts';
import { hasSnac, startSnac, type Snac } from '../../support/federation/snac.ts';
import { freeOrigins, startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { download, upload } from '../../support/images.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';

/** snac2 works through its queues every few seconds. */
const patiently = { timeout: 40_000, interval: 200 };

describe.skipIf(!hasSnac)('with snac2', () => {
  let system: FederatedSystem;
  let snac: Snac;
  let ada: UserClient;
  let ben: UserClient;

  beforeAll(async () => {
    snac = await startSnac((await freeOrigins(1))[0]!);
    system = await startFederatedSystem([snac.origin]);
    [ada, ben] = await signUp(system.origin, 'ada', 'ben');
  });
  beforeEach(({ onTestFailed }) => onTestFailed(() => console.error(snac.log().slice(-3_000))));
  afterAll(() => Promise.all([system.stop(), snac.stop()]));

  test('bob follows ada, and gets her posts, images, edits, reposts and deletions', async () => {
    await snac.command('follow', `${system.origin}/users/ada`);
    await expect.poll(() => relatedHandles(ada, 'followers'), patiently).toEqual([snac.handle]);

    const image = await upload(system.origin, ada.token!);
    const { id } = await ada.post('A heron <b> #birds', { media: [{ id: image.id, description: 'On a roof' }], visibility: 'FOLLOWERS' });
    const status = await snac.shows('A heron &lt;b&gt;');
    expect(status).toMatchObject({ visibility: 'private', media_attachments: [{ description: 'On a roof' }] });
    expect((await download(status['media_attachments'][0].url)).status).toBe(200);

    await ada.act('editPost', `id: "${id}", text: "An egret"`);
    await snac.shows('An egret');
    await ada.act('deletePost', `id: "${id}"`);
    await expect.poll(() => snac.statusesWith('An egret'), patiently).toEqual([]);

    await ada.act('repost', `id: "${(await ben.post('By Ben')).id}"`);
    await expect.poll(async () => JSON.stringify(await snac.api('GET', 'timelines/home')), patiently).toContain('By Ben');
  });

  test('bob replies, likes, reposts, votes and writes privately', async () => {
    const { id } = await ada.post('Which birds?', { poll: { options: ['Heron', 'Egret', 'Ibis'], seconds: 3_600, multiple: true } });
    const status = await snac.shows('Which birds?');
    await snac.api('POST', `polls/${status['poll'].id}/votes`, { choices: ['0', '2'] });
    await snac.api('POST', `statuses/${status['id']}/favourite`);
    await snac.api('POST', `statuses/${status['id']}/reblog`);
    await snac.api('POST', 'statuses', { status: 'Both **tall** ones', in_reply_to_id: status['id'], visibility: 'public' });
    await snac.api('POST', 'statuses', { status: 'Just between us', in_reply_to_id: status['id'], visibility: 'direct' });

    const poll = { voterCount: 1, options: [{ voteCount: 1 }, { voteCount: 0 }, { voteCount: 1 }] };
    await expect.poll(() => readPost(ada, id), patiently).toMatchObject({ likeCount: 1, repostCount: 1, poll });
    await expect.poll(() => repliesTo(ben, id), patiently).toMatchObject([{ text: 'Both tall ones', author: { handle: snac.handle } }]);
    await expect.poll(() => messageTexts(ada, snac.handle), patiently).toEqual(['Just between us']);
    expect((await notificationKinds(ada)).toSorted()).toEqual(['FOLLOW', 'LIKE', 'REPLY', 'REPOST']);
  });

  test('ada follows bob by his address, and they talk', async () => {
    expect(await ada.act('follow', `handle: "@${snac.handle}"`)).toBeUndefined();
    await expect.poll(() => relatedHandles(ada, 'following'), patiently).toEqual([snac.handle]);
    const status = await snac.api('POST', 'statuses', { status: 'A kingfisher', visibility: 'private' });
    const { id, visibility } = await arrivesAtHome(ada, 'A kingfisher');
    expect([visibility, await readPost(ben, id)]).toEqual(['FOLLOWERS', null]);

    await ada.act('like', `id: "${id}"`);
    await ada.post('Where was it?', { inReplyTo: id });
    await ada.act('sendMessage', `to: ["${snac.handle}"], text: "Our secret"`);
    await ben.post(`Hello @${snac.handle}`);
    expect(await snac.mentions('Where was it?')).toMatchObject({ in_reply_to_id: status.id });
    expect(await snac.mentions('Our secret')).toMatchObject({ visibility: 'direct' });
    expect(await snac.api('GET', `statuses/${status.id}`)).toMatchObject({ favourites_count: 1 });
    await snac.mentions('Hello');
  });

  test('bob keeps following ada after she is renamed, and mentions her', async () => {
    expect(await ada.act('changeHandle', 'handle: "ada.king"')).toBeUndefined();
    await ada.post('Under a new name', { visibility: 'FOLLOWERS' });
    const status = await snac.shows('Under a new name');
    expect(status['account'].username).toBe('ada.king');
    // snac2 reads no address with a port in a text, but a reply mentions its parent's author.
    await snac.api('POST', 'statuses', { status: 'It suits you', in_reply_to_id: status['id'], visibility: 'private' });
    const { id } = await arrivesAtHome(ada, 'It suits you');
    expect(await readPost(ada, id, 'mentions { handle }')).toEqual({ mentions: [{ handle: 'ada.king' }] });
  });
});
