import { mkdir, readdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { importOperation } from '../../../../src/operations/import/operation.ts';
import type { Progress, OperationContext } from '../../../../src/operations/runtime/context.ts';
import { createFingerprinter, importedPostId } from '../../../../src/import/authors.ts';
import { limits } from '../../../../src/config/limits.ts';
import { gql } from '../../../support/graphql-client.ts';
import { download, sample } from '../../../support/images.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
beforeAll(async () => {
  system = await startWholeSystem();
});
afterAll(() => system?.stop());

const photo = sample('location.jpg');
const quiet: OperationContext = { signal: new AbortController().signal, report: () => undefined };
const run = (posts: string, author: string, context = quiet) =>
  system.runOperation({ job: 'import', arguments: { posts, author, wasPublic: true } }, context);
const storedFiles = async () => (await readdir(system.node.directory.inside('media'), { recursive: true })).toSorted();
const leftOut = (what: string, count: number) => ({ what: expect.stringContaining(what), count });

/** Writes a posts file and its media files, and returns the path of the posts file. */
async function write(posts: string, mediaFiles: Record<string, Buffer> = { 'a.jpg': photo, 'more/b.png': sample('transparent.png') }) {
  const folder = join(await tempDir('import'), 'export');
  for (const [name, content] of Object.entries({ posts, ...mediaFiles })) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), content);
  }
  return join(folder, 'posts');
}

/** Oldest first. */
async function postsOf(handle: string) {
  const { user } = await gql(
    system.urls[0],
    `{ user(handle: "${handle}") { posts(first: 50) {
    edges { node { id text sensitive media { url description focus { x y } } } } } } }`,
  );
  return user.posts.edges.map(({ node }: { node: object }) => node).toReversed();
}

test('imports the images of a CSV file, and does not duplicate them in a second run', async () => {
  const file = await write('text,pictures,descriptions\nplain,,\ntwo,a.jpg|more/b.png,|Second\n,a.jpg,This | that\n');
  const progress: string[] = [];
  const report = ({ phase, done, total }: Progress) => progress.push(`${phase} ${done}/${total}`);
  expect(await run(file, 'ada', { ...quiet, report })).toMatchObject({ posts: 3, pictures: 3, leftOut: [] });
  expect(progress).toEqual(expect.arrayContaining(['checking the pictures 1/2', 'posts 2/3']));
  const posts = await postsOf('ada');
  expect(posts).toMatchObject([
    { id: importedPostId('ada', createFingerprinter()('ada\nplain')), media: [] },
    { text: 'two', media: [{ description: null }, { description: 'Second' }] },
    { text: '', media: [{ description: 'This | that' }] },
  ]);
  const { status, bytes } = await download(posts[1].media[0].url);
  expect([status, photo.includes('Exif'), bytes.includes('Exif')]).toEqual([200, true, false]);

  await system.runOperation({ job: 'delete-post', arguments: { id: posts[2].id } }, quiet);
  const files = await storedFiles();
  expect(await run(file, 'ada')).toMatchObject({ posts: 3, repeated: 3, pictures: 0, leftOut: [] });
  expect([await postsOf('ada'), await storedFiles()]).toEqual([posts.slice(0, 2), files]);
});

test('an interrupted import can be resumed', async () => {
  const file = await write(`text,media\n${',a.jpg\n'.repeat(6)}`);
  const stop = new AbortController();
  const report = ({ phase, done }: Progress) => phase === 'posts' && done > 0 && stop.abort();
  await expect(run(file, 'bob', { signal: stop.signal, report })).rejects.toThrow(/abort/);
  await run(file, 'bob');
  expect(await postsOf('bob')).toMatchObject(Array.from({ length: 6 }, () => ({ media: [{}] })));
});

test('imports image lists from JSON, even if the first records have none', async () => {
  const records = [
    ...Array.from({ length: 25 }, () => ({ text: 'text' })),
    { pictures: ['a.jpg', 'more/b.png'], descriptions: [null, 'B'] },
  ];
  await run(await write(JSON.stringify(records)), 'cleo');
  expect((await postsOf('cleo'))[25].media).toMatchObject([{ description: null }, { description: 'B' }]);
});

test.each([
  ['missing.jpg,', 'no such file'],
  ['../outside.jpg,', 'outside the folder'],
  ['FOLDER/../outside.jpg,', 'outside the folder'],
  ['link.jpg,', 'outside the folder'],
  ['folder.jpg,', 'not a regular file'],
  ['large.jpg,', '16 MB'],
  ['cut.jpg,', 'it is damaged'],
  ['phone.jpg,', 'Use JPEG instead'],
  ['a.jpg|a.jpg|a.jpg|a.jpg|a.jpg,', 'at most 4'],
  ['a.jpg|a.jpg,one|two|three', '3 descriptions'],
  ['a.jpg,LONG', '1500 characters'],
])('rejects %s with its line number, before anything is written', async (cells, message) => {
  const file = await write('', {
    'a.jpg': photo,
    '../outside.jpg': photo,
    'folder.jpg/a.jpg': photo,
    'cut.jpg': sample('cut-off.jpg'),
    'phone.jpg': sample('photo.heic'),
    ...(cells.startsWith('large') && { 'large.jpg': Buffer.alloc(limits.mediaBytesMax + 1) }),
  });
  await symlink('../outside.jpg', join(dirname(file), 'link.jpg'));
  await writeFile(
    file,
    `text,pictures,alt\n"two\nlines",a.jpg,\nbad,${cells.replace('LONG', 'x'.repeat(1_501)).replace('FOLDER', dirname(file))}\n`,
  );
  const before = [await system.node.log.tail(), await storedFiles()];
  await expect(run(file, 'nobody')).rejects.toThrow(new RegExp(`posts:4: .*${message}`));
  expect([await system.node.log.tail(), await storedFiles()]).toEqual(before);
});

test('reports a media column whose files are missing, and does not reimport its posts once they exist', async () => {
  const table = 'text,media\none,https://example.org/a.jpg\ntwo,a.jpg\nthree,film.mp4\nfour,NA\n';
  expect(await run(await write(table, {}), 'dan')).toMatchObject({ posts: 4, leftOut: [leftOut('remote media', 3)] });
  expect(await run(await write(table), 'dan')).toMatchObject({
    repeated: 4,
    leftOut: [leftOut('remote media', 2), leftOut('without them before', 1)],
  });
});

test('does not import the repeated header of a single-column file as a post', async () => {
  await run(await write('text\none\ntext\nText\n'), 'eve');
  expect(await postsOf('eve')).toMatchObject([{ text: 'one' }, { text: 'Text' }]);
});

const tweet = (id: string, text: string, type = 'photo') => ({
  tweet: {
    id_str: id,
    full_text: `${text} https://t.co/x`,
    created_at: 'Wed Oct 10 20:19:24 +0000 2018',
    possibly_sensitive: id === '2',
    extended_entities: { media: [{ type, url: 'https://t.co/x', media_url_https: 'https://example.org/media/Ab.jpg' }] },
  },
});
const tweets = `window.YTD.tweets.part0 = ${JSON.stringify([tweet('1', 'look'), tweet('2', ''), tweet('3', ''), tweet('4', 'film', 'video')])}`;
const tweetFiles = { 'tweets_media/1-Ab.jpg': photo, 'tweets_media/2-Ab.jpg': photo, 'tweets_media/3-Ab.jpg': Buffer.alloc(0) };

test('imports the available images of a Twitter archive', async () => {
  const file = await write(tweets, tweetFiles);
  const skipped = [leftOut('videos', 1), leftOut('damaged', 1), leftOut('only a picture', 1)];
  expect(await run(file, 'fay')).toMatchObject({ pictures: 2, leftOut: skipped });
  expect(await run(file, 'fay')).toMatchObject({ pictures: 0, repeated: 3 });
  expect(await postsOf('fay')).toMatchObject([{ text: 'look', media: [{}] }, { text: '', sensitive: true, media: [{}] }, { media: [] }]);
  expect(await run(await write(tweets, {}), 'gus')).toMatchObject({ posts: 2, pictures: 0 });
});

test('imports alt text and focal points from a Mastodon archive, and no files from outside it', async () => {
  const attachment = ['/bucket/media_attachments/files/1/a.jpg', '/../outside.jpg'].map((url) => ({
    url,
    mediaType: 'image/jpeg',
    name: 'Dusk',
    focalPoint: [0.5, -1],
  }));
  const object = { id: '1', content: '', published: '2023-01-01T00:00:00Z', to: ['as:Public'], attachment };
  const outbox = JSON.stringify({ orderedItems: [{ type: 'Create', object }] });
  await run(await write(outbox, { 'media_attachments/files/1/a.jpg': photo, '../outside.jpg': photo }), 'hal');
  expect(await postsOf('hal')).toMatchObject([{ media: [{ description: 'Dusk', focus: { x: 0.5, y: -1 } }] }]);
});

test('a node without media storage rejects a CSV file with images, but imports the text of an archive', async () => {
  const importWithoutStorage = (posts: string) =>
    importOperation.run({ ...system.node, readSide: undefined }, { posts, author: 'ida' }, quiet);
  await expect(importWithoutStorage(await write('text,pictures\none,a.jpg\n'))).rejects.toThrow('STARLING_MEDIA');
  expect(await importWithoutStorage(await write(tweets, tweetFiles))).toMatchObject({
    posts: 2,
    leftOut: expect.arrayContaining([leftOut('STARLING_MEDIA', 3)]),
  });
});
