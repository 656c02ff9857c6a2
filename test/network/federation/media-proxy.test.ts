import type { ServerResponse } from 'node:http';
import sharp from 'sharp';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { limits } from '../../../src/config/limits.ts';
import { findObject } from '../../../src/network/federation/objects/queries.ts';
import { readPost } from '../../support/federation/reads.ts';
import { mentioning, startScriptedPeer, type Json, type ScriptedPeer, type ScriptedUser } from '../../support/federation/scripted-peer.ts';
import { startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { sample } from '../../support/images.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';
import { domainRulesSetting } from '../../../src/network/federation/domains/rules.ts';

let system: FederatedSystem;
let peer: ScriptedPeer, other: ScriptedPeer;
let ada: UserClient, bob: ScriptedUser;
let adaUri: string;
let fileCount = 0;

beforeAll(async () => {
  [peer, other] = await Promise.all([startScriptedPeer(), startScriptedPeer()]);
  system = await startFederatedSystem([peer.origin, other.origin]);
  [ada] = await signUp(system.origin, 'ada');
  adaUri = `${system.origin}/users/ada`;
  bob = peer.user('bob');
});
afterAll(async () => {
  await system.stop();
  for (const each of [peer, other]) each.stop();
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
  const post = await readPost(ada, id, 'media { url previewUrl } remote { emojis { url } } author { avatar { url } header { url } }');
  return { note, post, urls: post['media'].map(({ url }: Json) => url) as string[] };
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
