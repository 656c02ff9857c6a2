import { afterAll, beforeAll, expect, test } from 'vitest';
import { download, formOf, sample } from '../../../support/pictures.ts';
import { startPictureSystem } from './system.ts';
import type { Person, PictureSystem } from './system.ts';

let system: PictureSystem;
let ada: Person;
let bob: Person;
beforeAll(async () => {
  system = await startPictureSystem();
  [ada, bob] = await Promise.all([system.person('ada'), system.person('bob')]);
  await ask('/follow/bob', 'followee_id=ada', bob);
});
afterAll(() => system.stop());

async function ask(path: string, body?: string, { token } = ada, more = {}) {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/x-www-form-urlencoded', ...more };
  return JSON.parse(await (await fetch(`${system.url}/rest${path}`, { headers, ...(body && { method: 'POST', body }) })).text());
}
const photo = (fields: Record<string, string>) => formOf(sample('location.jpg'), fields);

test('a tweet takes pictures without a text, and the longest lists show them', async () => {
  const [one, two] = [await ada.upload(photo({ description: 'Dusk' })), await ada.upload()];
  const write = () => ask('/tweet/ada', `media_ids=${one.id}&media_ids=${two.id}`, ada, { 'idempotency-key': 'once' });
  const written = await write();
  expect(written).toMatchObject({
    tweet: '',
    media: [
      { id: one.id, description: 'Dusk' },
      { id: two.id, description: null },
    ],
  });
  expect(await write()).toEqual(written);
  expect((await download(written.media[0].url)).status).toBe(200);
  for (const list of ['/tweet/ada', '/feed/bob']) expect(await ask(`${list}?limit=100`, undefined, bob)).toEqual([written]);
});

test('pictures of others, too many, and none without a text are refused', async () => {
  const write = (ids: string[]) => ask('/tweet/ada', JSON.stringify({ media_ids: ids }));
  expect(await write([(await bob.upload()).id])).toMatchObject({ status: 404, code: 'media-not-found' });
  expect(await write([...'abcde'])).toMatchObject({ status: 400, message: 'You can attach at most 4 images.' });
  expect(await write([])).toMatchObject({ status: 422, code: 'post-empty' });
});

test('people show their faces', async () => {
  const [avatar, header] = [await ada.upload(photo({ purpose: 'avatar' })), await ada.upload(photo({ purpose: 'header' }))];
  await ada.mutate(`updateProfile(input: { avatar: "${avatar.id}", header: "${header.id}" }) { position }`);
  const face = { avatar_url: avatar.url.split('?')[0] };
  expect(await ask('/user?user_id=ada')).toMatchObject({ ...face, header_url: header.url.split('?')[0] });
  expect(await ask('/follow/bob?limit=100')).toMatchObject([face]);
  expect(await ask('/tweet/ada', 'tweet=New')).toMatchObject({ ...face, media: [] });
});

test('OpenAPI and the page lead to the upload', async () => {
  const { paths } = await ask('/openapi.json');
  const { servers, post } = paths['/media'];
  const taken = await fetch(`${servers[0].url}/media`, {
    method: 'POST',
    headers: { authorization: `Bearer ${ada.token}` },
    body: photo({}),
  });
  const { schema } = post.responses[200].content['application/json'];
  expect(new Set(Object.keys((await taken.json()) as object))).toEqual(new Set(schema.required));
  expect(schema.properties.description.type).toEqual(['string', 'null']);
  const input = paths['/tweet/{user_id}'].post.requestBody.content['application/json'].schema;
  expect([input.required, input.properties.media_ids.type]).toEqual([undefined, 'array']);
  expect(await (await fetch(`${system.url}/rest/docs`)).text()).toContain(`curl ${system.url}/media`);
});
