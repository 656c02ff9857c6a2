import { expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { gql } from '../../../support/graphql-client.ts';
import { quietOperation, useModeratedSite } from '../../../support/moderated-site.ts';
import { createUserToken, ensureUser, serverKey } from '../../../support/server-api.ts';
import { statementsOfEveryRound } from '../../../support/statements.ts';
import { signUp, userClient, type UserClient } from '../../../support/user-client.ts';
import { createCustomer, lookUp, rename, renameAsProduct, trySignUp } from './site.ts';
import { eventually } from '../../../support/wait-for.ts';

const { site, join, decide } = useModeratedSite({ serverKeys: serverKey, secondGateway: true });
const url = () => site.system.urls[0];

async function idOf({ ask }: Pick<UserClient, 'ask'>): Promise<string> {
  return (await ask('{ viewer { id } }')).viewer.id;
}

/** What the reader sees of each mention: the text, and the user's current handle. Null if the reader cannot see the post. */
async function mentionsIn({ ask }: UserClient, id: string): Promise<string[] | null> {
  await site.system.caughtUp();
  const { post } = await ask(`{ post(id: "${id}") { text mentionRanges { start end user { handle } } } }`);
  type Range = { start: number; end: number; user: { handle: string } };
  return post && post.mentionRanges.map(({ start, end, user }: Range) => `${post.text.slice(start, end)} ${user.handle}`);
}

const logIn = async (handle: string, password = 'correct horse battery') =>
  (await gql(url(), `mutation { login(input: { handle: "${handle}", password: "${password}" }) { user { id } } }`)).login.user?.id;

const search = async (text: string): Promise<string[]> => {
  await site.system.caughtUp();
  const { edges } = (await gql(url(), `{ search(text: "${text}", type: USERS) { edges { node { ... on User { handle } } } } }`)).search;
  return edges.map(({ node }: { node: { handle: string } }) => node.handle);
};

async function searchPosts(text: string): Promise<string[]> {
  await site.system.caughtUp();
  const document = 'query ($text: String!) { search(text: $text, type: POSTS) { edges { node { ... on Post { id } } } } }';
  return (await gql(url(), document, { text })).search.edges.map(({ node }: { node: { id: string } }) => node.id);
}

test('a member renames, and keeps their account, links and mentions', { tags: 'journey' }, async () => {
  const [ann, bob] = await signUp(url(), 'ann', 'bob');
  const id = await idOf(ann);
  await bob.act('follow', 'handle: "ann"');
  const own = await ann.post('Hello');
  const mention = await bob.post('😀 Hi @Ann!', { visibility: 'FOLLOWERS' });
  const home = async () =>
    (await bob.ask('{ homeTimeline(last: 1) { edges { node { url author { handle name } } } } }')).homeTimeline.edges;
  await home();

  expect(await rename(url(), ann.token, '@Anna.Smith')).toBe('@anna.smith');

  for (const gateway of site.system.urls) for (const name of ['ann', 'anna.smith']) expect(await lookUp(gateway, name)).toBe(id);
  expect(await home()).toEqual([
    { node: { url: own.url.replace('@ann', '@anna.smith'), author: { handle: 'anna.smith', name: 'anna.smith' } } },
  ]);
  expect((await bob.ask(`{ postByUrl(url: "${own.url}") { id } }`)).postByUrl).toEqual({ id: own.id });
  expect(await mentionsIn(ann, mention.id)).toEqual(['@Ann anna.smith']);
  const later = await bob.post('@anna.smith, or @ann? Not @example.com or @anna.Smith.', { visibility: 'FOLLOWERS' });
  expect(await mentionsIn(ann, later.id)).toEqual(['@anna.smith anna.smith', '@ann anna.smith']);
  expect((await ann.ask('{ unreadNotifications }')).unreadNotifications).toBe(3);
  expect([await logIn('anna.smith'), await logIn('ann')]).toEqual([id, id]);
  for (const text of ['smith', '@ann']) expect(await search(text)).toEqual(['anna.smith']);
  expect((await ann.ask('{ handleStatus { formerHandles { handle isReserved } changesLeft refusal { code } } }')).handleStatus).toEqual({
    formerHandles: [{ handle: 'ann', isReserved: true }],
    changesLeft: limits.handleChangesMax - 1,
    refusal: null,
  });
});

test('nobody can pose as a member with their former name, which they can take back', { tags: 'journey' }, async () => {
  const [cyd, eve] = await signUp(url(), 'cyd', 'eve');
  await rename(url(), cyd.token, 'cydney');
  await rename(url(), cyd.token, 'sydney');

  for (const name of ['cyd', 'cydney']) {
    expect(await rename(url(), eve.token, name)).toBe('handle-reserved');
    expect(await trySignUp(url(), name)).toEqual({ code: 'handle-taken' });
  }
  expect(await rename(url(), eve.token, 'cyd', { takeOver: true })).toBe('FORBIDDEN');
  expect(await rename(url(), eve.token, 'other', { user: 'sydney' })).toBe('FORBIDDEN');
  expect(await rename(url(), cyd.token, 'cyd')).toBe('@cyd');
});

test('an invalid, taken or reserved name gets its own error, and changes nothing', async () => {
  const [dan] = await signUp(url(), 'dan', 'dora');
  const tail = await site.system.node.log.tail();
  for (const name of ['', '.dan', 'dan.', 'd..an', 'da-n', 'José', 'a'.repeat(31), 'instance.actor', 'dan@example.org'])
    expect(await rename(url(), dan.token, name), name).toBe('handle-invalid');
  expect(await rename(url(), dan.token, 'DORA')).toBe('handle-taken');
  expect(await rename(url(), dan.token, 'dan')).toBe('@dan');
  expect(await rename(url(), undefined, 'anyone')).toBe('UNAUTHENTICATED');
  expect((await site.system.node.log.tail())!.position).toEqual(tail!.position);
});

test('a mention keeps its person and its readers after the name has passed to someone else, also through an edit', async () => {
  const [fay, gus, heir] = await signUp(url(), 'fay', 'gus', 'heir');
  const before = await gus.post('For @fay', { visibility: 'FOLLOWERS' });
  const own = await fay.post('Mine');
  await rename(url(), fay.token, 'faye');
  expect(await rename(url(), site.root.token, 'fay', { user: 'heir' })).toBe('handle-reserved');
  expect(await rename(url(), site.root.token, 'fay', { user: 'heir', takeOver: true })).toBe('@fay');
  const after = await gus.post('For @fay', { visibility: 'FOLLOWERS' });

  for (const text of [undefined, 'Still for @fay']) {
    if (text) for (const { id } of [before, after]) expect(await gus.act('editPost', `id: "${id}" text: "${text}"`)).toBeUndefined();
    expect([await mentionsIn(fay, before.id), await mentionsIn(heir, before.id)]).toEqual([['@fay faye'], null]);
    expect([await mentionsIn(fay, after.id), await mentionsIn(heir, after.id)]).toEqual([null, ['@fay fay']]);
  }
  expect((await gus.ask(`{ postByUrl(url: "${own.url}") { author { handle } } }`)).postByUrl.author.handle).toBe('faye');
  expect(await logIn('fay')).toBe(await idOf(heir));
  expect((await fay.ask('{ handleStatus { formerHandles { isReserved } } }')).handleStatus.formerHandles).toEqual([{ isReserved: false }]);
  const { members } = (await site.mod.ask('{ moderation { members(text: "heir") { edges { node { handle } } } } }')).moderation;
  expect(members.edges).toEqual([{ node: { handle: 'fay' } }]);
  await gus.act('editPost', `id: "${before.id}" text: "For @faye and @fay" hasCurrentHandles: true`);
  expect(await mentionsIn(gus, before.id)).toEqual(['@faye faye', '@fay fay']);
  expect((await gus.ask(`{ resolve(text: "${url()}/users/fay") { user { handle } } }`)).resolve.user.handle).toBe('faye');
});

test('a name in an old post does not become a mention of whoever takes it later', async () => {
  const [hal, ida] = await signUp(url(), 'hal', 'ida');
  const { id } = await hal.post('For @nobody_yet', { visibility: 'FOLLOWERS' });
  await rename(url(), ida.token, 'nobody_yet');
  await hal.act('editPost', `id: "${id}" text: "Only for @nobody_yet"`);
  expect(await mentionsIn(ida, id)).toBeNull();
});

test('a forgotten name leads to nobody and stays unavailable, but moderators see it', async () => {
  const [jo, kim] = await signUp(url(), 'deadname', 'kim');
  const id = await idOf(jo);
  const own = await jo.post('Mine');
  const mention = await kim.post('Greetings, @deadname');
  await rename(url(), jo.token, 'jo');
  expect(await searchPosts('deadname')).toEqual([mention.id]);
  expect(await lookUp(url(), 'deadname')).toBe(id);
  expect(await jo.act('forgetHandle', 'handle: "jo"')).toBe('not-a-former-handle');
  expect(await kim.act('forgetHandle', 'handle: "deadname"')).toBe('not-a-former-handle');
  expect(await jo.act('forgetHandle', 'handle: "deadname"')).toBeUndefined();

  expect([await lookUp(url(), 'deadname'), await logIn('deadname')]).toEqual([undefined, undefined]);
  expect(await search('deadname')).toEqual([]);
  for (const text of ['deadname', '@deadname', 'deadnames', '"greetings deadname"']) expect(await searchPosts(text), text).toEqual([]);
  expect(await searchPosts('greetings')).toEqual([mention.id]);
  const found = await kim.ask(`{ postByUrl(url: "${own.url}") { id } search(text: "from:deadname", type: POSTS) { edges { cursor } } }`);
  expect(found).toEqual({ postByUrl: null, search: { edges: [] } });
  expect(await kim.act('follow', 'handle: "deadname"')).toBe('user-not-found');
  expect(await mentionsIn(jo, (await kim.post('Hi @deadname', { visibility: 'FOLLOWERS' })).id)).toBeNull();
  expect(await rename(url(), kim.token, 'deadname')).toBe('handle-reserved');
  expect((await jo.ask('{ handleStatus { formerHandles { handle } } }')).handleStatus.formerHandles).toEqual([]);
  const { moderation } = await site.mod.ask('{ moderation { case(handle: "jo") { person { handleChanges { from to madeBy } } } } }');
  expect(moderation.case.person.handleChanges).toEqual([{ from: 'deadname', to: 'jo', madeBy: 'MEMBER' }]);

  expect(await rename(url(), jo.token, 'deadname')).toBe('@deadname');
  expect(await lookUp(url(), 'deadname')).toBe(id);
});

test('the limit and the site setting stop members, but no operator', async () => {
  const [lee, max] = await signUp(url(), 'lee', 'max');
  const tries = await Promise.all(Array.from({ length: 9 }, (_, at) => rename(url(), lee.token, `lee${at}`)));
  expect(tries.filter((outcome) => outcome !== 'too-many-handle-changes')).toHaveLength(limits.handleChangesMax);
  const { handleStatus } = await lee.ask('{ handleStatus { changesLeft nextChangeAt refusal { code } } }');
  expect(handleStatus).toEqual({ changesLeft: 0, nextChangeAt: expect.any(String), refusal: { code: 'too-many-handle-changes' } });
  expect(await rename(url(), site.root.token, 'leeroy', { user: 'lee' })).toBe('@leeroy');

  await site.root.ask('mutation { setHandleChanges(allowed: false) { __typename } }');
  expect(await rename(url(), max.token, 'maxine')).toBe('handle-changes-off');
  expect(await rename(url(), site.root.token, 'maxine', { user: 'max' })).toBe('@maxine');
  await site.root.ask('mutation { setHandleChanges(allowed: true) { __typename } }');
  const { moderation } = await site.mod.ask('{ moderation { case(handle: "max") { person { history { kind by } } } } }');
  expect(moderation.case.person.history).toEqual([{ kind: 'HANDLE_CHANGED', by: site.root.handle }]);
});

test('a display name that the member chose stays, and an open subscription shows the new handle', async () => {
  const [ola, pia] = await signUp(url(), 'ola', 'pia');
  await ola.act('updateProfile', 'name: "Ola"');
  const { position } = await ola.ask('mutation { createPost(input: { text: "Before" }) { position } }').then((data) => data.createPost);
  const live = pia.listen<{ node: object }>(`userTimeline(handle: "ola", since: "${position}") { node { text author { handle name } } }`);
  await live.connected;
  await rename(url(), ola.token, 'ola.n');
  await ola.post('After');
  await expect.poll(() => live.entries.map(({ node }) => node)).toEqual([{ text: 'After', author: { handle: 'ola.n', name: 'Ola' } }]);
});

test('a scheduled post mentions those whom its names stood for when each was written', async () => {
  const [quinn, rae, roy] = await signUp(url(), 'quinn', 'rae', 'roy');
  await rename(url(), rae.token, 'rae.b');
  const inMs = (ms: number) => `scheduledAt: "${new Date(Date.now() + ms).toISOString()}"`;
  const schedule = `mutation { schedulePost(input: { text: "Hi @rae.b" }, ${inMs(86_400_000)}) { scheduledPost { id } } }`;
  const { id } = (await quinn.ask(schedule)).schedulePost.scheduledPost;
  await rename(url(), rae.token, 'rae.c');
  await rename(url(), site.root.token, 'rae.b', { user: 'roy', takeOver: true });
  await rename(url(), roy.token, 'roy.b');
  expect(await quinn.act('updateScheduledPost', `id: "${id}" text: "Hi @rae.b and @roy.b" ${inMs(2_000)}`)).toBeUndefined();
  const findPublished = async () => (await quinn.ask('{ viewer { posts { edges { node { id } } } } }')).viewer.posts.edges[0];
  const { node } = await eventually(findPublished, 'the post is published');
  expect(await mentionsIn(quinn, node.id)).toEqual(['@rae.b rae.c', '@roy.b roy.b']);
});

test('a repeated command does not undo a later change', async () => {
  const [ned] = await signUp(url(), 'ned');
  await rename(url(), ned.token, 'ned1', { commandId: 'first' });
  await rename(url(), ned.token, 'ned2');
  expect(await rename(url(), ned.token, 'ned1', { commandId: 'first' })).toBe('@ned2');
  expect(await rename(url(), ned.token, 'ned3', { commandId: 'first' })).toBe('command-id-reused');
});

test('a suspended member keeps their names, and an operator can rename them', async () => {
  const [rude, other] = [await join('rude'), await join('other')];
  await decide(site.mod, rude, 'SUSPEND');
  expect(await rename(url(), other.token, 'rude')).toBe('handle-taken');
  await rename(url(), site.root.token, 'polite', { user: 'rude' });
  expect((await site.mod.ask('{ moderation { case(handle: "rude") { person { handle } } } }')).moderation.case.person.handle).toBe(
    'polite',
  );
});

test('a product swaps two usernames, and reuses those that its users have given up', async () => {
  const [one, two] = [await createCustomer(url(), 'pat'), await createCustomer(url(), 'sam.lee')];
  expect(await renameAsProduct(url(), 'pat', 'sam.lee')).toBe('handle-taken');
  for (let round = 0; round < 2; round += 1) {
    expect(await renameAsProduct(url(), 'pat', 'sam.lee', { takeOver: true })).toBe('@sam.lee');
    expect(await renameAsProduct(site.system.urls[1], 'sam.lee', 'pat')).toBe('@pat');
  }
  expect([await lookUp(url(), 'sam.lee'), await lookUp(url(), 'pat')]).toEqual([one, two]);

  await renameAsProduct(url(), 'sam.lee', 'patricia');
  const { user } = await ensureUser(url(), 'newcomer', { handle: 'pat' });
  expect(user).toMatchObject({ handle: 'pat', name: 'pat' });
  expect([one, two]).not.toContain(user.id);
  expect(await search('user')).not.toContain('pat');
  expect((await ensureUser(url(), 'newcomer', { handle: 'ignored' })).user.handle).toBe('pat');

  await gql(url(), 'mutation { deleteUser(input: { externalId: "newcomer" }) { __typename } }', {}, serverKey);
  expect(await renameAsProduct(url(), 'sam.lee', 'pat')).toBe('@pat');
  expect(await lookUp(url(), 'pat')).toBe(two);
});

test("a product's user cannot rename behind its back, and the product takes no name of the site's own members by accident", async () => {
  await createCustomer(url(), 'tia');
  const tia = userClient(url(), 'tia', (await createUserToken(url(), 'tia')).token);
  expect(await rename(url(), tia.token, 'tiana')).toBe('handle-managed');
  expect(await renameAsProduct(url(), 'tia', site.mod.handle, { takeOver: true })).toBe('handle-taken');
  expect(await rename(url(), site.mod.token, 'renamed_mod')).toBe('@renamed_mod');
  expect(await renameAsProduct(url(), 'tia', site.mod.handle, { takeOver: true })).toBe('handle-reserved');

  const [native] = await signUp(url(), 'native');
  await rename(url(), native.token, 'local');
  expect(await renameAsProduct(url(), 'tia', 'native')).toBe('handle-reserved');
  expect((await ensureUser(url(), 'poser', { handle: 'native' })).userErrors).toEqual([{ code: 'handle-taken' }]);
  expect(await renameAsProduct(url(), 'tia', 'native', { takeOver: true })).toBe('@native');
});

test('the server key renames a suspended user of its own, and learns the handle of the one who loses theirs', async () => {
  await Promise.all(['banned', 'bystander'].map((handle) => createCustomer(url(), handle)));
  await join('not_ours');
  await site.system.runOperation({ job: 'suspend-user', arguments: { handle: 'banned' } }, quietOperation);
  expect(await rename(url(), serverKey, 'ours', { user: 'not_ours' })).toBe('user-not-found');
  const document = 'mutation { changeHandle(input: { user: "banned", handle: "bystander", takeOver: true }) { displacedHandle } }';
  const { displacedHandle } = (await gql(url(), document, {}, serverKey)).changeHandle;
  expect((await ensureUser(url(), 'bystander')).user.handle).toBe(displacedHandle);
  expect(displacedHandle).toMatch(/^user_/);
});

test('a sign-up with a dot can be retried, and logs in', async () => {
  const first = await trySignUp(url(), 'uma.t', { commandId: 'once' });
  expect((await trySignUp(url(), 'uma.t', { commandId: 'once' })).id).toBe(first.id);
  expect(await trySignUp(url(), 'uma.t', { commandId: 'once', password: 'another password' })).toEqual({ code: 'handle-taken' });
  expect(await logIn('Uma.T')).toBe(first.id);
  expect((await gql(url(), '{ handleStatus { formerHandles { handle } } }', {}, first.token)).handleStatus.formerHandles).toEqual([]);
});

test('looking up a renamed member needs no statement, and mentioning another member needs no more than a plain post', async () => {
  const [vic, wes] = await signUp(url(), 'vic', 'wes', 'xia');
  await rename(url(), vic.token, 'victor');
  const count = (action: (round: number) => Promise<unknown>) => statementsOfEveryRound(site.system, action, 3);
  expect(await count(() => Promise.all(['vic', 'victor', 'wes'].map((name) => lookUp(url(), name))))).toEqual([]);
  const isLookup = (name: string) => /holders|users-by-id/.test(name);
  const post = (text: string) => count(() => wes.act('createPost', `text: "${text}"`)).then((names) => names.filter(isLookup));
  expect(await post('Hi @xia')).toEqual(await post('Hi'));
});
