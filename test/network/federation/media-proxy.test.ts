import type { ServerResponse } from 'node:http';
import sharp from 'sharp';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import type { Logged } from '../../../src/network/federation/delivery/outbox/publisher.ts';
import { requestRemotePreview } from '../../../src/network/federation/activities/posts/preview-request.ts';
import { findObject } from '../../../src/network/federation/stores/objects/queries.ts';
import { linkPreviewsSetting } from '../../../src/network/content/link-previews/setting.ts';
import { membersOnlySetting } from '../../../src/network/instance/members-only/setting.ts';
import { fakeMp4, hostClip } from '../../support/federation/clips.ts';
import { startLinkedSite, type LinkedSite } from '../../support/linked-site.ts';
import { readPost } from '../../support/federation/reads.ts';
import { mentioning, startScriptedPeer, type Json, type ScriptedPeer, type ScriptedUser } from '../../support/federation/scripted-peer.ts';
import { startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { formOf, sample, upload } from '../../support/images.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';
import { domainRulesSetting } from '../../../src/network/federation/stores/domains/rules.ts';

let system: FederatedSystem;
let peer: ScriptedPeer, other: ScriptedPeer;
let ada: UserClient, bob: ScriptedUser;
let adaUri: string;
let news: LinkedSite, intranet: LinkedSite;
let fileCount = 0;

beforeAll(async () => {
  [peer, other] = await Promise.all([startScriptedPeer(), startScriptedPeer()]);
  [news, intranet] = await Promise.all([startLinkedSite(), startLinkedSite()]);
  system = await startFederatedSystem([peer.origin, other.origin, news.origin], { secondGateway: true, previewOrigins: intranet.origin });
  [ada] = await signUp(system.origin, 'ada');
  adaUri = `${system.origin}/users/ada`;
  bob = peer.user('bob');
});
afterAll(async () => {
  await system.stop();
  for (const each of [peer, other]) each.stop();
  await Promise.all([news.close(), intranet.close()]);
});

function hostImage(host = peer, content: Buffer | number = sample('location.jpg')) {
  const path = `/files/${++fileCount}`;
  host.documents.set(host.origin + path, content);
  return { type: 'Image', url: host.origin + path, downloads: () => host.requests.filter((each) => each === `GET ${path}`).length };
}

async function receive(properties: Json, author = bob) {
  const note = author.note('Look', { ...mentioning(adaUri), ...properties });
  await author.send(system, 'Create', note);
  const { id } = (await findObject(system.services, note['id']))!;
  const post = await readPost(
    ada,
    id,
    'url media { url previewUrl playback { url } } remote { emojis { url } } author { avatar { url } header { url } }',
  );
  return { id, note, post, urls: post['media'].map(({ url }: Json) => url) as string[] };
}

const bytesOf = async (url: string) => Buffer.from(await (await fetch(url)).arrayBuffer());
const statusesOf = (urls: readonly string[]) => Promise.all(urls.map(async (url) => (await fetch(url, { method: 'HEAD' })).status));
const onSecondGateway = (url: string) => url.replace(system.origin, system.urls[1]);
const unsigned = (url: string) => url.split('?')[0]!;

test('downloads an image once, on demand, and serves it from every gateway without its metadata', async () => {
  const image = hostImage();
  const { url, previewUrl } = (await receive({ attachment: image })).post['media'][0];
  expect(image.downloads()).toBe(0);
  expect(await statusesOf([url, url, previewUrl])).toEqual([200, 200, 200]);
  expect((await sharp(sample('location.jpg')).metadata()).exif).toBeDefined();
  expect((await sharp(await bytesOf(onSecondGateway(url))).metadata()).exif).toBeUndefined();
  expect(image.downloads()).toBe(1);
});

test('stops serving a cached image when an edit removes it, or when its post is deleted', async () => {
  const attachment = [hostImage(), hostImage()];
  const { note, urls } = await receive({ attachment: [...attachment, attachment[1]] });
  expect(await statusesOf(urls.slice(0, 2))).toEqual([200, 200]);
  await bob.send(system, 'Update', { ...note, attachment: attachment[1], updated: new Date().toISOString() });
  await system.caughtUp();
  expect(await statusesOf(urls.slice(0, 2))).toEqual([404, 200]);
  await bob.send(system, 'Delete', note['id']);
  await system.caughtUp();
  expect(await statusesOf(urls.slice(0, 2))).toEqual([404, 404]);
});

test('requires a signed URL for the images of followers-only posts and direct messages', async () => {
  const { urls } = await receive({ attachment: hostImage(), to: [bob.followers] });
  await bob.send(system, 'Create', bob.note('Private', { ...mentioning(adaUri), to: [adaUri], attachment: hostImage() }));
  await system.caughtUp();
  const { conversation } = await ada.ask(
    `{ conversation(with: ["${bob.handle}"]) { messages(first: 1) { edges { node { media { url } } } } } }`,
  );
  for (const url of [urls[0], conversation.messages.edges[0].node.media[0].url]) {
    expect((await fetch(url, { method: 'HEAD' })).headers.get('cache-control')).toMatch(/^private/);
    expect(await statusesOf([url, unsigned(url)])).toEqual([200, 404]);
  }
});

test('serves avatars, headers and emoji until the account is deleted, and shares an emoji between posts', async () => {
  const [cleo, icon] = [peer.user('cleo', { icon: hostImage(), image: hostImage() }), hostImage()];
  const tag = [...mentioning(adaUri)['tag'], { type: 'Emoji', name: ':wave:', icon }];
  const posts = [await receive({ tag }, cleo), await receive({ tag }, cleo)].map(({ post }) => post);
  const urls = posts.flatMap(({ author, remote }) => [author.avatar.url, author.header.url, remote.emojis[0].url]);
  expect(new Set(await statusesOf(urls))).toEqual(new Set([200]));
  expect(icon.downloads()).toBe(1);
  await cleo.send(system, 'Delete', cleo.uri);
  await system.caughtUp();
  expect(new Set(await statusesOf(urls))).toEqual(new Set([404]));
});

test('refuses markup and oversized files, and does not repeat a failed download at once', async () => {
  const svg = Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="1" height="1"><script>alert(1)</script></svg>');
  const oversized = Buffer.concat([sample('location.jpg'), Buffer.alloc(limits.mediaBytesMax)]);
  const attachment = [svg, oversized, 404, 500].map((content) => hostImage(peer, content));
  const { urls } = await receive({ attachment });
  for (let attempt = 0; attempt < 2; attempt += 1) expect(await statusesOf(urls)).toEqual([404, 404, 404, 503]);
  expect(attachment.map((image) => image.downloads())).toEqual([1, 1, 1, 1]);
});

test('does not contact an unlisted private origin, even after a redirect', async () => {
  const unlisted = await startScriptedPeer();
  onTestFinished(unlisted.stop);
  const target = hostImage(unlisted);
  peer.intercept = ({ url }, response) => url === '/redirect' && Boolean(response.writeHead(302, { location: target.url }).end());
  const { urls } = await receive({ attachment: [target, { type: 'Image', url: `${peer.origin}/redirect` }] });
  expect(await statusesOf(urls)).toEqual([404, 404]);
  expect(unlisted.requests).toEqual([]);
});

test('serves the images of other servers while one does not respond', async () => {
  const attachment = Array.from({ length: limits.remoteMediaDownloadsMax + 1 }, () => hostImage(other, 404));
  const { urls } = await receive({ attachment }, other.user('slow'));
  const stalled: ServerResponse[] = [];
  other.intercept = (_, response) => stalled.push(response) > 0;
  const waiting = statusesOf(urls);
  await eventually(async () => stalled.length > 0, 'the downloads have begun');
  expect(await statusesOf((await receive({ attachment: hostImage() })).urls)).toEqual([200]);
  expect(stalled).toHaveLength(limits.remoteMediaDownloadsMax / 4);
  other.intercept = undefined;
  for (const response of stalled) response.writeHead(404).end();
  await waiting;
});

/** The post as apps get it. */
async function statusOf({ url }: Json): Promise<Json> {
  const response = await fetch(`${system.origin}/api/v1/statuses/${url.split('/').at(-1)}`);
  return JSON.parse(await response.text());
}

const blank = (width: number, height: number) =>
  sharp({ create: { width, height, channels: 3, background: 'red' } })
    .png()
    .toBuffer();

test('tells no size until it knows the real one', async () => {
  const { id, post, urls } = await receive({ attachment: hostImage(peer, await blank(80, 45)) });
  const read = async () => (await readPost(ada, id, 'media { width height sizeKnown }'))['media'][0];
  expect(await read()).toMatchObject({ sizeKnown: false });
  expect((await statusOf(post))['media_attachments'][0].meta.original).toBeUndefined();
  await statusesOf(urls);
  await eventually(async () => (await read()).sizeKnown, 'the size is known');
  expect(await read()).toMatchObject({ width: 80, height: 45 });
  expect((await statusOf(post))['media_attachments'][0].meta.original).toMatchObject({ width: 80, height: 45 });
});

test('does not decode a small file with very many pixels', async () => {
  const bomb = await sharp(Buffer.alloc(5_000 * 5_000), { raw: { width: 5_000, height: 5_000, channels: 1 } })
    .toColourspace('b-w')
    .png()
    .toBuffer();
  expect(await statusesOf((await receive({ attachment: hostImage(peer, bomb) })).urls)).toEqual([404]);
});

test('downloads only parts of a video for its poster, and all of it once to serve ranges of it as media', async () => {
  const content = fakeMp4({ hasSound: false, bytes: 4 * limits.remoteClipPartBytes });
  const { url, ranges } = hostClip(peer, 'gif.mp4', content);
  const { post, urls } = await receive({ attachment: { type: 'Video', mediaType: 'video/mp4', url, summary: 'A wave' } });
  expect(await sharp(await bytesOf(urls[0]!)).metadata()).toMatchObject({ format: 'webp', width: 640, height: 360 });
  expect(ranges).toEqual([expect.stringMatching(/^0-/), expect.stringMatching(/^\d{7}-/)]);
  const [attachment] = (await statusOf(post))['media_attachments'];
  expect(attachment).toMatchObject({
    type: 'gifv',
    description: 'A wave',
    remote_url: url,
    meta: { original: { width: 800, duration: 3 } },
  });

  const response = await fetch(attachment.url, { headers: { range: 'bytes=4-7' } });
  expect([response.status, await response.text()]).toEqual([206, 'ftyp']);
  expect(Object.fromEntries(response.headers)).toMatchObject({
    'content-type': 'video/mp4',
    'x-content-type-options': 'nosniff',
    'content-security-policy': expect.stringMatching(/^default-src 'none'.*sandbox/),
  });
  expect((await bytesOf(onSecondGateway(attachment.url))).equals(content)).toBe(true);
  expect(ranges.slice(2)).toEqual(['all']);
});

test("plays Mastodon's audio with its cover, under the access rules of images", async () => {
  const { url, ranges } = hostClip(peer, 'song.mp3', Buffer.from('ID3 and so on'));
  const attachment = { type: 'Document', mediaType: 'audio/mpeg', url, duration: 'PT61.5S', icon: hostImage(peer, await blank(30, 20)) };
  const { id, post, urls } = await receive({ attachment, to: [bob.followers] });
  expect(await sharp(await bytesOf(urls[0]!)).metadata()).toMatchObject({ width: 30, height: 20 });
  expect(ranges).toEqual([]);
  const { media } = await readPost(ada, id, 'media { remoteUrl playback { type seconds } }');
  expect(media).toEqual([{ remoteUrl: url, playback: { type: 'AUDIO', seconds: 61.5 } }]);
  const played: string = post['media'][0].playback.url;
  expect(played).toContain('/original.mp3?');
  expect((await fetch(played, { method: 'HEAD' })).headers.get('content-type')).toBe('audio/mpeg');
  expect(await statusesOf([unsigned(played)])).toEqual([404]);
});

test('gives a link for a video that is too large, is no video, or has a format that browsers cannot play', async () => {
  const clips = [
    hostClip(peer, 'huge.mp4', fakeMp4(), limits.remoteClipBytesMax + 1),
    hostClip(peer, 'page.mp4', Buffer.from('<script>alert(1)</script>')),
  ];
  const wmv = { mediaType: 'video/x-ms-wmv', url: `${peer.origin}/old.wmv` };
  const { post } = await receive({ attachment: [...clips.map(({ url }) => ({ mediaType: 'video/mp4', url })), wmv] });
  expect(await statusesOf(post['media'].map(({ playback }: Json) => playback.url))).toEqual([404, 404]);
  expect(await statusOf(post)).toMatchObject({
    content: expect.stringContaining(wmv.url),
    media_attachments: clips.map(({ url }) => ({ type: 'unknown', remote_url: url })),
  });
});

test('downloads nothing for a server that has used up its budget', async () => {
  const { database } = system.services;
  const image = hostImage();
  const { urls } = await receive({ attachment: image });
  await database.query({ text: `update starling.federation_budgets set used = size where kind = 'MEDIA'` });
  onTestFinished(async () => void (await database.query({ text: 'delete from starling.federation_budgets' })));
  expect([await statusesOf(urls), image.downloads()]).toEqual([[503], 0]);
});

test('previews a link after a delay, but no mention, hashtag, direct message or page on the private network', async () => {
  const { database, systemStreams, federation } = system.services;
  const link = (url: string, attributes = '') => `<a ${attributes} href="${url}">Name</a> `;
  async function runTasks(): Promise<void> {
    await system.settled();
    await database.query({ text: 'update starling.federation_tasks set due_at = now() where attempts = 0' });
    federation.wakeUps.dispatchEvent(new Event('tasks'));
    await system.settled();
    await system.caughtUp();
  }
  await receive({ content: link(`${news.origin}/while-off`) });
  await runTasks();
  await linkPreviewsSetting.change(systemStreams, () => [{ type: 'LinkPreviewsSet', enabled: true }]);
  await bob.send(system, 'Create', bob.note(link(`${news.origin}/direct`), { ...mentioning(adaUri), to: [adaUri] }));
  const content = link(`${news.origin}/ann`, 'class="mention"') + link(`${news.origin}/tag`, 'rel="tag"') + link(`${news.origin}/story`);
  const posts = [await receive({ content })];
  // Otherwise the two gateways could each fetch the page, before either has stored it.
  await runTasks();
  posts.push(await receive({ content }), await receive({ content: link(`${intranet.origin}/secret`) }));
  await runTasks();
  const [first, second, third] = await Promise.all(
    posts.map(async ({ id }) => (await readPost(ada, id, 'linkPreview { title image { url } }'))['linkPreview']),
  );
  expect([first.title, second.title, third]).toEqual(['story', 'story', null]);
  expect([news.requests, intranet.requests]).toEqual([['/story'], []]);
  await bob.send(system, 'Delete', posts[0]!.note['id']);
  await system.caughtUp();
  expect(await statusesOf([first.image.url, second.image.url])).toEqual([404, 200]);

  const flood = Array.from({ length: limits.remotePreviewsPerMinuteMax }, () => ({
    event: { type: 'PostCreated', text: `${news.origin}/a`, details: { remote: { uri: 'https://flood.example/1' } } },
  }));
  const queued = flood
    .map((logged) => requestRemotePreview(logged as unknown as Logged, system.services))
    .filter((each) => each !== undefined);
  await Promise.all(queued);
  expect(queued.length).toBeLessThanOrEqual(limits.remotePreviewsPerMinuteMax / 2);
});

test("rejects a domain's media, whether it has the author or the file", async () => {
  const [byAuthor, byFile] = [
    await receive({ attachment: hostImage() }, other.user('dan')),
    await receive({ attachment: hostImage(other) }),
  ];
  const urls = [...byAuthor.urls, ...byFile.urls].map(onSecondGateway);
  expect(await statusesOf(urls)).toEqual([200, 200]);
  const rule = { domain: other.host, severity: 'limit', rejectMedia: true, rejectReports: false, comment: '' } as const;
  await domainRulesSetting.change(system.services.systemStreams, () => [{ type: 'DomainRuleSet', ...rule }]);
  expect(await statusesOf(urls)).toEqual([404, 404]);
});

test('a permanent URL stops working while the site is members-only', async () => {
  const { images, systemStreams } = system.services;
  const { id } = await upload(system.origin, ada.token!, formOf(sample('location.jpg')));
  // `system.services` belongs to the second gateway. The first one learns of a setting a moment later.
  const urls = [images.signatures.signPermanently(id), images.signatures.sign(id)].map(
    (signature) => `${system.urls[1]}/media/${id}/original?signature=${signature}`,
  );
  const setMembersOnly = (enabled: boolean) =>
    membersOnlySetting.change(systemStreams, () => [{ type: enabled ? 'MembersOnlyEnabled' : 'MembersOnlyDisabled' }]);
  expect(await statusesOf(urls)).toEqual([200, 200]);
  await setMembersOnly(true);
  onTestFinished(async () => void (await setMembersOnly(false)));
  await eventually(() => system.services.membersOnly.isOn, 'the site is members-only');
  expect(await statusesOf(urls)).toEqual([404, 200]);
});
