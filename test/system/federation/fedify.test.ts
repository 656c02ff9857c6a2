import * as vocab from '@fedify/vocab';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startFedify } from '../../support/federation/fedify.ts';
import type { Fedify } from '../../support/federation/fedify.ts';
import { relatedHandles, messageTexts, readPost, repliesTo, arrivesAtHome } from '../../support/federation/reads.ts';
import { freeOrigins, startFederatedSystem } from '../../support/federation/system.ts';
import type { FederatedSystem } from '../../support/federation/system.ts';
import { upload } from '../../support/images.ts';
import { signUp } from '../../support/user-client.ts';
import type { UserClient } from '../../support/user-client.ts';
import { live } from '../../../src/network/model/live-schema.ts';

let system: FederatedSystem;
let fedify: Fedify;
let ada: UserClient;
let ben: UserClient;
let adaUri: string;

const uriOfPost = ({ id }: { readonly id: string }): string => `${system.origin}/objects/${id}`;
const objectOf = async (activity: Promise<vocab.Activity>) => (await (await activity).getObject(fedify.context)) as vocab.Note;

async function create(values: ConstructorParameters<typeof vocab.Note>[0]): Promise<vocab.Note> {
  const object = fedify.serve((own) => new vocab.Note({ ...own, ...values }));
  await fedify.send(adaUri, new vocab.Create({ ...fedify.own(), object }));
  return object;
}

beforeAll(async () => {
  const [origin] = await freeOrigins(1);
  system = await startFederatedSystem([origin!]);
  fedify = await startFedify(origin!, { peer: system.origin });
  [ada, ben] = await signUp(system.origin, 'ada', 'ben');
  adaUri = `${system.origin}/users/ada`;
});

afterAll(async () => {
  await system.stop();
  fedify.stop();
});

test('fay requests to follow ada, and then gets her posts, images, edits, reposts and deletions', async () => {
  await ada.act('lockAccount');
  await system.caughtUp();
  expect((await fedify.lookUp(adaUri)).manuallyApprovesFollowers).toBe(true);
  const request = await fedify.send(adaUri, new vocab.Follow({ ...fedify.own(), object: new URL(adaUri) }));
  await system.settled();
  expect(await relatedHandles(ada, 'followers')).toEqual([]);
  await ada.act('unlockAccount');
  await fedify.take(vocab.Accept, request.id!.href);

  const image = await upload(system.origin, ada.token!);
  const post = await ada.post('A heron', { media: [{ id: image.id, description: 'On a roof' }] });
  const note = await objectOf(fedify.take(vocab.Create, uriOfPost(post)));
  expect([note.content, note.toId]).toEqual(['<p>A heron</p>', vocab.PUBLIC_COLLECTION]);
  expect((await note.getAttachments()[Symbol.asyncIterator]().next()).value.name).toBe('On a roof');

  await ada.act('editPost', `id: "${post.id}", text: "An egret"`);
  expect((await objectOf(fedify.take(vocab.Update, uriOfPost(post)))).content).toBe('<p>An egret</p>');
  await ada.act('deletePost', `id: "${post.id}"`);
  await fedify.take(vocab.Delete, uriOfPost(post));

  const other = await ben.post('By Ben');
  await ada.act('repost', `id: "${other.id}"`);
  const announce = await fedify.take(vocab.Announce, uriOfPost(other));
  await ada.act('undoRepost', `id: "${other.id}"`);
  await fedify.take(vocab.Undo, announce.id!.href);
});

test('fay replies, likes, reposts, votes, writes privately and reports', async () => {
  const post = await ada.post('Which bird?', { poll: { options: ['Heron', 'Egret'], seconds: 3_600 } });
  expect(await objectOf(fedify.take(vocab.Create, uriOfPost(post)))).toBeInstanceOf(vocab.Question);
  const [object, to] = [new URL(uriOfPost(post)), new URL(adaUri)];
  await create({
    content: '<p>The <b>tall</b> one</p>',
    replyTarget: object,
    to: vocab.PUBLIC_COLLECTION,
    tags: [new vocab.Mention({ href: to })],
  });
  await create({ name: 'Egret', replyTarget: object, to });
  await create({ content: 'Just between us', to });
  const liked = await fedify.send(adaUri, new vocab.Like({ ...fedify.own(), object }));
  await fedify.send(adaUri, new vocab.Announce({ ...fedify.own(), object, to: vocab.PUBLIC_COLLECTION }));
  await fedify.send(adaUri, new vocab.Flag({ ...fedify.own(), objects: [to, object], content: 'Too many birds' }));
  await system.caughtUp();

  expect(await readPost(ada, post.id)).toMatchObject({
    likeCount: 1,
    repostCount: 1,
    poll: { options: [{ voteCount: 0 }, { voteCount: 1 }] },
  });
  expect(await repliesTo(ben, post.id)).toMatchObject([{ text: 'The tall one', author: { handle: fedify.handle } }]);
  expect(await messageTexts(ada, fedify.handle)).toEqual(['Just between us']);
  expect(await system.services.database.query({ text: `select post_id, reason from ${live}.reports` })).toEqual([
    { post_id: post.id, reason: `${fedify.uri.host}: Too many birds` },
  ]);

  await fedify.send(adaUri, new vocab.Undo({ ...fedify.own(), object: liked.id }));
  await expect.poll(() => readPost(ada, post.id)).toMatchObject({ likeCount: 0 });
});

test('ada follows fay, gets the missing start of a thread, and writes back', async () => {
  const first = fedify.serve((own) => new vocab.Note({ ...own, content: 'Never delivered', to: vocab.PUBLIC_COLLECTION }));
  await ada.act('follow', `handle: "${fedify.handle}"`);
  await expect.poll(() => relatedHandles(ada, 'following')).toEqual([fedify.handle]);
  const second = await create({ content: 'Continued', replyTarget: first.id, to: vocab.PUBLIC_COLLECTION });
  const { id } = await arrivesAtHome(ada, 'Continued');
  expect(await readPost(ada, id, 'inReplyTo { text }')).toEqual({ inReplyTo: { text: 'Never delivered' } });

  await ada.act('like', `id: "${id}"`);
  const liked = await fedify.take(vocab.Like, second.id!.href);
  await ada.act('unlike', `id: "${id}"`);
  await fedify.take(vocab.Undo, liked.id!.href);
  await ada.act('sendMessage', `to: ["${fedify.handle}"], text: "Our secret"`);
  const message = await objectOf(fedify.take(vocab.Create));
  expect([message.content, message.toIds, message.ccIds]).toEqual(['<p>Our secret</p>', [fedify.uri], []]);
});

test('blocks work in both directions', async () => {
  await ben.act('block', `handle: "${fedify.handle}"`);
  const blocked = await fedify.take(vocab.Block, fedify.uri.href);
  await ben.act('unblock', `handle: "${fedify.handle}"`);
  await fedify.take(vocab.Undo, blocked.id!.href);

  await fedify.send(adaUri, new vocab.Block({ ...fedify.own(), object: blocked.actorId }));
  await system.caughtUp();
  expect(await ben.act('follow', `handle: "${fedify.handle}"`)).toBe('blocked');
});
