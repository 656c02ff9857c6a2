import { expect, test } from 'vitest';
import { Audience } from '../../bench/traffic/audience.ts';
import { fullMix, Requests, writeMix } from '../../bench/traffic/requests.ts';
import { checkSameData } from '../../bench/traffic/same-data.ts';
import type { SiteData, SitePost } from '../../bench/traffic/site-data.ts';

const users = Array.from({ length: 2_000 }, (_, at) => ({ id: `user${at}`, handle: `user${at}`, name: '' }));
const numberAt = (at: number) => `1${String(at).padStart(17, '0')}`;
const posts = users.map(({ id }, at): SitePost => {
  const post = { id: `post${at}`, number: numberAt(at), author: id, text: 'Hello', createdAt: at };
  if (at === 1) return { ...post, parentId: 'post0', parentAuthor: 'user0', path: [numberAt(0), post.number] };
  return { ...post, parentId: null, parentAuthor: null, path: [post.number] };
});
const follows = users.map(({ id }, at) => ({ follower: id, followee: users.at(at - 1)!.id }));
const data: SiteData = { users, posts, follows, likes: [], reposts: [], notifications: [] };
const audience = new Audience(data);
const requests = new Requests(data, audience, 1).take(fullMix, 5_000);

test('a tenth of the requests are writes, and none repeats an earlier one', () => {
  const writes = requests.filter(({ operation }) => operation in writeMix);
  expect(writes.length / requests.length).toBeCloseTo(0.1, 1);
  expect(new Set(writes.map(({ user, body }) => user.id + body)).size).toBe(writes.length);
});

test('even a short round has the stated mix', () => {
  for (let from = 0; from + 200 <= requests.length; from += 137)
    for (const [name, percent] of Object.entries(fullMix)) {
      const count = requests.slice(from, from + 200).filter(({ operation }) => operation === name).length;
      expect(Math.abs(count - 2 * percent), name).toBeLessThanOrEqual(1);
    }
});

test('a few users send much of the traffic, and a cold user sends one request', () => {
  const busiest = new Set(audience.regulars.slice(0, audience.regulars.length / 10));
  expect(requests.filter(({ user }) => busiest.has(user)).length / requests.length).toBeGreaterThan(0.4);
  const cold = new Set(requests.filter(({ operation }) => operation === 'firstHome').map(({ user }) => user));
  expect(cold.size).toBeGreaterThan(200);
  expect(requests.filter(({ user }) => cold.has(user))).toHaveLength(cold.size);
});

test('the peers may differ from Starling only in cursors, origins and new ids', async () => {
  const post = { cursor: 'a', url: `http://a/${numberAt(2)}`, newId: numberAt(9_000), likeCount: 1 };
  const server = (changes: object) => ({ send: async () => JSON.stringify({ data: { post: { ...post, ...changes } } }) });
  const check = (changes: object) => checkSameData(data, server({}), { SQL: server(changes) }, [{ ...requests[0]!, ending: '}}}' }]);
  await check({ cursor: 'b', url: `http://b/${numberAt(2)}`, newId: numberAt(9_001) });
  for (const changes of [{ likeCount: 2 }, { url: `http://a/${numberAt(3)}` }, { cursor: null }])
    await expect(check(changes)).rejects.toThrow('SQL and Starling return different data');
});
