import { readFile } from 'node:fs/promises';
import { runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import { codeBlocksOf } from '../../../support/code-blocks.ts';
import { useProduct } from '../../../support/product.ts';

const product = useProduct();

test("the manual's ranked feed skips what the viewer has muted, and fills its pages", async () => {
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

  const blocks = codeBlocksOf(await readFile(new URL('../../../../docs/building/post-data.md', import.meta.url), 'utf8'));
  const loadPage = runInThisContext(`(${blocks.find(({ code }) => code.includes('function loadPage'))!.code})`);
  expect(await loadPage(viewer.viaServer, ids, 0, 2)).toMatchObject({ posts: [{ text: 'One' }, { text: 'Two' }], next: 5 });
  expect(await loadPage(viewer.viaServer, ids, 5, 2)).toMatchObject({ posts: [{ text: 'Three' }], next: null });
});
