import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Command } from '../../../../src/actors/decider.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { formatPosition } from '../../../../src/events/position.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startSystem, type System } from '../../../integration/gateway/system.ts';

let system: System;
beforeAll(async () => (system = await startSystem()));
afterAll(() => system?.stop());

const accounts = new Map<string, { token: string; id: string }>();
const tokenOf = (handle: string) => accounts.get(handle)!.token;

async function registerAll(...handles: string[]) {
  for (const handle of handles) accounts.set(handle, await system.register(handle));
}

/** Sends a command directly, as the CLI does, and returns its position. */
async function operate(handle: string, command: Command): Promise<string> {
  const { reply: result } = await system.services.commands.send(accounts.get(handle)!.id as UserId, command, {});
  if (result.outcome !== 'accepted') throw new Error(JSON.stringify(result));
  return formatPosition(result.position);
}

async function logIn(handle: string, password = 'correct horse') {
  const document = 'mutation ($input: LoginInput!) { login(input: $input) { token userErrors { code } } }';
  return (await system.gql(document, { input: { handle, password } })).login;
}

async function act(handle: string, field: string) {
  const result = await system.gql(`mutation { done: ${field} { position userErrors { code } } }`, {}, tokenOf(handle));
  expect(result.done.userErrors).toEqual([]);
  return result.done.position as string;
}

/** Reads every place in which `other` could appear to the viewer. */
async function seenBy(handle: string, other: string, postId: string, atLeast: string) {
  const posts = '{ edges { node { text author { handle } } repostedBy { handle } } }';
  const users = '{ edges { node { handle } } }';
  // Wait in a separate query, because `atLeast` only delays its own field.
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

/** Makes two users follow, like, repost, mention and reply to each other. */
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

/** Recursively removes the list entries that contain the handle. */
function without(handle: string, seen: unknown): unknown {
  if (Array.isArray(seen)) return seen.map((each) => without(handle, each)).filter((each) => !JSON.stringify(each).includes(handle));
  if (typeof seen !== 'object' || seen === null) return seen;
  return Object.fromEntries(Object.entries(seen).map(([field, value]) => [field, without(handle, value)]));
}

test('a suspended account is hidden everywhere, cannot log in, and is fully restored afterward', async () => {
  await registerAll('ada', 'bea', 'mallory');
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

test('a session that an event has revoked is invalid even if its row still exists', async () => {
  await registerAll('eve');
  const { token: elsewhere } = await logIn('eve');
  const isLoggedIn = async (token: string) => (await system.request('{ viewer { id } }', {}, token)).errors.length === 0;
  expect(await isLoggedIn(elsewhere)).toBe(true);
  // Simulate a gateway that crashes after appending the event, before it deletes the session rows.
  const position = await operate('eve', { type: 'EndSessions' });
  await system.gql('query ($atLeast: Position) { user(handle: "eve", atLeast: $atLeast) { id } }', { atLeast: position });
  system.services.sessions.revalidate(new Set([accounts.get('eve')!.id as UserId]));
  expect([await isLoggedIn(tokenOf('eve')), await isLoggedIn(elsewhere)]).toEqual([false, false]);
  const { token } = await logIn('eve');
  expect(await isLoggedIn(token)).toBe(true);
});

test('a user can list their sessions and end one of them, but not another user’s', async () => {
  await registerAll('cleo');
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
  await registerAll('somebody');
  await end(sessions[0].id, tokenOf('somebody'));
  expect(await list()).toHaveLength(2);
  expect(await end(sessions[0].id, tokenOf('cleo'))).toEqual({ endSession: { userErrors: [] } });
  expect(await list()).toEqual([sessions[1]]);
  expect((await system.request('{ viewer { id } }', {}, elsewhere)).errors).toMatchObject([{ extensions: { code: 'UNAUTHENTICATED' } }]);
});

test('a deleted account disappears everywhere, its reactions are removed, and its handle stays reserved', async () => {
  await registerAll('flora', 'gone');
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
  expect((await system.request('{ viewer { id } }', {}, tokenOf('gone'))).errors).toMatchObject([
    { extensions: { code: 'UNAUTHENTICATED' } },
  ]);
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

test('a user who registers while projections are stopped has an empty home timeline and stays logged in', async () => {
  await system.stopProjections();
  const { register } = await system.gql('mutation { register(input: { handle: "early", password: "correct horse" }) { token } }');
  expect(await system.gql('{ homeTimeline { edges { cursor } } }', {}, register.token)).toEqual({ homeTimeline: { edges: [] } });
  expect((await system.request('{ viewer { id } }', {}, register.token)).errors).toMatchObject([{ extensions: { code: 'NOT_CAUGHT_UP' } }]);
});
