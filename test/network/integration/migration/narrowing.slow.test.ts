import { expect, test } from 'vitest';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { channel, day, deleted, member, migrationOf, post, user } from '../../../support/migration.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { useProduct } from '../../../support/product.ts';
import { createLink } from '../../content/channel-links/links.ts';
import { migrateRows } from '../../../../src/network/integration/migration/migrate.ts';
import { parseLines } from '../../../../src/network/integration/migration/rows/parse.ts';
import { latePosts } from '../../../../src/network/integration/migration/narrowing/late-posts.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { newPostId } from '../../../../src/network/model/values/post-id.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { getEvents } from '../../../support/event-feed.ts';

const product = useProduct();
const { send, codes, as, act, find, findChannel, userId } = migrationOf(product);

/** The posts among `ids` that a user, or else a visitor, can read. */
const readable = async (ids: readonly string[], reader?: string) =>
  (await Promise.all(ids.map(async (id) => ((await find(id, 'id', reader)) ? id : [])))).flat();

test.for(['update', ''])('a row makes a channel and all its posts private (%s)', { tags: 'journey' }, async (query) => {
  const [club, { externalId: cook }] = [`club ${query}`, await product.customer()];
  const [first, reply, removed, second] = ['first', 'reply', 'removed', 'second'].map((id) => `${id} ${query}`) as [
    string,
    string,
    string,
    string,
  ];
  await send([
    channel(club, 'OPEN'),
    member(cook, club),
    post(first, cook, 1, { channel: club }),
    post(reply, cook, 2, { inReplyTo: first }),
  ]);
  await send([post(removed, cook, 1, { channel: club, removed: true })], 'history');
  await act(cook, 'createPost', `text: "Only here", channel: "${(await findChannel(club, 'id')).id}"`);
  expect(await readable([first, reply])).toEqual([first, reply]);

  const rows = [channel(club, 'INVITATION'), post(second, cook, 3, { channel: club })];
  expect(await codes(rows.slice(0, 1), 'compare')).toEqual(['different']);
  expect(await send(rows, query)).toMatchObject({ unchanged: 0, rejected: [] });
  expect(await codes([post(removed, cook, 1, { channel: club })], 'update')).toEqual([]);
  const all = [first, reply, removed, second];
  expect([await readable(all), await readable(all, cook)]).toEqual([[], all]);
  expect(
    JSON.stringify(await product.server.request('{ search(text: "only", type: POSTS) { edges { node { ... on Post { text } } } } }')),
  ).not.toContain('Only');
  expect(await codes(rows, 'compare')).toEqual([]);
  expect(await codes([channel(club, 'OPEN')], 'update'), 'it never opens again').toEqual(['conflict']);
});

test('a post that was on its way while its channel became private becomes private too', async () => {
  const { services, node } = product.system;
  const job = latePosts(services);
  const { externalId: late } = await product.customer();
  await send([channel('attic', 'OPEN'), member(late, 'attic')]);
  const { id } = await findChannel('attic', 'id');
  await send([channel('attic', 'INVITATION')]);
  await job.run(quietOperation.signal);

  const postId = newPostId(services.clock, node.random);
  const command = { type: 'CreatePost', postId, text: 'Late', closed: false, channel: { id, open: true } };
  await directWrites(node).sendTo((await userId(late)) as UserId, command);
  await product.system.caughtUp();
  const query = `{ post(id: "${postId}") { text } }`;
  expect(await product.server.request(query)).toEqual({ post: { text: 'Late' } });
  await job.run(quietOperation.signal);
  expect([await product.server.request(query), await as(late, query)]).toEqual([{ post: null }, { post: { text: 'Late' } }]);
});

test('a channel that becomes private loses its links and is no default, and new posts wait for those who joined in Starling', async () => {
  const [host, guest] = [await product.customer(), await product.customer()];
  await send([channel('lobby', 'OPEN'), member(host.externalId, 'lobby', { role: 'MANAGER' })]);
  const { id } = await findChannel('lobby', 'id');
  const { code } = await createLink(host, id);
  await act(guest.externalId, 'joinChannel', `id: "${id}"`);
  await act(host.externalId, 'setChannelOptions', `id: "${id}", notify: true`);
  await product.server.request(`mutation { setDefaultChannel(input: { id: "${id}", isDefault: true }) { position } }`);

  const rows = [channel('lobby', 'APPROVAL'), post('plans', host.externalId, 1, { channel: 'lobby' })];
  expect((await send(rows, 'update')).rejected).toMatchObject([
    { code: 'audience-unclear', message: expect.stringContaining(guest.externalId) },
  ]);
  expect(await codes([...rows, member(guest.externalId, 'lobby')], 'update')).toEqual([]);
  const late = await product.customer();
  expect(await late.act('joinChannelByLink', `code: "${code}"`)).toBe('channel-link-invalid');
  expect(await as(late.externalId, `{ channel(id: "${id}") { viewerRole } }`)).toEqual({ channel: { viewerRole: 'NONE' } });
});

test("a row makes a user's earlier posts and their replies followers-only, except those whose rows say otherwise", async () => {
  await send([
    ...['ada', 'fan', 'critic'].map((id) => user(id)),
    { type: 'follow', follower: 'fan', followee: 'ada' },
    post('diary', 'ada', 1),
    post('notice', 'ada', 1, { visibility: 'PUBLIC' }),
    post('quote', 'critic', 2, { inReplyTo: 'diary' }),
    post('deeper', 'critic', 3, { inReplyTo: 'quote' }),
    post('own choice', 'critic', 2, { inReplyTo: 'diary', visibility: 'PUBLIC' }),
    { type: 'repost', user: 'critic', post: 'diary', createdAt: day(2) },
    { type: 'like', user: 'critic', post: 'diary' },
  ]);
  expect(await send([user('ada', { locked: true })], 'update')).toMatchObject({ updated: 1, rejected: [] });
  expect(await readable(['diary', 'notice', 'quote', 'deeper', 'own choice'])).toEqual(['notice', 'own choice']);
  expect(await find('diary', 'visibility repostCount likeCount', 'fan')).toEqual({ visibility: 'FOLLOWERS', repostCount: 0, likeCount: 1 });

  await act('ada', 'createPost', 'text: "For all", visibility: PUBLIC, externalId: "later"');
  expect(await send([user('ada', { locked: true })], 'update')).toMatchObject({ unchanged: 1 });
  await send([user('ada', { locked: false })], 'update');
  expect(await readable(['diary', 'later'])).toEqual(['later']);
});

test('the posts that a private user kept public under release 0.6.0 follow their own rows', async () => {
  const rows = [post('kept public', 'eva', 1, { visibility: 'PUBLIC' }), post('unstated', 'eva', 1)];
  await send([user('eva'), ...rows]);
  await act('eva', 'lockAccount', 'commandId: "lock"');
  await product.system.services.database.query({ text: 'update starling.migrated_rows set states_audience = null' });
  expect(await codes([user('eva', { locked: true }), ...rows], 'update')).toEqual([]);
  expect(await readable(['kept public', 'unstated'])).toEqual(['kept public']);
});

test('repeating a row completes the change after its narrowing has failed, also for posts of release 0.6.0', async () => {
  await send([user('flo'), post('interrupted', 'flo', 1)]);
  const { services } = product.system;
  await services.database.query({ text: 'update starling.migrated_rows set states_audience = null' });
  // This is how a cluster answers until its last node has been upgraded.
  const sendAll: typeof services.commands.sendAll = async (id, requests) =>
    requests[0].command.type === 'NarrowPost'
      ? [{ outcome: 'unavailable', reason: 'upgrade-in-progress' }]
      : services.commands.sendAll(id, requests);
  const row = user('flo', { locked: true });
  const pass = { services: { ...services, commands: { ...services.commands, sendAll } }, mode: 'update', asHistory: false } as const;
  await expect(migrateRows(pass, parseLines([JSON.stringify(row)], 1, Date.now()).rows)).rejects.toMatchObject({
    extensions: { code: 'OVERLOADED' },
  });
  expect(await send([row], 'update')).toMatchObject({ updated: 1 });
  expect(await readable(['interrupted'])).toEqual([]);
});

test('a row makes a suspended user private, so that the end of the suspension publishes nothing', async () => {
  await send([user('banned'), post('of banned', 'banned', 1)]);
  const [id, { commands }] = [await userId('banned'), product.system.node];
  await commands.send(id as never, { type: 'SuspendAccount', byOperator: true });
  expect(await codes([user('banned', { locked: true })], 'update')).toEqual([]);
  await commands.send(id as never, { type: 'RestoreAccount', byOperator: true });
  await product.system.caughtUp();
  expect([await readable(['of banned']), await readable(['of banned'], 'banned')]).toEqual([[], ['of banned']]);
});

test("a post's row narrows it step by step, also after an edit in Starling, and no row widens it", async () => {
  const version = (number: number, visibility: string) => post('step', 'bo', 1, { visibility, updatedAt: day(number) });
  await send([user('bo'), version(2, 'PUBLIC'), post('below step', 'bo', 2, { inReplyTo: 'step' })]);
  expect(await codes([version(1, 'FOLLOWERS')], 'update')).toEqual(['outdated']);
  expect(await send([version(3, 'UNLISTED')], 'update')).toMatchObject({ updated: 1, rejected: [] });
  const { id, visibility } = await find('step', 'id visibility');
  expect(visibility).toBe('UNLISTED');
  await act('bo', 'editPost', `id: "${id}", text: "Mine"`);
  expect(await codes([version(4, 'FOLLOWERS')], 'update')).toEqual(['changed-in-starling']);
  expect(await codes([version(5, 'PUBLIC')], 'update')).toEqual(['conflict']);
  expect(await readable(['step', 'below step'])).toEqual([]);
  const events = (await getEvents(product.url, { types: 'post.narrowed' })).map(({ data }) => data as { postId: string });
  expect(events.filter(({ postId }) => postId === id)).toEqual(['UNLISTED', 'FOLLOWERS'].map((each) => ({ postId: id, visibility: each })));
});

test.for([
  ['into a private channel', {}, { channel: 'inner' }],
  ['into an unknown channel', { channel: 'outer' }, { channel: 'nowhere' }],
  ['out of its channel, for followers', { channel: 'outer' }, { visibility: 'FOLLOWERS' }],
  ['to followers within an open channel', { channel: 'outer' }, { channel: 'outer', visibility: 'FOLLOWERS' }],
] as const)('a thread that moves %s is hidden until it moves back', async ([id, before, after]) => {
  const reply = post(`re ${id}`, 'cy', 2, { inReplyTo: id });
  await send([user('cy'), channel('inner', 'APPROVAL'), channel('outer', 'OPEN'), post(id, 'cy', 1, before), reply]);
  expect(await codes([post(id, 'cy', 1, after)], 'update')).toEqual(['conflict']);
  expect(await codes([reply], 'update')).toEqual(['audience-unclear']);
  expect(await readable([id, reply.id])).toEqual([]);
  expect(await codes([post(id, 'cy', 1, before), reply], 'update')).toEqual([]);
  expect(await readable([id, reply.id])).toEqual([id, reply.id]);
});

test('a thread that moves to another open channel stays readable', async () => {
  await send([user('cy'), channel('outer', 'OPEN'), channel('next', 'OPEN'), post('tidied', 'cy', 1, { channel: 'outer' })]);
  expect(await codes([post('tidied', 'cy', 1, { channel: 'next' })], 'update')).toEqual(['conflict']);
  expect(await readable(['tidied'])).toEqual(['tidied']);
});

test('the replies below a post that Starling never had follow its narrower row', async () => {
  const root = deleted(post('never had', 'di', 1));
  await send([user('di'), root, post('re never had', 'di', 2, { inReplyTo: 'never had' })]);
  expect(await codes([{ ...root, visibility: 'FOLLOWERS' }], 'update')).toEqual([]);
  expect(await readable(['re never had'])).toEqual([]);
});

test('the read models match the log afterwards', async () => {
  const { log, readSide } = product.system.node;
  const { faults } = await verifySystem({ log, database: readSide!.database }, { sample: { users: 10, seed: 1 } }, quietOperation);
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
});
