import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { fedifySkipNote, isFedifyMissing, vocab, type FedifyObject } from '../../support/federation/fedify-library.ts';
import { startFedify, type Fedify } from '../../support/federation/fedify.ts';
import { relatedHandles, messageTexts, readPost, repliesTo, arrivesAtHome } from '../../support/federation/reads.ts';
import { freeOrigins, startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import { upload, download } from '../../support/images.ts';
import { quietOperation } from '../../support/moderated-site.ts';
import { signUp, type UserClient, type CreatedPost } from '../../support/user-client.ts';
import { live } from '../../../src/network/model/sql/live-schema.ts';

let system: FederatedSystem;
let fedify: Fedify;
let ada: UserClient;
let ben: UserClient;
let adaUri: string;

const uriOfPost = ({ id }: { readonly id: string }): string => `${system.origin}/objects/${id}`;
const objectOf = async (activity: Promise<FedifyObject>) => (await activity).getObject(fedify.context);

async function create(values: object): Promise<FedifyObject> {
  const object = fedify.serve((own) => new vocab.Note({ ...own, ...values }));
  await fedify.send(adaUri, new vocab.Create({ ...fedify.own(), object }));
  return object;
}

beforeEach(({ skip }) => skip(isFedifyMissing, fedifySkipNote));

beforeAll(async () => {
  if (isFedifyMissing) return;
  const [origin] = await freeOrigins(1);
  system = await startFederatedSystem([origin!]);
  fedify = await startFedify(origin!, { peer: system.origin });
  [ada, ben] = await signUp(system.origin, 'ada', 'ben');
  adaUri = `${system.origin}/users/ada`;
});

afterAll(async () => {
  await system?.stop();
  fedify?.stop();
});

test('fay requests to follow ada, and then gets her posts, images, edits, reposts and deletions', async () => {
  await ada.act('lockAccount');
  await system.caughtUp();
  expect((await fedify.lookUp(adaUri)).manuallyApprovesFollowers).toBe(true);
  const request = await fedify.send(adaUri, new vocab.Follow({ ...fedify.own(), object: new URL(adaUri) }));
  await system.settled();
  expect(await relatedHandles(ada, 'followers')).toEqual([]);
  await ada.act('unlockAccount');
  await fedify.take(vocab.Accept, request.id.href);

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
  await fedify.take(vocab.Undo, announce.id.href);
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
  const liked = await fedify.take(vocab.Like, second.id.href);
  await ada.act('unlike', `id: "${id}"`);
  await fedify.take(vocab.Undo, liked.id.href);
  await ada.act('sendMessage', `to: ["${fedify.handle}"], text: "Our secret"`);
  const message = await objectOf(fedify.take(vocab.Create));
  expect([message.content, message.toIds, message.ccIds]).toEqual(['<p>Our secret</p>', [fedify.uri], []]);
});

test('blocks work in both directions', async () => {
  await ben.act('block', `handle: "${fedify.handle}"`);
  const blocked = await fedify.take(vocab.Block, fedify.uri.href);
  await ben.act('unblock', `handle: "${fedify.handle}"`);
  await fedify.take(vocab.Undo, blocked.id.href);

  await fedify.send(adaUri, new vocab.Block({ ...fedify.own(), object: blocked.actorId }));
  await system.caughtUp();
  expect(await ben.act('follow', `handle: "${fedify.handle}"`)).toBe('blocked');
});

test("ada votes in fay's poll, which has six options, no end and a custom emoji", async () => {
  const exclusiveOptions = 'abcdef'.split('').map((name) => new vocab.Note({ name, replies: new vocab.Collection({ totalItems: 2 }) }));
  const tags = [new vocab.Emoji({ name: ':owl:', icon: new vocab.Image({ url: new URL('/owl.png', fedify.uri) }) })];
  const object = new vocab.Question({
    id: new URL('/polls/1', fedify.uri),
    attribution: fedify.uri,
    to: vocab.PUBLIC_COLLECTION,
    content: 'Pick :owl:',
    exclusiveOptions,
    tags,
  });
  await fedify.send(adaUri, new vocab.Create({ ...fedify.own(), object }));
  const { id } = await arrivesAtHome(ada, 'Pick');
  expect(await ada.act('vote', `id: "${id}", choices: [5]`)).toBeUndefined();

  const vote = await objectOf(fedify.take(vocab.Create));
  expect([vote.name, vote.replyTargetId, vote.toIds]).toEqual(['f', object.id, [fedify.uri]]);
  expect(await readPost(ada, id, 'poll { voterCount options { voteCount } } remote { emojis { shortcode } }')).toEqual({
    poll: { voterCount: 13, options: [2, 2, 2, 2, 2, 3].map((voteCount) => ({ voteCount })) },
    remote: { emojis: [{ shortcode: 'owl' }] },
  });
});

test("fay's quotes follow ada's policy, and ada can revoke one", async () => {
  async function requestQuote(post: CreatedPost): Promise<string> {
    const object = new URL(uriOfPost(post));
    const instrument = fedify.serve(
      (own) =>
        new vocab.Note({ ...own, content: `<p>On ${post.id}</p><p>RE: ${object.href}</p>`, quote: object, to: vocab.PUBLIC_COLLECTION }),
    );
    return (await fedify.send(adaUri, new vocab.QuoteRequest({ ...fedify.own(), object, instrument }))).id.href;
  }
  const [open, closed] = [await ada.post('Quote me'), await ada.post('Do not quote me', { quotePolicy: 'NOBODY' })];
  await fedify.take(vocab.Reject, await requestQuote(closed));
  expect(await readPost(ada, (await arrivesAtHome(ada, `On ${closed.id}`))['id'], 'quote { state }')).toEqual({ quote: null });

  const authorization = await (await fedify.take(vocab.Accept, await requestQuote(open))).getResult(fedify.context);
  expect([authorization.attributionId?.href, authorization.interactionTargetId?.href]).toEqual([adaUri, uriOfPost(open)]);
  const { id } = await arrivesAtHome(ada, `On ${open.id}`);
  expect(await readPost(ada, id, 'text quote { state }')).toEqual({ text: `On ${open.id}`, quote: { state: 'SHOWN' } });
  await ada.act('revokeQuote', `id: "${id}"`);
  await fedify.take(vocab.Delete, authorization.id.href);
  expect((await download(authorization.id.href)).status).toBe(404);
});

test("ada's quote carries fay's authorization until fay deletes it", async () => {
  const interactionPolicy = new vocab.InteractionPolicy({
    canQuote: new vocab.InteractionRule({ automaticApproval: vocab.PUBLIC_COLLECTION }),
  });
  const quoted = await create({ content: 'Quotable', to: vocab.PUBLIC_COLLECTION, interactionPolicy });
  const post = await ada.post('Well said', { quote: (await arrivesAtHome(ada, 'Quotable'))['id'] });
  const [request, result] = [await fedify.take(vocab.QuoteRequest, quoted.id.href), new URL('/stamps/1', fedify.uri)];
  await fedify.send(adaUri, new vocab.Accept({ ...fedify.own(), object: request.id, result }));
  const updated = await objectOf(fedify.take(vocab.Update, uriOfPost(post)));
  expect([updated.quoteId, updated.quoteAuthorizationId]).toEqual([quoted.id, result]);

  await fedify.send(adaUri, new vocab.Delete({ ...fedify.own(), object: result }));
  const revoked = await objectOf(fedify.take(vocab.Update, uriOfPost(post)));
  expect([revoked.quoteId, revoked.quoteAuthorizationId]).toEqual([quoted.id, null]);
});

test('a report is forwarded only on request, and in the name of the server', async () => {
  await ada.act('report', `handle: "${fedify.handle}", reason: "For our staff"`);
  await ada.act('report', `handle: "${fedify.handle}", reason: "For both", forward: true`);
  const flag = await fedify.take(vocab.Flag, fedify.uri.href);
  expect([flag.actorId?.href, flag.content]).toEqual([`${system.origin}/actor`, 'For both']);
});

test.for([
  { handle: 'gone', leave: 'delete', status: 410 },
  { handle: 'local', leave: 'local', status: 404 },
  { handle: 'late', leave: 'delete', status: 410, userAgent: 'Custom' },
])('Fedify can verify the last activity of $handle, whose actor then has status $status', async ({ handle, leave, status, userAgent }) => {
  const [member] = await signUp(system.origin, handle);
  const uri = `${system.origin}/users/${handle}`;
  await member.act('updateProfile', 'name: "Secret name", bio: "Secret bio"');
  const follow = await fedify.send(uri, new vocab.Follow({ ...fedify.own(), object: new URL(uri) }));
  await fedify.take(vocab.Accept, follow.id.href);
  await system.settled();
  if (userAgent) fedify.setUserAgent(userAgent);
  fedify.fetched.length = 0;

  if (leave === 'local') await member.act('changePrivacy', 'localOnly: true');
  else await system.runOperation({ job: 'delete-user', arguments: { handle } }, quietOperation);
  await (leave === 'local' ? fedify.take(vocab.Reject, follow.id.href) : fedify.take(vocab.Delete, uri));
  await system.settled();
  expect(JSON.stringify(fedify.fetched)).not.toContain('Secret');
  await expect(fedify.lookUp(uri)).rejects.toThrow(`responded with ${status}`);
});

test('fay keeps following an account after it is renamed, and mentions it', async () => {
  const [cleo] = await signUp(system.origin, 'cleo');
  const uri = `${system.origin}/users/cleo`;
  const request = await fedify.send(uri, new vocab.Follow({ ...fedify.own(), object: new URL(uri) }));
  await fedify.take(vocab.Accept, request.id.href);
  expect(await cleo.act('changeHandle', 'handle: "cleo.vii"')).toBeUndefined();
  const actor = await objectOf(fedify.take(vocab.Update, uri));
  expect(actor.preferredUsername).toBe('cleo.vii');
  await fedify.take(vocab.Create, uriOfPost(await cleo.post('Under a new name', { visibility: 'FOLLOWERS' })));

  const tags = [new vocab.Mention({ href: actor.id, name: `@cleo.vii@${system.host}` })];
  const content = `<a href="${actor.url.href}" class="mention">@cleo.vii</a>`;
  const object = fedify.serve((own) => new vocab.Note({ ...own, content, tags, to: vocab.PUBLIC_COLLECTION }));
  await fedify.send(uri, new vocab.Create({ ...fedify.own(), object }));
  await system.caughtUp();
  const { notifications } = await cleo.ask('{ notifications(first: 1) { edges { node { post { mentionRanges { user { handle } } } } } } }');
  expect(notifications.edges[0].node.post.mentionRanges).toEqual([{ user: { handle: 'cleo.vii' } }]);
});
