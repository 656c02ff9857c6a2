import { expect, test } from 'vitest';
import { useProduct } from '../../../support/product.ts';

const product = useProduct();

test('`forFeed` leaves out what the viewer has muted', async () => {
  const [viewer, author, muted] = [await product.customer(), await product.customer(), await product.customer()];
  const ofMuted = await muted.post('Muted');
  const others = [
    await author.post('One'),
    await author.post('A spoiler'),
    await author.post('Reply', { inReplyTo: ofMuted.id }),
    await author.post('Two'),
    await author.post('Three'),
  ];
  const ids = [ofMuted, ...others].map(({ id }) => id);
  await viewer.viaServer.request(
    `mutation { mute(input: { handle: "${muted.id}" }) { position } muteWord(input: { word: "spoiler" }) { position } }`,
  );
  expect((await viewer.viaServer.request('query ($ids: [ID!]!) { posts(ids: $ids) { id } }', { ids })).posts).toEqual(
    ids.map((id) => ({ id })),
  );

  const { posts } = await viewer.viaServer.request('query ($ids: [ID!]!) { posts(ids: $ids, forFeed: true) { text } }', { ids });
  expect(posts).toEqual([null, { text: 'One' }, null, null, { text: 'Two' }, { text: 'Three' }]);
});
