import { createRestAPIClient } from 'masto';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { userIdOf } from '../../../../src/events/ids.ts';
import { sweep } from '../../../../src/network/instance/media/sweeper.ts';
import { newPostId } from '../../../../src/network/model/values/post-id.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { Publisher } from '../../../../src/network/content/scheduled-posts/publisher.ts';
import { measureDatabaseCost } from '../../../support/database-cost.ts';
import { download, upload } from '../../../support/images.ts';
import { html, redirect, startLinkedSite } from '../../../support/linked-site.ts';
import { quietOperation, useModeratedSite, type Member } from '../../../support/moderated-site.ts';

const [news, slow, intranet] = await Promise.all([startLinkedSite(), startLinkedSite(), startLinkedSite()]);
afterAll(() => Promise.all([news, slow, intranet].map((each) => each.close())));
const { site, join, caseOf, decide } = useModeratedSite({
  secondGateway: true,
  storageQuota: '10',
  previewOrigins: `${news.origin},${slow.origin}`,
});

const fields = 'linkPreview { url title description image { id url } }';
const sql = (text: string) => site.system.services.database.query({ text });
const idOf = ({ handle }: Member) => userIdOf(handle as AccountKey, site.system.services.namespace);
const enable = (enabled: boolean, by = site.root) => by.ask(`mutation { setLinkPreviews(enabled: ${enabled}) { userErrors { code } } }`);
const previewOf = async (viewer: Member, id: string) => (await viewer.ask(`{ post(id: "${id}") { ${fields} } }`)).post.linkPreview;
const homeOf = async (viewer: Member) =>
  (await viewer.ask(`{ homeTimeline(first: 5) { edges { node { ${fields} } } } }`)).homeTimeline.edges;
const requestsFor = (name: string) => news.requests.filter((path) => path.startsWith(`/${name}`));

async function finishJobs(): Promise<void> {
  await expect.poll(() => sql('select from starling.preview_jobs')).toEqual([]);
  await site.system.caughtUp();
}

async function share(author: Member, text: string, more?: object) {
  const post = await author.post(text, more);
  await finishJobs();
  return { ...post, preview: await previewOf(author, post.id) };
}

/** A page that responds only when the test says so. */
function holdPage(path: string) {
  let url = '';
  const requested = new Promise<() => void>((resolve) => {
    url = slow.serve(path, (request, response) => resolve(() => html('<title>Late</title>')(request, response)));
  });
  return { url, requested };
}

test('previews are off until an operator turns them on, which fetches nothing old', { tags: 'journey' }, async () => {
  const ann = await join();
  await share(ann, `${news.origin}/old`);
  await expect(enable(true, site.mod)).rejects.toThrow(/admin/i);
  await enable(true);
  expect((await ann.ask('{ about { linkPreviews } }')).about.linkPreviews).toBe(true);
  await share(ann, `${news.origin}/new`);
  expect(news.requests).toEqual(['/new', '/new.jpg']);
});

test('a preview appears in GraphQL, in a home page without SQL, and in Mastodon apps', { tags: 'journey' }, async () => {
  const ann = await join();
  const { preview, url } = await share(ann, `Read ${news.origin}/story#end, not ${news.origin}/second`);
  expect(preview).toMatchObject({ url: `${news.origin}/story#end`, title: 'story', description: 'A summary' });
  const image = await download(preview.image.url);
  expect([image.status, image.bytes.includes('Exif')]).toEqual([200, false]);
  await expect.poll(() => homeOf(ann)).toEqual([{ node: { linkPreview: preview } }]);
  const { details } = await measureDatabaseCost(site.system, () => homeOf(ann));
  expect(details.filter(({ text }) => text.includes('.posts'))).toEqual([]);
  const masto = createRestAPIClient({ url: site.system.urls[1], accessToken: ann.token });
  const [status] = await masto.v1.timelines.home.list();
  expect(status!.card).toMatchObject({ type: 'link', title: 'story', image: expect.stringContaining(preview.image.id) });
  const id = url.split('/').at(-1);
  expect((await ann.app.get(`statuses/${id}`)).card.url).toBe(preview.url);
});

test('a cached page is fetched once, and each post owns its image', async () => {
  const [ann, ben] = [await join(), await join()];
  const first = await share(ann, `${news.origin}/cached`);
  const second = await share(ben, `${news.origin}/cached#part`, { visibility: 'FOLLOWERS' });
  expect(requestsFor('cached')).toEqual(['/cached', '/cached.jpg']);
  await decide(site.mod, ann, 'SUSPEND');
  const urls = [first.preview.image.url, second.preview.image.url, second.preview.image.url.split('?')[0]];
  expect(await Promise.all(urls.map(async (url) => (await download(url)).status))).toEqual([404, 200, 404]);
});

test("a full storage quota costs only its owner's previews their image, and operators see the use", async () => {
  const [ann, ben] = [await join(), await join()];
  await sql(`insert into starling.storage_use values ('${idOf(ann)}', 9999999)`);
  const images = [];
  for (const user of [ann, ben, ann]) images.push((await share(user, `${news.origin}/full`)).preview.image !== null);
  expect(images).toEqual([false, true, false]);
  expect(await ann.ask('{ storageUse { bytes bytesMax } }')).toEqual({
    storageUse: { bytes: 9_999_999, bytesMax: 1e7 },
  });
});

test('an edit keeps the preview of an unchanged link, and otherwise replaces or removes it', async () => {
  const ann = await join();
  const { id, preview } = await share(ann, `${news.origin}/before`);
  await ann.act('editPost', `id: "${id}" text: "${news.origin}/before"`);
  expect((await ann.ask(`{ post(id: "${id}") { editedAt } }`)).post.editedAt).toBeNull();
  await ann.act('editPost', `id: "${id}" text: "Look, @mod: ${news.origin}/before"`);
  expect(await homeOf(ann)).toEqual([{ node: { linkPreview: preview } }]);
  expect((await download(preview.image.url)).status).toBe(200);
  await ann.act('editPost', `id: "${id}" text: "${news.origin}/after"`);
  await finishJobs();
  expect((await previewOf(ann, id)).title).toBe('after');
  expect((await download(preview.image.url)).status).toBe(404);
  await ann.act('editPost', `id: "${id}" text: "Never mind"`);
  expect(await homeOf(ann)).toEqual([{ node: { linkPreview: null } }]);
});

test('only its author can remove a preview, which stays removed, and its image is deleted', async () => {
  const [ann, ben] = [await join(), await join()];
  const { id, preview } = await share(ann, `${news.origin}/unwanted`);
  await expect.poll(() => homeOf(ann)).toEqual([{ node: { linkPreview: preview } }]);
  const changes = ben.listen<{ linkPreview: unknown }>(`postChanges(ids: ["${id}"]) { ${fields} }`);
  await expect.poll(() => changes.entries.length).toBe(1);
  expect(await ben.act('removeLinkPreview', `id: "${id}"`)).toBe('cannot-edit-others');
  for (let count = 0; count < 2; count += 1) expect(await ann.act('removeLinkPreview', `id: "${id}"`)).toBe('ok');
  expect((await ann.ask(`{ post(id: "${id}") { editedAt ${fields} } }`)).post).toEqual({ editedAt: null, linkPreview: null });
  expect(await homeOf(ann)).toEqual([{ node: { linkPreview: null } }]);
  await expect.poll(() => changes.entries.at(-1)).toEqual({ linkPreview: null });
  expect((await download(preview.image.url)).status).toBe(404);

  for (const path of ['unwanted', 'unfetched']) {
    await ann.act('editPost', `id: "${id}" text: "Again: ${news.origin}/${path}"`);
    await finishJobs();
    expect(await previewOf(ann, id)).toBeNull();
  }
  expect(requestsFor('unfetched')).toEqual([]);
  const { services, node } = site.system;
  await sql(`update starling.uploads set lease_ends = now() - interval '1 hour'`);
  await sweep({ ...services, log: node.log });
  expect(await services.images.storage!.store.get(`${preview.image.id}.small`)).toBeUndefined();
});

test('removing a preview leaves the attachments of a post alone', async () => {
  const ann = await join();
  const image = await upload(site.system.urls[0], ann.token);
  const { id } = await share(ann, `${news.origin}/illustrated`, { media: [{ id: image.id }] });
  expect(await ann.act('removeLinkPreview', `id: "${id}"`)).toBe('ok');
  await site.system.caughtUp();
  expect((await download(image.url.split('?')[0]!)).status).toBe(200);
});

test('on a members-only site, the image needs a signed URL', async () => {
  const ann = await join();
  const { id, preview } = await share(ann, `${news.origin}/members`);
  const setMembersOnly = (enabled: boolean) => site.root.ask(`mutation { setMembersOnly(enabled: ${enabled}) { userErrors { code } } }`);
  await setMembersOnly(true);
  onTestFinished(() => setMembersOnly(false));
  expect((await download(preview.image.url)).status).not.toBe(200);
  expect((await download((await previewOf(ann, id)).image.url)).status).toBe(200);
});

test('a job is run again when its lease runs out', async () => {
  const ann = await join();
  const held = holdPage('/orphaned');
  const { id } = await ann.post(held.url);
  const respond = await held.requested;
  slow.serve('/orphaned', html('<title>Taken over</title>'));
  // Another lane lets either gateway take the job without waiting for an idle one to poll.
  await sql(`update starling.preview_jobs set due_at = now(), host = 'other lane'`);
  await finishJobs();
  expect((await previewOf(ann, id)).title).toBe('Taken over');
  respond();
});

test('a scheduled post gets its preview when it is published', async () => {
  const ann = await join();
  const later = Date.now() + 3_600_000;
  await ann.app.post('statuses', { status: `${news.origin}/scheduled`, scheduled_at: new Date(later).toISOString() });
  await finishJobs();
  expect(requestsFor('scheduled')).toEqual([]);
  const { services } = site.system;
  await new Publisher(services).publishDue(later);
  await expect.poll(() => homeOf(ann)).toMatchObject([{ node: { linkPreview: { title: 'scheduled' } } }]);
});

test('a slow host delays no other, and its late preview does not reach an edited post', async () => {
  const ann = await join();
  const held = holdPage('/edited');
  const late = await ann.post(held.url);
  const respond = await held.requested;
  const { id } = await ann.post(`${news.origin}/quick`);
  await expect.poll(() => previewOf(ann, id)).toMatchObject({ title: 'quick' });
  await ann.act('editPost', `id: "${late.id}" text: "No link"`);
  respond();
  await finishJobs();
  expect(await previewOf(ann, late.id)).toBeNull();
});

test('direct messages, imports, attachments, quotes and replays fetch nothing', async () => {
  const [ann, text] = [await join(), `${news.origin}/never`];
  const kept = await share(ann, `${news.origin}/replayed`);
  const before = news.requests.length;
  expect(await ann.act('sendMessage', `to: ["mod"] text: "${text}"`)).toBe('ok');
  const { clock, random, commands } = site.system.services;
  await commands.send(idOf(ann), { type: 'ImportPost', postId: newPostId(clock, random), text, history: {} });
  await commands.send(idOf(ann), { type: 'CreatePost', postId: newPostId(clock, random), text });
  await ann.post(text, { media: [{ id: (await ann.upload()).id }] });
  await ann.post(text, { quote: kept.id });
  await site.system.runOperation({ job: 'replay', arguments: {} }, quietOperation);
  await finishJobs();
  expect(news.requests).toHaveLength(before);
  expect(await previewOf(ann, kept.id)).toEqual(kept.preview);
});

test('no link, redirect or image leads to a private origin that is not allowed', async () => {
  const ann = await join();
  for (const url of [intranet.origin, news.serve('/inward', redirect(intranet.origin))]) expect((await share(ann, url)).preview).toBeNull();
  const page = news.serve('/inward-image', html(`<title>A</title><meta property="og:image" content="${intranet.origin}/a.jpg">`));
  expect((await share(ann, page)).preview).toMatchObject({ title: 'A', image: null });
  expect(intranet.requests).toEqual([]);
});

test('a huge page or an unusable image still gives a title', async () => {
  const ann = await join();
  news.serve('/huge', html(`<title>huge</title>${'<p>text'.repeat(limits.previewPageBytesMax)}`));
  news.serve('/vector.jpg', html('<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>'));
  for (const title of ['huge', 'vector'])
    expect((await share(ann, `${news.origin}/${title}`)).preview).toMatchObject({ title, image: null });
});

test('a server error is retried, and a missing page is remembered', async () => {
  const ann = await join();
  const flaky = news.serve('/flaky', (_, response) => {
    news.serve('/flaky', html('<title>Back</title>'));
    response.writeHead(503).end();
  });
  expect((await share(ann, flaky)).preview.title).toBe('Back');
  const missing = news.serve('/missing', (_, response) => response.writeHead(404).end('<title>Not found</title>'));
  for (const text of [missing, `Again: ${missing}`]) expect((await share(ann, text)).preview).toBeNull();
  expect(requestsFor('missing')).toHaveLength(1);
});

test('a throttled page is fetched again after the time that it asks for', async () => {
  const ann = await join();
  const { id } = await ann.post(news.serve('/busy', (_, response) => response.writeHead(429, { 'retry-after': '600' }).end()));
  await expect.poll(() => sql(`select from starling.preview_jobs where due_at > now() + interval '9 minutes'`)).toHaveLength(1);
  news.serve('/busy', html('<title>Calm</title>'));
  await sql('update starling.preview_jobs set due_at = now()');
  await finishJobs();
  expect((await previewOf(ann, id)).title).toBe('Calm');
});

test.each(['user', 'host'])('links wait in a bounded queue once a %s has reached its limit', async (kind) => {
  const ann = await join();
  const [user, host, count] =
    kind === 'user' ? [ann, '', limits.previewFetchesPerUserMax] : [site.mod, new URL(news.origin).host, limits.previewFetchesPerHostMax];
  await sql(`insert into starling.preview_fetches (url_hash, user_id, host, expires_at)
    select '', '${idOf(user)}', '${host}', now() + interval '1 hour' from generate_series(1, ${count})`);
  onTestFinished(async () => {
    await enable(true);
    await sql('delete from starling.preview_fetches');
  });
  for (let number = 0; number <= limits.previewsQueuedPerUserMax; number += 1) await ann.post(`${news.origin}/limited-${number}`);
  await expect.poll(() => sql('select from starling.preview_jobs where attempts > 1')).toHaveLength(limits.previewsQueuedPerUserMax);
  expect(await sql('select from starling.preview_jobs')).toHaveLength(limits.previewsQueuedPerUserMax);
  await enable(false);
  await finishJobs();
  expect(requestsFor('limited')).toEqual([]);
});

test('an erasure keeps live and reported previews, and the sweeper deletes the images of others', async () => {
  const [ann, ben] = [await join(), await join()];
  const [kept, reported, deleted] = [
    await share(ann, `${news.origin}/kept`),
    await share(ann, `${news.origin}/reported`),
    await share(ann, `${news.origin}/deleted`),
  ];
  await ann.act('editPost', `id: "${kept.id}" text: "Still ${news.origin}/kept"`);
  expect(await ben.act('report', `postId: "${reported.id}" reason: "Spam"`)).toBe('ok');
  await ann.act('editPost', `id: "${reported.id}" text: "Harmless"`);
  for (const { id } of [reported, deleted]) await ann.act('deletePost', `id: "${id}"`);

  const { services, node } = site.system;
  await sql(`update starling.uploads set lease_ends = now() - interval '1 hour'`);
  await sweep({ ...services, log: node.log });
  expect(await services.images.storage!.store.get(`${deleted.preview.image.id}.small`)).toBeUndefined();

  await site.system.runOperation({ job: 'erase', arguments: {} }, quietOperation);
  const { post } = await caseOf(site.mod, ann, 'post { linkPreview { title } pictures { url } }', reported.id);
  expect(post.linkPreview).toEqual({ title: 'reported' });
  expect(await previewOf(ann, kept.id)).toEqual(kept.preview);
  for (const { url } of [post.pictures[0], kept.preview.image]) expect((await download(url)).status).toBe(200);
});
