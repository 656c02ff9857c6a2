import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Command } from '../../../../src/actors/decider.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { formatPosition } from '../../../../src/events/position.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startSystem } from '../../../integration/gateway/system.ts';
import type { System } from '../../../integration/gateway/system.ts';

let system: System;
beforeAll(async () => (system = await startSystem()));
afterAll(() => system?.stop());

const people = new Map<string, { token: string; id: string }>();
const tokenOf = (handle: string) => people.get(handle)!.token;

async function start(...handles: string[]) {
  for (const handle of handles) people.set(handle, await system.register(handle));
}

/** As an operator's command does; returns the position to read at. */
async function operate(handle: string, command: Command): Promise<string> {
  const { answer } = await system.services.commands.send(people.get(handle)!.id as UserId, command, {});
  if (answer.outcome !== 'accepted') throw new Error(JSON.stringify(answer));
  return formatPosition(answer.position);
}

async function logIn(handle: string, password = 'correct horse') {
  const document = 'mutation ($input: LoginInput!) { login(input: $input) { token userErrors { code } } }';
  return (await system.gql(document, { input: { handle, password } })).login;
}

async function act(handle: string, field: string) {
  const answer = await system.gql(`mutation { done: ${field} { position userErrors { code } } }`, {}, tokenOf(handle));
  expect(answer.done.userErrors).toEqual([]);
  return answer.done.position as string;
}

/** All that a reader sees of others. */
async function seenBy(handle: string, other: string, postId: string, atLeast: string) {
  const posts = '{ edges { node { text author { handle } } repostedBy { handle } } }';
  const users = '{ edges { node { handle } } }';
  // The fields of one query do not wait for each other.
  await system.gql('query ($atLeast: Position!) { viewer(atLeast: $atLeast) { id } }', { atLeast }, tokenOf(handle));
  return system.gql(
    `query ($other: String!, $post: ID!) {
      user(handle: $other) { handle posts ${posts} }
      post(id: $post) { text }
      homeTimeline ${posts} publicTimeline ${posts} hashtagTimeline(tag: "sky") ${posts} likedPosts ${posts}
      people: search(text: $other, type: USERS) { edges { node { ... on User { handle } } } }
      found: search(text: "sky", type: POSTS) { edges { node { ... on Post { text } } } }
      tags: search(text: "sky", type: HASHTAGS) { edges { node { ... on Hashtag { tag postCount } } } }
      notifications { edges { node { kind actor { handle } } } } unreadNotifications
      viewer { followers ${users} following ${users} posts { edges { node { text likedBy ${users} repostedBy ${users} replies ${posts} } } } }
    }`,
    { other, post: postId },
    tokenOf(handle),
  );
}

/** Everything that two people can do with each other. */
async function befriend(one: string, other: string) {
  const own = await system.createPost(tokenOf(one), `by ${one}`);
  const post = await system.createPost(tokenOf(other), `by ${other} @${one} #sky`);
  await act(one, `follow(input: { handle: "${other}" })`);
  await act(other, `follow(input: { handle: "${one}" })`);
  await act(one, `like(input: { id: "${post.id}" })`);
  await act(one, `repost(input: { id: "${post.id}" })`);
  await act(other, `like(input: { id: "${own.id}" })`);
  await act(other, `repost(input: { id: "${own.id}" })`);
  const position = await act(other, `createPost(input: { text: "an answer by ${other}", inReplyTo: "${own.id}" })`);
  return { post, position };
}

/** Lists, and those in them, without the entries that name somebody. */
function without(handle: string, seen: unknown): unknown {
  if (Array.isArray(seen)) return seen.map((each) => without(handle, each)).filter((each) => !JSON.stringify(each).includes(handle));
  if (typeof seen !== 'object' || seen === null) return seen;
  return Object.fromEntries(Object.entries(seen).map(([field, value]) => [field, without(handle, value)]));
}

test('who is suspended is hidden everywhere, cannot log in, and comes back whole', async () => {
  await start('ada', 'bea', 'mallory');
  await befriend('ada', 'bea');
  const { post, position } = await befriend('ada', 'mallory');
  const before = await seenBy('ada', 'mallory', post.id, position);
  expect(JSON.stringify(before).match(/mallory/g)!.length).toBeGreaterThan(15);

  const suspended = await operate('mallory', { type: 'SuspendAccount', byOperator: true });
  const hidden = await seenBy('ada', 'mallory', post.id, suspended);
  expect(JSON.stringify(hidden)).not.toContain('mallory');
  const nothing = { edges: [] };
  expect(hidden).toMatchObject({ user: null, post: null, people: nothing });
  for (const field of ['homeTimeline', 'publicTimeline', 'hashtagTimeline', 'likedPosts', 'found', 'notifications', 'viewer'])
    expect(hidden[field], field).toEqual(without('mallory', before[field]));
  expect((await logIn('mallory')).userErrors).toEqual([{ code: 'account-suspended' }]);
  expect((await logIn('mallory', 'a guess at it')).userErrors).toEqual([{ code: 'wrong-credentials' }]);

  const restored = await operate('mallory', { type: 'RestoreAccount', byOperator: true });
  expect(await seenBy('ada', 'mallory', post.id, restored)).toEqual(before);
  expect((await logIn('mallory')).token).toEqual(expect.any(String));
});

test('a session that the log has ended is void, whatever the table of sessions says', async () => {
  await start('eve');
  const { token: elsewhere } = await logIn('eve');
  const isSignedIn = async (token: string) => (await system.ask('{ viewer { id } }', {}, token)).errors.length === 0;
  expect(await isSignedIn(elsewhere)).toBe(true);
  // As when the gateway dies between the event and the end of the sessions.
  const position = await operate('eve', { type: 'EndSessions' });
  await system.gql('query ($atLeast: Position) { user(handle: "eve", atLeast: $atLeast) { id } }', { atLeast: position });
  system.services.sessions.revalidate(new Set([people.get('eve')!.id as UserId]));
  expect([await isSignedIn(tokenOf('eve')), await isSignedIn(elsewhere)]).toEqual([false, false]);
  const { token } = await logIn('eve');
  expect(await isSignedIn(token)).toBe(true);
});

test('one sees where one is logged in, and ends a session elsewhere', async () => {
  await start('cleo');
  const login = 'mutation { login(input: { handle: "cleo", password: "correct horse" }) { token } }';
  const { body } = await system.post(JSON.stringify({ query: login }), {
    'content-type': 'application/json',
    'user-agent': 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0',
  });
  const elsewhere = (body as { data: { login: { token: string } } }).data.login.token;
  const list = async () => (await system.gql('{ sessions { id device createdAt lastUsedAt current } }', {}, tokenOf('cleo'))).sessions;
  const sessions = await list();
  expect(sessions).toHaveLength(2);
  expect(sessions[0]).toMatchObject({ device: 'Firefox on Linux', current: false, createdAt: expect.any(String) });
  expect(sessions[1]).toMatchObject({ current: true });

  const end = (id: string, token: string) =>
    system.gql('mutation ($id: ID!) { endSession(id: $id) { userErrors { code } } }', { id }, token);
  await start('somebody');
  await end(sessions[0].id, tokenOf('somebody'));
  expect(await list()).toHaveLength(2);
  expect(await end(sessions[0].id, tokenOf('cleo'))).toEqual({ endSession: { userErrors: [] } });
  expect(await list()).toEqual([sessions[1]]);
  expect((await system.ask('{ viewer { id } }', {}, elsewhere)).errors).toMatchObject([{ extensions: { code: 'UNAUTHENTICATED' } }]);
});

test('a deleted account is gone for everybody, with its handle, and takes back what it did', async () => {
  await start('flora', 'gone');
  const { post, position } = await befriend('flora', 'gone');
  await seenBy('flora', 'gone', post.id, position);
  const mutation = 'mutation ($password: String!) { deleteAccount(input: { password: $password }) { position userErrors { code field } } }';
  const remove = async (password: string) => (await system.gql(mutation, { password }, tokenOf('gone'))).deleteAccount;
  expect(await remove('a guess at it')).toEqual({
    position: null,
    userErrors: [{ code: 'wrong-credentials', field: ['input', 'password'] }],
  });
  const deleted = await remove('correct horse');
  expect(deleted).toEqual({ position: expect.any(String), userErrors: [] });
  expect((await system.ask('{ viewer { id } }', {}, tokenOf('gone'))).errors).toMatchObject([{ extensions: { code: 'UNAUTHENTICATED' } }]);
  const seen = JSON.stringify(await seenBy('flora', 'gone', post.id, deleted.position));
  expect(seen).not.toContain('gone');
  expect((await logIn('gone')).userErrors).toEqual([{ code: 'wrong-credentials' }]);
  const register = 'mutation { register(input: { handle: "gone", password: "battery staple" }) { token userErrors { code } } }';
  expect((await system.gql(register)).register).toEqual({ token: null, userErrors: [{ code: 'handle-taken' }] });
  const counts = '{ viewer { followerCount followingCount posts { edges { node { likeCount repostCount replyCount } } } } }';
  await eventually(
    async () => JSON.stringify(Object.values((await system.gql(counts, {}, tokenOf('flora'))).viewer)).match(/[1-9]/) === null,
    'all counts are back at zero',
  );
});

test('who registers while nobody applies events has an empty home, and stays signed in', async () => {
  await system.stopProjections();
  const { register } = await system.gql('mutation { register(input: { handle: "early", password: "correct horse" }) { token } }');
  expect(await system.gql('{ homeTimeline { edges { cursor } } }', {}, register.token)).toEqual({ homeTimeline: { edges: [] } });
  expect((await system.ask('{ viewer { id } }', {}, register.token)).errors).toMatchObject([{ extensions: { code: 'NOT_CAUGHT_UP' } }]);
});
