import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { variants } from '../../../src/media/image.ts';
import { getEvents, getPage, subscribeToEvents } from '../event-feed.ts';
import { download } from '../images.ts';
import { appAt } from '../mastodon-app.ts';
import { runScripted, runStarling } from '../starling-process.ts';
import { userClient } from '../user-client.ts';
import { eventually } from '../wait-for.ts';
import { checkPrintedCommits } from './check-commits.ts';
import { markSite, type MarkedSite } from './mark-site.ts';
import type { Client, Site } from './site.ts';

/** Marks a new site, deletes content, erases it under load, and checks what has gone and what still works. */
export async function checkErasure(site: Site): Promise<MarkedSite> {
  const { directory, env } = site;
  const marked = await markSite(site);
  const { markers, imageIds, keeper } = marked;
  const cursors = await readCursors(site, keeper);
  await marked.deleteContent();
  expect((await markers.search([directory])).missing).toEqual({ erased: [], kept: [] });
  expect(await listImageFiles(site)).toEqual(filesOf([...imageIds.erased, ...imageIds.kept]));
  await checkPrintedCommits(site, markers);
  const before = await followReferences(site, keeper, cursors);

  const { exitCode, results, messages } = await underLoad(site, keeper, () =>
    runScripted(['erase', '--grace', '0', '--json', '--data', directory]),
  );

  expect(exitCode, messages).toBe(0);
  const { images, remains, holds } = JSON.parse(results) as {
    images: number;
    remains: string[];
    holds: { kind: string; handle: string }[];
  };
  expect({ images, remains }).toEqual({ images: imageIds.erased.length, remains: [] });
  expect(holds.map(({ kind, handle }) => `${handle}: ${kind}`).toSorted()).toEqual(['reported: appeal-period', 'reported: open-report']);
  await expectErased(marked, directory);
  expect(await listImageFiles(site)).toEqual(filesOf(imageIds.kept));
  const after = await followReferences(site, keeper, cursors);
  expect({ ...after, eventIds: after.eventIds.slice(0, before.eventIds.length) }).toEqual(before);
  const verified = await runStarling(['verify', '--media', '--data', directory], { env, timeoutMs: 120_000 });
  expect(verified.exitCode, verified.output).toBe(0);
  return marked;
}

/** Expects a folder or backup to contain every live or held marker, and no deleted one. */
export async function expectErased({ markers }: MarkedSite, path: string, omitted: readonly string[] = []): Promise<void> {
  const { leaked, missing } = await markers.search([path]);
  expect({ leaked, lost: missing.kept }).toEqual({ leaked: {}, lost: omitted });
}

/** Posts and reads throughout `work`. No request may fail, and open subscriptions must receive each post once and in order. */
async function underLoad<T>({ url }: Site, keeper: Client, work: () => Promise<T>): Promise<T> {
  const { position } = await keeper.send('createPost', { text: 'Before the load' }, 'position');
  const timeline = userClient(url, 'keeper', keeper.token).listen<{ node: { id: string } }>(
    `publicTimeline(since: "${position}") { node { id } }`,
  );
  const feed = subscribeToEvents(url, { after: (await getEvents(url)).at(-1)!.id });
  await Promise.all([timeline.connected, feed.connected]);

  const ids: string[] = [];
  const finished = new AbortController();
  async function postAndRead(): Promise<void> {
    const { post } = await keeper.send('createPost', { text: `Post ${ids.length}` }, 'post { id } position');
    ids.push(post.id);
    expect(await keeper.query(`post(id: "${post.id}") { id } sessions { id }`)).toMatchObject({ post });
  }
  async function generateLoad(): Promise<void> {
    while (!finished.signal.aborted) await postAndRead();
    await postAndRead();
  }
  const [result] = await Promise.all([work().finally(() => finished.abort()), generateLoad()]);

  for (const subscription of [timeline, feed]) {
    await eventually(
      () => subscription.failure ?? JSON.stringify(subscription.entries).includes(ids.at(-1)!),
      'the subscription has every post',
      30_000,
    );
    expect(subscription.failure).toBeUndefined();
  }
  expect(timeline.entries.map(({ node }) => node.id)).toEqual(ids);
  expect(feed.entries).toMatchObject(ids.map((postId) => ({ data: { postId } })));
  return result;
}

interface Cursors {
  readonly timeline: readonly string[];
  readonly statusIds: readonly string[];
  readonly feed: readonly string[];
}

/** Most of these point at content that is about to be erased. */
async function readCursors({ url }: Site, keeper: Client): Promise<Cursors> {
  const edges: { cursor: string }[] = (await keeper.query('publicTimeline(first: 50) { edges { cursor } }')).publicTimeline.edges;
  const statuses: { id: string }[] = await appAt(url).get('timelines/public');
  return {
    timeline: edges.map(({ cursor }) => cursor),
    statusIds: statuses.map(({ id }) => id),
    feed: (await getEvents(url)).map(({ id }) => id),
  };
}

/** Uses the cursors, ids and URLs that a client may have saved. */
async function followReferences({ url }: Site, keeper: Client, cursors: Cursors) {
  const pages: { node: { url: string; media: { url: string }[] } }[][] = [];
  for (const cursor of cursors.timeline)
    pages.push(
      (await keeper.query(`publicTimeline(after: "${cursor}") { edges { cursor node { id url text media { url description } } } }`))
        .publicTimeline.edges,
    );
  expect(pages[0]).not.toEqual([]);
  for (const link of pages[0]!.flatMap(({ node }) => [node, ...node.media]))
    expect((await download(`${url}${new URL(link.url).pathname}`)).status, link.url).toBe(200);

  const statuses: unknown[] = [];
  for (const id of cursors.statusIds) {
    const { status, body } = await appAt(url).send('GET', `statuses/${id}`);
    const older: { id: string }[] = await appAt(url).get(`timelines/public?max_id=${id}`);
    statuses.push({ status, content: body.content, url: body.url, older: older.map((each) => each.id) });
  }
  for (const after of cursors.feed) await getPage(url, { after, limit: '1' });
  // An erasure removes a deleted account's records, follows and memberships from the feed, although their cursors remain valid.
  const events = (await getEvents(url, { after: cursors.feed[0]! })).filter(
    ({ type }) => !['record.created', 'follow.created', 'channel.joined'].includes(type),
  );
  return { pages, statuses, eventIds: events.map(({ id }) => id) };
}

async function listImageFiles({ directory }: Site): Promise<string[]> {
  const entries = await readdir(join(directory, 'media'), { recursive: true, withFileTypes: true });
  return entries.flatMap((entry) => (entry.isFile() ? entry.name : [])).toSorted();
}

function filesOf(ids: readonly string[]): string[] {
  return ids.flatMap((id) => variants.map((variant) => `${id}.${variant}`)).toSorted();
}
