import { expect, test } from 'vitest';
import { newPostId } from '../../../../src/network/model/values/post-id.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { migrationOf, post, user } from '../../../support/migration.ts';
import { useProduct } from '../../../support/product.ts';

const product = useProduct();
const { send, as } = migrationOf(product);

const hoursAgo = (hours: number) => Date.now() - hours * 3_600_000;

async function topTexts(input: string): Promise<string[]> {
  await product.system.caughtUp();
  const { feed } = await as('fan', `{ feed(name: "top" ${input}) { edges { node { text } } } }`);
  return feed.edges.map(({ node }: { node: { text: string } }) => node.text);
}

test('a migrated post is ranked by the time when it was written, and not by that of the migration', async () => {
  const posts = [23, 25, 169, 721].map((hours) => post(`${hours}`, 'ada', 1, { createdAt: new Date(hoursAgo(hours)).toISOString() }));
  const likes = posts.map(({ id }) => ({ type: 'like', user: 'fan', post: id }));
  expect((await send([user('ada'), user('fan'), ...posts.toReversed(), ...likes])).rejected).toEqual([]);
  expect(await topTexts('period: DAY')).toEqual(['23']);
  expect(await topTexts('period: WEEK')).toEqual(['23', '25']);
  expect(await topTexts('period: MONTH')).toEqual(['23', '25', '169']);
});

test('a remote post that arrives late is ranked by its own date', async () => {
  const direct = directWrites(product.system.node);
  const [handle, fan] = ['far@remote.example', await product.customer()];
  await direct.addRemoteUser('far');
  for (const hours of [1, 30]) {
    const postId = newPostId(systemClock, product.system.node.random);
    const uri = `https://remote.example/posts/${hours}`;
    const details = { remote: { uri, url: uri, publishedAt: hoursAgo(hours) } };
    await direct.send(handle, { type: 'CreatePost', postId, text: `${hours}`, closed: false, details });
    await direct.send(fan.handle, { type: 'LikePost', postId, authorId: direct.idOf(handle) });
  }
  const source = `source: { user: "${direct.idOf(handle)}" }`;
  expect([await topTexts(`${source} period: DAY`), await topTexts(source)]).toEqual([['1'], ['1', '30']]);
});
