import { join } from 'node:path';
import { createRestAPIClient } from 'masto';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { defaultRates } from '../../../../src/config/rate-settings.ts';
import { Publisher } from '../../../../src/network/content/scheduled-posts/publisher.ts';
import { sweep } from '../../../../src/network/instance/media/sweeper.ts';
import type { NetworkServices } from '../../../../src/network/model/context.ts';
import { joinWithApp, type AppUser } from '../../../support/app-users.ts';
import { quiet } from '../../../support/archives.ts';
import { download, upload } from '../../../support/images.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { readZip } from '../../../support/zip.ts';
import { gql } from '../../../support/graphql-client.ts';
import { jobs } from '../../../../src/network/content/scheduled-posts/jobs.ts';
import { readConfig } from '../../../../src/config/config.ts';

const hourMs = 3_600_000;
const start = Date.now();
const inHours = (hours: number) => new Date(start + hours * hourMs).toISOString();

let system: WholeSystem;
let author: AppUser, reader: AppUser;
let pairs = 0;

beforeAll(async () => {
  system = await startWholeSystem({ secondGateway: true });
});
afterAll(() => system.stop());

beforeEach(async () => {
  pairs += 1;
  [author, reader] = await Promise.all([joinWithApp(system.urls[0], `author${pairs}`), joinWithApp(system.urls[1], `reader${pairs}`)]);
});

const payload = '{ scheduledPost { id text scheduledAt media { url } } userErrors { code } }';

async function schedule(input: object = {}, at = inHours(1), user = author) {
  const mutation = `mutation ($input: CreatePostInput!, $at: DateTime!) { schedulePost(input: $input, scheduledAt: $at) ${payload} }`;
  const { scheduledPost, userErrors } = (await user.gql(mutation, { input: { text: 'later', ...input }, at })).schedulePost;
  return scheduledPost ?? userErrors[0].code;
}

async function change(action: 'update' | 'cancel', input: string, user = author) {
  const { scheduledPost, userErrors } = (await user.gql(`mutation { it: ${action}ScheduledPost(input: { ${input} }) ${payload} }`)).it;
  return scheduledPost ?? userErrors[0]?.code;
}

/** Runs a publisher as if the hours had passed. */
async function publishAt(hours: number, overrides: Partial<NetworkServices> = {}): Promise<void> {
  await system.caughtUp();
  const publisher = new Publisher({ ...system.services, ...overrides });
  while ((await publisher.publishDue(start + hours * hourMs)) === 0);
}

const waiting = async (user = author) => (await user.gql('{ scheduledPosts { text failure { code } } }')).scheduledPosts;
const published = (user = author) => user.all(`accounts/${user.id}/statuses`);
const operate = (job: 'suspend-user' | 'restore-user') => system.runOperation({ job, arguments: { handle: author.handle } }, quiet);

describe('editing', () => {
  const image = async () => (await upload(system.urls[0], author.token)).id;

  test('the warning, audience, poll and images can be changed, and an omitted field keeps its value', async () => {
    const [kept, dropped, added] = [await image(), await image(), await image()];
    const { id, media } = await schedule({ media: [{ id: kept }, { id: dropped }], quotePolicy: 'FOLLOWERS' });
    const update = (input: string) => change('update', `id: "${id}" ${input}`);
    await update('contentWarning: "careful" visibility: FOLLOWERS poll: { options: ["a", "b"], seconds: 600, multiple: true }');
    await update(`media: [{ id: "${added}" }, { id: "${kept}", description: "Kale" }]`);
    expect(await update(`media: [{ id: "${(await upload(system.urls[0], reader.token)).id}" }]`)).toBe('media-not-found');
    expect((await author.gql('{ scheduledPosts { poll { options seconds multiple hidesTotals } } }')).scheduledPosts).toEqual([
      { poll: { options: ['a', 'b'], seconds: 600, multiple: true, hidesTotals: false } },
    ]);
    expect((await download(media[1].url)).status).toBe(404);
    await publishAt(1);
    expect(await published()).toMatchObject([
      {
        spoiler_text: 'careful',
        visibility: 'private',
        poll: { multiple: true },
        media_attachments: [{ url: expect.stringContaining(added) }, { description: 'Kale' }],
      },
    ]);
  });

  test('null removes a part, and a post that becomes public gets the default quote policy', async () => {
    await author.gql('mutation { setDefaultQuotePolicy(input: { policy: NOBODY }) { userErrors { code } } }');
    const poll = { options: ['a', 'b'], seconds: 600 };
    const { id } = await schedule({ contentWarning: 'careful', visibility: 'FOLLOWERS', poll, media: [{ id: await image() }] });
    expect(await change('update', `id: "${id}" text: "" media: null`)).toBe('post-empty');
    await change('update', `id: "${id}" contentWarning: null visibility: PUBLIC poll: null media: null`);
    await publishAt(1);
    expect(await published()).toMatchObject([
      { spoiler_text: '', sensitive: false, visibility: 'public', poll: null, media_attachments: [], quote_approval: { automatic: [] } },
    ]);
  });

  test('a command id cannot be reused for other details', async () => {
    const { id } = await schedule();
    const update = (visibility: string) => change('update', `id: "${id}" visibility: ${visibility} commandId: "once"`);
    expect([await update('UNLISTED'), await update('UNLISTED'), await update('FOLLOWERS')]).toMatchObject([
      { id },
      { id },
      'command-id-reused',
    ]);
  });

  test('an app can describe all scheduled images at once', async () => {
    await schedule({ media: [{ id: await image() }, { id: await image() }, { id: await image() }] });
    const attachments = async (): Promise<{ id: string }[]> => (await author.get('scheduled_statuses'))[0].media_attachments;
    const ids = (await attachments()).map(({ id }) => id);
    const described = ids.map((id) => ({ description: `Image ${id}` }));
    expect(await Promise.all(ids.map((id, at) => author.put(`media/${id}`, described[at])))).toMatchObject(described);
    await author.put(`media/${ids[0]}`, { focus: '0.5,0' });
    expect([await attachments(), await author.get(`media/${ids[0]}`)]).toMatchObject([described, described[0]]);
    await publishAt(1);
    expect((await published())[0].media_attachments).toMatchObject(described);
    expect(await author.refusal('PUT', `media/${ids[0]}`, { description: 'late' })).toContain('already been posted');
  });
});

describe('publishing', () => {
  test('a post stays private until it is due, and competing gateways publish it once', { tags: 'journey' }, async () => {
    await schedule({ text: `hi @${reader.handle}`, contentWarning: 'careful', poll: { options: ['a', 'b'], seconds: 600 } });
    await publishAt(0.999);
    expect([await published(), await waiting(reader), await reader.get('notifications')]).toEqual([[], [], []]);

    const before = Date.now();
    await Promise.all([publishAt(1), publishAt(1), publishAt(1)]);
    const posts = await published();
    expect(posts).toMatchObject([{ spoiler_text: 'careful', visibility: 'public' }]);
    expect(Date.parse(posts[0].poll.expires_at)).toBeGreaterThanOrEqual(before + 600_000);
    expect(await reader.get('notifications')).toMatchObject([{ type: 'mention' }]);
    expect(await waiting()).toEqual([]);
  });

  test('making the account public does not widen the audience', async () => {
    await author.patch('accounts/update_credentials', { locked: true });
    await schedule();
    await author.patch('accounts/update_credentials', { locked: false });
    await publishAt(1);
    expect(await published()).toMatchObject([{ visibility: 'private' }]);
  });

  test('making the account private narrows the audience of the posts that were scheduled before', async () => {
    const [, moved] = [await schedule({ quotePolicy: 'NOBODY' }), await schedule()];
    await author.patch('accounts/update_credentials', { locked: true });
    await change('update', `id: "${moved.id}", scheduledAt: "${inHours(1.5)}"`);
    await schedule({ visibility: 'PUBLIC' }, inHours(2));
    await publishAt(2);
    expect(await published()).toMatchObject([{ visibility: 'public' }, { visibility: 'private' }, { visibility: 'private' }]);
  });

  test('an image stays private, outlives its upload lease and is exported', async () => {
    const { id } = await upload(system.urls[0], author.token);
    const [{ url }] = (await schedule({ media: [{ id }] })).media;
    const unsigned = url.split('?')[0];
    await system.services.database.query({ text: `update starling.uploads set lease_ends = now() - interval '1 day'` });
    await sweep({ ...system.services, log: system.node.log });
    expect([(await download(url)).status, (await download(unsigned)).status]).toEqual([200, 404]);

    const file = join(await tempDir('scheduled'), 'export.zip');
    await system.runOperation({ job: 'export-user', arguments: { handle: author.handle, file } }, quiet);
    expect(JSON.parse(readZip(file, 'scheduled_posts.json'))).toMatchObject([{ text: 'later', media: [{ type: 'Image' }] }]);

    await publishAt(1);
    expect((await download(unsigned)).status).toBe(200);
  });

  test('a post that was due during a suspension waits for its author', async () => {
    const { id } = await schedule();
    await operate('suspend-user');
    await publishAt(1);
    await operate('restore-user');
    await publishAt(1);
    expect(await reader.get(`accounts/${author.id}/statuses`)).toEqual([]);

    const user = { ...author, ...(await logInAgain()) };
    expect(await waiting(user)).toEqual([{ text: 'later', failure: { code: 'account-suspended' } }]);
    await change('update', `id: "${id}" scheduledAt: "${inHours(2)}"`, user);
    await publishAt(2);
    expect(await reader.get(`accounts/${author.id}/statuses`)).toHaveLength(1);
  });

  test.each([
    ['in_reply_to_id', 'blocks the author'],
    ['in_reply_to_id', 'deletes it'],
    ['quoted_status_id', 'blocks the author'],
    ['quoted_status_id', 'deletes it'],
  ])('the draft is kept if the owner of its %s %s', async (field, action) => {
    const { id } = await reader.say('original');
    await author.say('later', { [field]: id, scheduled_at: inHours(1) });
    await (action === 'deletes it' ? reader.delete(`statuses/${id}`) : reader.post(`accounts/${author.id}/block`));
    await publishAt(1);
    expect([await published(), await waiting()]).toEqual([[], [{ text: 'later', failure: { code: 'post-not-found' } }]]);
  });

  test("the product's rule is applied again, and its outage only delays a post", async () => {
    await schedule();
    await publishAt(1, { postRule: () => Promise.reject(new Error('unavailable')) });
    expect(await waiting()).toEqual([{ text: 'later', failure: null }]);
    await publishAt(1, { postRule: async () => 'No.' });
    expect(await waiting()).toEqual([{ text: 'later', failure: { code: 'post-rejected' } }]);
  });

  test("posts over the rate limit wait, and delay nobody else's", async () => {
    const allowed = defaultRates.perHour.posts[1];
    for (let count = 0; count <= allowed; count += 1) await schedule();
    await schedule({}, inHours(2), reader);
    await publishAt(2);
    expect(await published()).toHaveLength(allowed);
    expect(await waiting()).toEqual([{ text: 'later', failure: null }]);
    expect(await published(reader)).toHaveLength(1);
  });

  test('waits for the outbound gate, so that a recovered copy publishes nothing', async () => {
    expect(await jobs(system.services, readConfig({}, {}, false))).toMatchObject([{ sends: true }]);
  });
});

async function logInAgain(): Promise<Pick<AppUser, 'gql'>> {
  const { login } = await gql(
    system.urls[0],
    `mutation { login(input: { handle: "${author.handle}", password: "correct horse battery" }) { token } }`,
  );
  return { gql: (document, variables) => gql(system.urls[0], document, variables, login.token) };
}

describe('managing', () => {
  test('bad input names its cause', async () => {
    expect(await schedule({}, inHours(-1))).toBe('schedule-in-past');
    expect(await schedule({}, '9999-01-01T00:00:00Z')).toBe('schedule-too-distant');
    expect(await schedule({ text: ' ' })).toBe('post-empty');
    for (const time of ['tomorrow', '2030-02-30T12:00:00Z', '2030-01-01T12:00:00', '2030-01-01T25:00:00Z'])
      await expect(schedule({}, time)).rejects.toThrow('Invalid time');
    expect(await author.refusal('POST', 'statuses', { status: 'a', scheduled_at: inHours(-1) })).toMatch(/^422 .*has passed/);
    expect(await author.refusal('POST', 'statuses', { status: 'a', scheduled_at: inHours(1), visibility: 'direct' })).toMatch(
      /^422 .*scheduling direct/,
    );
    expect([await waiting(), await published()]).toEqual([[], []]);
  });

  test('a retry schedules nothing twice', async () => {
    expect(await schedule({ commandId: 'one' })).toEqual(await schedule({ commandId: 'one' }));
    expect(await schedule({ commandId: 'one' }, inHours(2))).toBe('command-id-reused');
    expect(await waiting()).toHaveLength(1);
  });

  test('only the author can change or cancel a post', async () => {
    const [kept, canceled] = [await schedule(), await schedule()];
    for (const action of ['update', 'cancel'] as const)
      expect(await change(action, `id: "${kept.id}"`, reader)).toBe('scheduled-post-not-found');
    expect(await change('update', `id: "${kept.id}" text: "changed"`)).toEqual({ ...kept, text: 'changed' });
    expect(await change('cancel', `id: "${canceled.id}"`)).toBeUndefined();
    await publishAt(1);
    expect(await published()).toMatchObject([{ content: '<p>changed</p>' }]);
    expect(await change('cancel', `id: "${kept.id}"`)).toBe('scheduled-post-not-found');
  });

  test('masto.js schedules, pages, reschedules and cancels', async () => {
    const { statuses, scheduledStatuses } = createRestAPIClient({ url: system.urls[0], accessToken: author.token }).v1;
    const { id } = await statuses.create({ status: 'a', scheduledAt: inHours(1) });
    for (const status of ['b', 'c']) await statuses.create({ status, scheduledAt: inHours(1) });
    const pages = [];
    for await (const page of scheduledStatuses.list({ limit: 2 })) pages.push(page.map(({ params }) => params.text));
    expect(pages).toEqual([['c', 'b'], ['a']]);

    const moved = await scheduledStatuses.$select(id).update({ scheduledAt: inHours(5).replace('Z', '+02:00') });
    expect(moved).toMatchObject({ id, scheduledAt: inHours(3) });
    expect(await reader.refusal('GET', `scheduled_statuses/${id}`)).toMatch(/^404/);
    await scheduledStatuses.$select(id).remove();
    expect(await waiting()).toHaveLength(2);
  });
});
