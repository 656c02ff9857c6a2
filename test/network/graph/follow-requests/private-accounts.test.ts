import { afterAll, beforeAll, expect, test } from 'vitest';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import type { RecordedCommit } from '../../../../src/events/event-log.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { networkProjection } from '../../../../src/network/tables.ts';
import { tableSql } from '../../../../src/projections/projection.ts';
import { inSchema } from '../../../../src/projections/tables/table-sql.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { userClient, signUp, type UserClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { seed } from '../../../support/seeds.ts';

let system: WholeSystem;
beforeAll(async () => void (system = await startWholeSystem({ secondGateway: true })));
afterAll(() => system?.stop());

const readLatest = async (user: UserClient, fields: string) => (await system.caughtUp(), user.ask(`{ ${fields} }`));
const sinceNow = async (user: UserClient) =>
  `since: "${(await readLatest(user, 'publicTimeline { pageInfo { position } }')).publicTimeline.pageInfo.position}"`;
const valuesOf = ({ edges }: { edges: readonly { node: object }[] }): string[] => edges.map(({ node }) => Object.values(node)[0]);
const context = { signal: new AbortController().signal, report: () => undefined };
const verify = () =>
  verifySystem({ log: system.node.log, database: system.node.readSide!.database }, { sample: { users: 10, seed: 1 } }, context);

test('a follow request notifies the account and grants access only once accepted, using the REST API', { tags: 'journey' }, async () => {
  const [ada, bob] = await signUp(system.urls[0], 'ada', 'bob');
  const rest = async ({ token }: UserClient, method: string, path: string, body?: object) => {
    const headers = { authorization: `Bearer ${token}`, ...(body && { 'content-type': 'application/json' }) };
    return (await fetch(`${system.urls[1]}/rest${path}`, { method, headers, ...(body && { body: JSON.stringify(body) }) })).text();
  };
  expect(await rest(ada, 'POST', '/lock')).toContain('"locked":true');
  expect(await rest(ada, 'POST', '/tweet/ada', { tweet: 'by default' })).toContain('"visibility":"followers"');
  expect(await rest(ada, 'POST', '/tweet/ada', { tweet: 'so', visibility: 'private' })).toContain('public, unlisted or followers');
  const notifications = ada.listen(`notifications(${await sinceNow(ada)}) { node { kind } }`);
  expect(await rest(bob, 'POST', '/follow/bob', { followee_id: 'ada' })).toContain('"requested":true');
  await expect.poll(() => notifications.entries).toEqual([{ node: { kind: 'FOLLOW_REQUEST' } }]);
  expect(await rest(ada, 'GET', '/follow_requests')).toContain('"name":"bob"');
  expect(await rest(bob, 'GET', '/feed/bob')).not.toContain('by default');

  const changes = `homeTimelineChanges(${await sinceNow(bob)}) { __typename }`;
  const open = bob.listen(changes);
  expect(await rest(ada, 'POST', '/followers', { user_id: 'bob' })).toContain('"follows":true');
  for (const { entries } of [open, bob.listen(changes)]) await expect.poll(() => entries).toEqual([{ __typename: 'TimelineReset' }]);
  expect(await rest(bob, 'GET', '/feed/bob')).toContain('by default');
  expect(valuesOf((await readLatest(ada, 'notifications { edges { node { kind } } }')).notifications)).toEqual(['FOLLOW']);

  await rest(ada, 'DELETE', '/followers', { user_id: 'bob' });
  expect(await rest(bob, 'GET', '/feed/bob')).not.toContain('by default');
  expect(await readLatest(ada, 'unreadNotifications')).toEqual({ unreadNotifications: 0 });
  expect(await ada.act('acceptFollower', 'handle: "nobody"')).toBe('user-not-found');
  expect(await ada.act('acceptFollower', 'handle: "ada"')).toBe('cannot-follow-self');
  expect(await system.node.metrics.text()).toContain('command="AcceptFollower"');
  // The last test checks that this deletion leaves no rows behind.
  await bob.act('follow', 'handle: "ada"');
  expect(await bob.act('deleteAccount')).toBeUndefined();
});

interface Post {
  readonly id: string;
  readonly author: string;
  readonly followersOnly: boolean;
  mentioned: string | undefined;
}

/** A reference model of the rules. Each pair is "follower followee" or "blocker blocked". */
function createModel() {
  const [follows, requests, blocks, locked] = [new Set<string>(), new Set<string>(), new Set<string>(), new Set<string>()];
  const hasBlock = (a: string, b = '') => blocks.has(`${a} ${b}`) || blocks.has(`${b} ${a}`);
  const end = (pair: string) => follows.delete(pair) || requests.delete(pair);
  const accept = (pair: string) => requests.delete(pair) && follows.add(pair);
  const reads = (viewer: string, { author }: Post) => viewer === author || follows.has(`${viewer} ${author}`);
  const actions: Record<string, (a: string, b: string) => unknown> = {
    follow: (a, b) => hasBlock(a, b) || follows.has(`${a} ${b}`) || (locked.has(b) ? requests : follows).add(`${a} ${b}`),
    unfollow: (a, b) => end(`${a} ${b}`),
    acceptFollower: (a, b) => accept(`${b} ${a}`),
    removeFollower: (a, b) => end(`${b} ${a}`),
    lockAccount: (a) => locked.add(a),
    unlockAccount: (a) => locked.delete(a) && [...requests].filter((pair) => pair.endsWith(a)).map(accept),
    block: (a, b) => [blocks.add(`${a} ${b}`), end(`${a} ${b}`), end(`${b} ${a}`)],
    unblock: (a, b) => blocks.delete(`${a} ${b}`),
  };
  const sees = (viewer: string, post: Post) =>
    !hasBlock(viewer, post.author) && (!post.followersOnly || reads(viewer, post) || post.mentioned === viewer);
  const isInHome = (viewer: string, post: Post) => viewer === post.author || (reads(viewer, post) && !hasBlock(viewer, post.mentioned));
  return { follows, requests, locked, actions, sees, isInHome };
}

const weights = {
  post: 7,
  editPost: 2,
  deletePost: 1,
  follow: 8,
  unfollow: 2,
  acceptFollower: 4,
  removeFollower: 3,
  lockAccount: 4,
  unlockAccount: 1,
  block: 1,
  unblock: 4,
};

test(`SQL, memory and subscriptions agree with the model after random activity (seed ${seed})`, async () => {
  const random = seededRandom(seed);
  const pick = <Item>(items: readonly Item[]) => items[Math.floor(random.float() * items.length)]!;
  const users = await signUp(system.urls[0], 'p1', 'p2', 'p3');
  const readers = users.map(({ handle, token }) => userClient(system.urls[1], handle, token));
  const model = createModel();
  let posts: Post[] = [];
  const since = await sinceNow(users[0]);
  const timelines = readers.flatMap((reader) =>
    [undefined, ...users.map(({ handle }) => handle)].map((owner) => ({
      reader,
      owner,
      shows: (post: Post) => (owner ? post.author === owner && model.sees(reader.handle, post) : model.isInHome(reader.handle, post)),
      received: reader.listen<{ node: object }>(`${owner ? `userTimeline(handle: "${owner}"` : 'homeTimeline('} ${since}) { node { id } }`)
        .entries,
      expected: [] as string[],
    })),
  );

  async function write(author: UserClient, visibility?: string, mentioned?: string): Promise<void> {
    const { id } = await author.post(mentioned ? `so @${mentioned}` : 'so', { visibility });
    const post = {
      id,
      author: author.handle,
      mentioned,
      followersOnly: visibility ? visibility === 'FOLLOWERS' : model.locked.has(author.handle),
    };
    posts.unshift(post);
    for (const { shows, expected, received } of timelines) {
      if (shows(post)) expected.push(id);
      await eventually(() => received.length >= expected.length, 'the post is delivered');
      expect(valuesOf({ edges: received })).toEqual(expected);
    }
  }

  async function comparePages(): Promise<void> {
    for (const { reader, owner, shows } of timelines) {
      // `first` is served from memory, and `last` from PostgreSQL.
      const pages = ['first', 'last']
        .map((end) => `${end}: ${owner ? 'posts' : 'homeTimeline'}(${end}: 100) { edges { node { id } } }`)
        .join(' ');
      const own = 'viewer { followerCount } followRequests { edges { node { handle } } }';
      const found = await readLatest(reader, owner ? `user(handle: "${owner}") { ${pages} }` : `${pages} ${own}`);
      for (const end of ['first', 'last'])
        expect(valuesOf((found.user ?? found)[end]), end).toEqual(posts.filter(shows).map(({ id }) => id));
      if (owner) continue;
      const towards = (pairs: Set<string>) => users.map(({ handle }) => handle).filter((other) => pairs.has(`${other} ${reader.handle}`));
      expect(valuesOf(found.followRequests).toSorted()).toEqual(towards(model.requests));
      expect(found.viewer.followerCount).toBe(towards(model.follows).length);
    }
  }

  for (const user of users) await write(user, 'PUBLIC');
  const operations = Object.entries(weights).flatMap(([name, weight]) => Array.from({ length: weight }, () => name));
  for (let step = 1; step <= 200; step += 1) {
    const [operation, one] = [pick(operations), pick(users)];
    const other = pick(users.filter((each) => each !== one)).handle;
    const own = posts.find(({ author }) => author === one.handle);
    if (operation === 'post') await write(one, pick(['PUBLIC', 'FOLLOWERS', undefined]), pick([other, undefined]));
    else if (operation === 'editPost') {
      if (own === undefined) continue;
      own.mentioned = own.mentioned === other ? undefined : other;
      await one.act(operation, `id: "${own.id}", text: "anew ${own.mentioned ? `@${other}` : ''}"`);
    } else if (operation === 'deletePost') {
      await one.act(operation, `id: "${own?.id}"`);
      posts = posts.filter((post) => post !== own);
    } else if ((await one.act(operation, operation.endsWith('Account') ? '' : `handle: "${other}"`)) === undefined)
      model.actions[operation]!(one.handle, other);
    if (step % 20 === 0) await comparePages();
  }
  for (const user of users) await write(user, 'PUBLIC');
});

test('follows and requests are the same for any batch size, for duplicate batches, and in a bulk load', async () => {
  const { log, readSide } = system.node;
  const { database } = readSide!;
  const end = (await log.tail())!.position.commit;
  const commits: RecordedCommit[] = [];
  for await (const batch of log.subscribe('start', new AbortController().signal)) if (commits.push(...batch) >= end) break;
  const rowsOf = (schema: string) =>
    Promise.all(
      ['follows', 'follow_requests', 'users'].map((table) => database.query({ text: `select * from ${schema}.${table} order by 1, 2` })),
    );
  for (const size of [23, end]) {
    const schema = `batches${size}` as const;
    await database.query({ text: inSchema(`create schema ${schema}; ${networkProjection.tables.map(tableSql).join(';')}`, schema) });
    for (let at = 0; at < end; at += size)
      for (let time = 0; time < 2; time += 1) await networkProjection.write(database, schema, commits.slice(at, at + size));
    while (await networkProjection.cleanUp!.step(database, schema));
    expect(await rowsOf(schema)).toEqual(await rowsOf(live));
  }
  expect(await verify()).toMatchObject({ sound: true });

  await database.query({
    text: `insert into ${live}.hashtags select 'so', id, place, false, false from ${live}.posts where closed limit 1`,
  });
  expect(JSON.stringify(await verify())).toContain('is followers-only, but public in hashtags');
});
