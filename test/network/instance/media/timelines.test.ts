import { afterAll, beforeAll, expect, test } from 'vitest';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { loadTimelineIndex } from '../../../../src/network/feeds/timelines/memory/load.ts';
import { gql, register } from '../../../support/graphql-client.ts';
import { subscribeLive } from '../../../support/live-entries.ts';
import { formOf, postImages, sample, upload } from '../../../support/images.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
beforeAll(async () => {
  system = await startWholeSystem();
});
afterAll(() => system?.stop());

const imageFields = '{ id url previewUrl width height animated description focus { x y } blurhash }';
const edge = `{ node { id media ${imageFields} author { avatar ${imageFields} header ${imageFields} } } }`;

test('pages from memory and subscriptions match PostgreSQL for post images and for changing avatars and header images', async () => {
  const [url] = system.urls;
  const { token, position } = await register(url, 'ada');
  const ask = (document: string) => gql(url, document, {}, token);
  const send = async (purpose: string) => (await upload(url, token, formOf(sample('location.jpg'), { purpose }))).id;
  const query = `subscription { homeTimeline(since: "${position}") ${edge} }`;
  const { entries } = subscribeLive(`${url.replace('http', 'ws')}/graphql`, 'homeTimeline', { query }, token);
  const pages = (range: string) => {
    const page = `(${range}: 5) { edges ${edge} source: edges { node { language } } }`;
    return ask(`{ homeTimeline${page} publicTimeline${page} user(handle: "ada") { posts${page} } }`).then(
      ({ homeTimeline, publicTimeline, user }) => [homeTimeline, publicTimeline, user.posts],
    );
  };
  const [id, first, second, header] = [await send('post'), await send('avatar'), await send('avatar'), await send('header')];
  const steps = [
    [`avatar: "${first}"`, { avatar: { id: first }, header: null }],
    [`avatar: "${second}", header: "${header}"`, { avatar: { id: second }, header: { id: header } }],
    ['bio: "the same faces"', { avatar: { id: second }, header: { id: header } }],
    ['avatar: null', { avatar: null, header: { id: header } }],
  ] as const;

  for (const [step, [change, author]] of steps.entries()) {
    await ask(`mutation { updateProfile(input: { ${change} }) { position } }`);
    const media = [{ id, description: `Step ${step}`, focus: { x: 0.5, y: -1 } }];
    await postImages(url, token, media);
    const delivered = await eventually(() => entries[step], 'the post is delivered');
    expect(delivered).toMatchObject({ node: { media, author } });
    // Change a column in PostgreSQL only, to detect which source served a page.
    await system.node.readSide!.database.query({ text: `update ${live}.posts set language = 'sql'` });
    const fromMemory = await eventually(async () => {
      const found = await pages('first');
      return found.every(({ source }) => source[0].node.language === null) && found;
    }, 'the pages are served from memory');
    for (const [at, { edges, source }] of (await pages('last')).entries()) {
      expect([source[0].node.language, edges[0]]).toEqual(['sql', delivered]);
      expect(fromMemory[at].edges).toEqual(edges);
    }
  }
});

test('alt text counts toward the timeline memory limit', async () => {
  const [url] = system.urls;
  const { log, readSide } = system.node;
  const { token } = await register(url, 'bob');
  const { id } = await upload(url, token);
  const countEntries = async (bytesMax: number) =>
    (await readSide!.database.transaction({}, (session) => loadTimelineIndex(session, log, bytesMax))).entries.count;
  for (let post = 0; post < 7; post++) await postImages(url, token, [{ id, description: '鳥'.repeat(1_500) }]);
  expect(await countEntries(7 * 3_000)).toBeLessThan(await countEntries(2 ** 20));
});
