import { afterAll, beforeAll, expect, test } from 'vitest';
import { download, formOf, sample } from '../../../support/images.ts';
import { startMediaSystem, type MediaUser, type MediaSystem } from './system.ts';

let system: MediaSystem;
let ada: MediaUser;
let bob: MediaUser;
beforeAll(async () => {
  system = await startMediaSystem();
  [ada, bob] = await Promise.all([system.createUser('ada'), system.createUser('bob')]);
  await request('/follow/bob', 'followee_id=ada', bob);
});
afterAll(() => system.stop());

async function request(path: string, body?: string, { token } = ada, more = {}) {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/x-www-form-urlencoded', ...more };
  return JSON.parse(await (await fetch(`${system.url}/rest${path}`, { headers, ...(body && { method: 'POST', body }) })).text());
}
const photo = (fields: Record<string, string>) => formOf(sample('location.jpg'), fields);

test('a tweet can have images and no text, and lists of the maximum size include them', { tags: 'journey' }, async () => {
  const [one, two] = [await ada.upload(photo({ description: 'Dusk' })), await ada.upload()];
  const write = () => request('/tweet/ada', `media_ids=${one.id}&media_ids=${two.id}`, ada, { 'idempotency-key': 'once' });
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
  for (const list of ['/tweet/ada', '/feed/bob']) expect(await request(`${list}?limit=100`, undefined, bob)).toEqual([written]);
});

test('rejects another user’s image, too many images, and a tweet with neither text nor images', async () => {
  const write = (ids: string[]) => request('/tweet/ada', JSON.stringify({ media_ids: ids }));
  expect(await write([(await bob.upload()).id])).toMatchObject({ status: 404, code: 'media-not-found' });
  expect(await write([...'abcde'])).toMatchObject({ status: 400, message: 'You can attach at most 4 files.' });
  expect(await write([])).toMatchObject({ status: 422, code: 'post-empty' });
});

test('users and tweets include avatar and header image URLs', async () => {
  const [avatar, header] = [await ada.upload(photo({ purpose: 'avatar' })), await ada.upload(photo({ purpose: 'header' }))];
  await ada.mutate(`updateProfile(input: { avatar: "${avatar.id}", header: "${header.id}" }) { position }`);
  const avatarField = { avatar_url: avatar.url.split('?')[0] };
  expect(await request('/user?user_id=ada')).toMatchObject({ ...avatarField, header_url: header.url.split('?')[0] });
  expect(await request('/follow/bob?limit=100')).toMatchObject([avatarField]);
  expect(await request('/tweet/ada', 'tweet=New')).toMatchObject({ ...avatarField, media: [] });
});

test('the OpenAPI document and the docs page describe the upload route', async () => {
  const { paths } = await request('/openapi.json');
  const { servers, post } = paths['/media'];
  const response = await fetch(`${servers[0].url}/media`, {
    method: 'POST',
    headers: { authorization: `Bearer ${ada.token}` },
    body: photo({}),
  });
  const { schema } = post.responses[200].content['application/json'];
  expect(new Set(Object.keys((await response.json()) as object))).toEqual(new Set(schema.required));
  expect(schema.properties.description.type).toEqual(['string', 'null']);
  const input = paths['/tweet/{user_id}'].post.requestBody.content['application/json'].schema;
  expect([input.required, input.properties.media_ids.type]).toEqual([undefined, 'array']);
  expect(await (await fetch(`${system.url}/rest/docs`)).text()).toContain(`curl ${system.url}/media`);
});
