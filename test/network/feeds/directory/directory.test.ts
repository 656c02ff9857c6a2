import { createRestAPIClient } from 'masto';
import { expect, test } from 'vitest';
import { gql, gqlResponse, type AnyData } from '../../../support/graphql-client.ts';
import { appAt } from '../../../support/mastodon-app.ts';
import { quietOperation, useModeratedSite, type Member } from '../../../support/moderated-site.ts';
import { eventually } from '../../../support/wait-for.ts';

const { site, join, decide, caseOf } = useModeratedSite();

const handlesOf = ({ edges }: AnyData): string[] => edges.map(({ node }: AnyData) => node.handle);
const errorOf = async (query: string, token?: string) =>
  (await gqlResponse(site.system.urls[0], query, {}, token)).errors[0]?.extensions?.code;

/** Reads pages of two. */
async function directory(viewer: Member, order: string, after?: string): Promise<string[]> {
  const query = `query ($after: String) { page: directory(order: ${order}, first: 2, after: $after) { edges { node { handle } } pageInfo { hasNextPage endCursor } } }`;
  const { page } = await viewer.ask(query, { after });
  return [...handlesOf(page), ...(page.pageInfo.hasNextPage ? await directory(viewer, order, page.pageInfo.endCursor) : [])];
}

test('sorts by registration or by the last post that is not followers-only, in GraphQL and in apps', { tags: 'journey' }, async () => {
  const [ann, bob] = [await join('ann'), await join('bob')];
  for (const author of [ann, site.root, site.mod, ann]) await author.post('Hello');
  await site.mod2.post('Secret', { visibility: 'FOLLOWERS' });
  await site.system.caughtUp();
  const masto = createRestAPIClient({ url: site.system.urls[0], accessToken: bob.token });
  const expected = { new: ['bob', 'ann', 'mod2', 'mod', 'root'], active: ['ann', 'mod', 'root', 'bob', 'mod2'] };
  for (const order of ['new', 'active'] as const) {
    expect(await directory(bob, order.toUpperCase())).toEqual(expected[order]);
    const accounts = await masto.v1.directory.list({ order, offset: 2, limit: 2 });
    expect(accounts.map(({ acct }) => acct)).toEqual(expected[order].slice(2, 4));
  }
  expect(await bob.app.get('directory?offset=999999999')).toEqual([]);
});

test('visitors cannot list the members', async () => {
  expect(await errorOf('{ directory { edges { cursor } } }')).toBe('UNAUTHENTICATED');
  expect(await appAt(site.system.urls[0]).get('directory')).toEqual([]);
});

test('omits members who opted out, are blocked, muted, limited, suspended or deleted', async () => {
  const joinAndPost = async (name: string) => {
    const member = await join(`no_${name}`);
    await member.post('Hello');
    return member;
  };
  await (await joinAndPost('shy')).app.patch('accounts/update_credentials', { discoverable: false });
  await (await joinAndPost('blocker')).act('block', 'handle: "mod"');
  for (const action of ['block', 'mute']) await site.mod.act(action, `handle: "${(await joinAndPost(action)).handle}"`);
  for (const measure of ['limit', 'suspend']) await decide(site.root, await joinAndPost(measure), measure.toUpperCase());
  await site.system.runOperation({ job: 'delete-user', arguments: { handle: (await joinAndPost('gone')).handle } }, quietOperation);
  for (const order of ['NEW', 'ACTIVE'])
    expect((await directory(site.mod, order)).toSorted()).toEqual(['ann', 'bob', 'mod', 'mod2', 'root']);
});

test.each([
  ['text: "no"', 'no_suspend no_limit no_mute no_block no_blocker no_shy'],
  ['text: "@No_Sh"', 'no_shy'],
  [`text: "':* | !"`, ''],
  ['state: SUSPENDED', 'no_suspend'],
  ['state: LIMITED', 'no_limit'],
  ['state: ACTIVE, role: NONE', 'no_mute no_block no_blocker no_shy bob ann'],
  ['role: OPERATOR, joinedAfter: "2020-01-01T00:00:00Z"', 'root'],
  ['role: MODERATOR', 'mod2 mod'],
  ['joinedAfter: "2999-01-01T00:00:00Z"', ''],
  ['joinedBefore: "2020-01-01T00:00:00Z"', ''],
  ['invitedBy: "not a handle"', ''],
])('the staff finds members by %s', async (filter, expected) => {
  const query = `{ moderation { members(${filter}) { edges { node { handle } } } } }`;
  expect(handlesOf((await site.mod.ask(query)).moderation.members).join(' ')).toBe(expected);
});

test('other members cannot use that search', async () => {
  expect(await errorOf('{ moderation { members { edges { cursor } } } }', (await join()).token)).toBe('FORBIDDEN');
});

test("a member's case lists their open appeals", async () => {
  const member = await join();
  await decide(site.mod, member, 'WARN');
  const { person } = await caseOf(site.mod, member, 'person { lastDecision }');
  await member.act('appeal', `decisionId: "${person.lastDecision}" words: "Why?"`);
  for (const [viewer, viewerMayDecide] of [
    [site.mod, false],
    [site.mod2, true],
  ] as const)
    expect(await caseOf(viewer, member, 'appeals { words viewerMayDecide }')).toEqual({ appeals: [{ words: 'Why?', viewerMayDecide }] });
});

test("cached accounts follow their owner's opt-out and role", async () => {
  const member = await join();
  await member.post('Hello');
  const shown = (discoverable: boolean, role?: string) =>
    eventually(async () => {
      const [status] = await member.app.get('timelines/home');
      return status?.account.discoverable === discoverable && status.account.roles[0]?.name === role;
    }, 'the home timeline shows the change');
  await shown(true);
  await member.act('changePrivacy', 'notSuggested: true');
  await shown(false);
  for (const moderator of [true, false]) {
    await site.root.act('setModerator', `handle: "${member.handle}" moderator: ${moderator}`);
    await shown(false, moderator ? 'Moderator' : undefined);
  }
});

test('visitors see the active staff and a contact account, except on a members-only site', async () => {
  const [url] = site.system.urls;
  const query = '{ staff { handle staffRole } }';
  const contacts = async () => [
    (await appAt(url).get('instance')).contact_account,
    (await appAt(url).get('/api/v2/instance')).contact.account,
  ];
  await decide(site.root, site.mod2, 'SUSPEND');
  expect((await gql(url, query)).staff).toEqual([
    { handle: 'root', staffRole: 'OPERATOR' },
    { handle: 'mod', staffRole: 'MODERATOR' },
  ]);
  for (const contact of await contacts()) expect(contact).toMatchObject({ acct: 'root', roles: [{ name: 'Admin' }] });
  await site.root.ask('mutation { setMembersOnly(enabled: true) { __typename } }');
  expect(await errorOf(query)).toBe('UNAUTHENTICATED');
  expect(await contacts()).toEqual([null, null]);
});
