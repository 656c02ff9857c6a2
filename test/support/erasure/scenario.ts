import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { findMarkers, markerFor } from '../find-markers.ts';
import { gql, register } from '../graphql-client.ts';
import { download, upload } from '../images.ts';
import { tempDir } from '../temp-dir.ts';
import { userClient } from '../user-client.ts';
import type { ErasingNode } from './erasing-node.ts';
import { startWriter } from './writer.ts';

export interface Scenario {
  /** The deleted texts. */
  readonly markers: readonly string[];
  /** Waits until every writer has had a new write acknowledged. */
  expectWrites(): Promise<unknown>;
  /** Checks that the deleted content is in no file, and that nothing else was lost, duplicated or moved. Stops the writers. */
  expectErased(): Promise<void>;
  /** Runs `starling erase`, which must succeed, and then `expectErased`. */
  eraseAndCheck(): Promise<void>;
}

interface ScenarioOptions {
  /** All folders in which the system stores anything. */
  readonly folders?: readonly string[];
  readonly media?: string;
  /** One writer is started for each entry. */
  readonly writeTo?: readonly ErasingNode[];
}

const password = 'correct horse battery';
let scenarios = 0;

/** Creates live and deleted content, and starts writers. The test then causes its failure. */
export async function beginScenario(node: ErasingNode, options: ScenarioOptions = {}): Promise<Scenario> {
  const { folders = [node.dataDirectory], media = join(node.dataDirectory, 'media'), writeTo = [node] } = options;
  const number = ++scenarios;
  const [readLive, { markers, imageId }] = await Promise.all([
    createLiveContent(() => node.process.url, `stays_${number}`),
    createDeletedContent(node.process.url, `leaves_${number}`),
  ]);
  const findImage = async () => (await readdir(media, { recursive: true })).filter((name) => name.includes(imageId));
  const live = await readLive();
  expect(Object.keys(await findMarkers(folders, markers))).toHaveLength(markers.length);
  expect(await findImage()).not.toEqual([]);
  const writers = await Promise.all(writeTo.map((target, at) => startWriter(`writer_${number}_${at}`, () => target.process.url)));
  onTestFinished(() => writers.forEach((writer) => writer.abandon()));

  async function expectErased(): Promise<void> {
    const responses = (await Promise.all(writers.map((writer) => writer.finish()))).flat();
    expect(await findMarkers(folders, markers)).toEqual({});
    expect(await findImage()).toEqual([]);
    expect(await readLive()).toEqual(live);
    expect(await node.status()).toMatchObject({ warnings: [], runningSince: null });
    const records = join(await tempDir('records'), 'acknowledged.ndjson');
    await writeFile(records, responses.map((response) => `${JSON.stringify(response)}\n`).join(''));
    await node.succeed('verify', '--media', '--acknowledged', records);
  }

  return {
    markers,
    expectWrites: () => Promise.all(writers.map((writer) => writer.nextWrite())),
    expectErased,
    eraseAndCheck: () => node.succeed('erase', '--grace', '0').then(expectErased),
  };
}

async function createDeletedContent(url: string, handle: string): Promise<{ markers: string[]; imageId: string }> {
  const markers = ['deleted post', 'alt text', 'remaining post', 'bio'].map((label) => markerFor(`${handle} ${label}`));
  const [text, description, remaining, bio] = markers;
  const { token } = await register(url, handle, password);
  const [user, { id: imageId }] = [userClient(url, handle, token), await upload(url, token)];
  const { id } = await user.post(text!, { media: [{ id: imageId, description }] });
  await user.post(remaining!);
  expect(await user.act('updateProfile', `bio: "${bio}"`)).toBeUndefined();
  expect(await user.act('deletePost', `id: "${id}"`)).toBeUndefined();
  expect(await user.act('deleteAccount', `password: "${password}"`)).toBeUndefined();
  return { markers, imageId };
}

/** Returns a function that reads the content back with the session, position, cursor and URLs that were issued now. */
async function createLiveContent(url: () => string, handle: string): Promise<() => Promise<object>> {
  const { token, position } = await register(url(), handle);
  const user = userClient(url(), handle, token);
  const post = await user.post('an older post', { media: [{ id: (await upload(url(), token)).id, description: 'a red corner' }] });
  const newer = await user.post('a newer post');
  const query = `query ($after: String, $position: Position) {
    homeTimeline(first: 1, after: $after, atLeast: $position) { edges { cursor node { id text media { description } } } }
  }`;
  // The cursor points to a post that will be erased.
  const after = (await user.ask(query)).homeTimeline.edges[0].cursor;
  expect(await user.act('deletePost', `id: "${newer.id}"`)).toBeUndefined();
  // The port changes with every restart.
  const get = (address: string) => download(url() + new URL(address, url()).pathname);
  return async () => {
    const [page, image] = await Promise.all([get(post.url), get(post.media[0]!.url)]);
    expect([page.status, image.status]).toEqual([200, 200]);
    const { edges } = (await gql(url(), query, { after, position }, token)).homeTimeline;
    expect(edges).toMatchObject([{ node: { id: post.id } }]);
    return { edges, image: image.bytes.toString('base64') };
  };
}
