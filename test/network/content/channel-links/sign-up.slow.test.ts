import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { completeAdmissionsBefore } from '../../../../src/network/content/channel-admissions/complete.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { gql, gqlResponse } from '../../../support/graphql-client.ts';
import { password } from '../../../support/lived-in/people.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { userClient } from '../../../support/user-client.ts';
import { useClubSite } from '../channels/club-site.ts';
import { createLink, linkNoticesOf, useLink } from './links.ts';

const serverKey = 'k'.repeat(40);
const { site, openClub } = useClubSite({ serverKeys: serverKey });
const url = () => site.system.urls[0];
const set = (mutation: string) => site.root.ask(`mutation { ${mutation} { userErrors { code } } }`);
beforeAll(() => set('setSmallCommunity(on: true)'));

/** The site needs an invitation from here on, and its members may invite. */
async function openWithLink(access: Parameters<typeof openClub>[0] = 'INVITATION', input = 'allowSignUp: true') {
  await set('setJoining(way: OPEN)');
  const club = await openClub(access);
  await set('setJoining(way: INVITED)');
  const trace = async () => (await club.read(club.manager, 'links { used usedBy signUpsLeft }')).links[0];
  return { ...club, ...(await createLink(club.manager, club.id, input)), trace };
}

let guests = 0;

async function signUp(invitation: string, handle = `guest${(guests += 1)}`) {
  const document = 'mutation ($input: RegisterInput!) { it: register(input: $input) { token userErrors { code } } }';
  const { data, errors } = await gqlResponse(url(), document, { input: { handle, password, invitation } });
  const outcome: string = errors[0]?.extensions?.code ?? data.it.userErrors[0]?.code ?? 'ok';
  return { ...userClient(url(), handle, data?.it.token ?? undefined), outcome };
}

const outcomeOf = async (code: string) => (await signUp(code)).outcome;
const exists = async ({ handle }: { handle: string }) => (await site.root.ask(`{ user(handle: "${handle}") { id } }`)).user !== null;

test.each(['INVITATION', 'APPROVAL', 'OPEN'] as const)('one link admits a member and a newcomer, with the access %s', async (access) => {
  const club = await openWithLink(access);
  expect(await useLink(club.outsider, club.code)).toBe('ok');
  const guest = await signUp(club.url);
  expect(await club.read(guest, 'viewerRole')).toEqual({ viewerRole: 'MEMBER' });
  const usedBy = [guest.handle, club.outsider.handle];
  expect(await club.trace()).toEqual({ used: 2, usedBy, signUpsLeft: limits.memberInvitationUsesMax - 1 });
  expect(await linkNoticesOf(club.manager)).toEqual(access === 'OPEN' ? [] : usedBy);
});

test('a link that was created as before creates no account, and an invitation admits no member', async () => {
  const club = await openWithLink('INVITATION', '');
  expect([await outcomeOf(club.code), (await club.trace()).signUpsLeft]).toEqual(['invitation-invalid', 0]);
  const open = await club.manager.ask('mutation { it: createChannel(input: { name: "News", access: OPEN }) { channel { id } } }');
  const channels = [club.id, open.it.channel.id];
  const document = 'mutation ($channels: [ID!]) { it: createInvitation(input: { channels: $channels }) { invitation { code } } }';
  const { code } = (await club.manager.ask(document, { channels })).it.invitation;
  expect(await useLink(club.outsider, code)).toBe('channel-link-invalid');
  expect(await club.outsider.ask(`{ invitationChannels(code: "${code}") { name } }`)).toEqual({ invitationChannels: [{ name: 'News' }] });
});

test.each(['INVITATION', 'OPEN'] as const)('members and newcomers share the limit exactly, with the access %s', async (access) => {
  const club = await openWithLink(access, 'allowSignUp: true uses: 4');
  expect(await useLink(club.outsider, club.code)).toBe('ok');
  const results = await Promise.all(Array.from({ length: 25 }, () => signUp(club.code)));
  await site.system.caughtUp();
  expect(results.map(({ outcome }) => outcome).toSorted()).toEqual([...Array(22).fill('invitation-invalid'), 'ok', 'ok', 'ok']);
  expect((await Promise.all(results.map(exists))).filter(Boolean)).toHaveLength(3);
  expect(await club.read(club.manager, 'memberCount links { used signUpsLeft }')).toEqual({
    memberCount: 7,
    links: [{ used: 4, signUpsLeft: 0 }],
  });
  expect(await gql(url(), `{ invitationValid(code: "${club.code}") }`)).toEqual({ invitationValid: false });
});

test('any manager who may invite creates such a link, and staff see its invitation but not its code', async () => {
  const club = await openWithLink('INVITATION', '');
  await club.setRole(club.ann, 'MANAGER');
  const link = await createLink(club.ann, club.id, 'allowSignUp: true');
  expect(await club.read(await signUp(link.code), 'viewerRole')).toEqual({ viewerRole: 'MEMBER' });
  expect(await club.ann.ask('{ invitations { url } }')).toEqual({ invitations: [{ url: link.url }] });
  const { invitations } = await site.mod.ask('{ invitations { code url createdBy } }');
  expect(JSON.stringify(invitations)).not.toContain(link.code);
  expect(invitations[0].createdBy).toBe(club.ann.handle);
  await site.mod.ask(`mutation { endInvitation(code: "${invitations[0].code}") { userErrors { code } } }`);
  expect([await outcomeOf(link.code), await useLink(club.outsider, link.code)]).toEqual(['invitation-invalid', 'ok']);
});

test('the sign-ups end with the link, which gives the invitation back to the member’s quota', async () => {
  const club = await openWithLink();
  await club.setRole(club.ann, 'MANAGER');
  const other = await createLink(club.ann, club.id, 'allowSignUp: true');
  await club.act(site.mod, 'suspendChannel', 'suspended: true');
  expect(await gql(url(), `{ invitationValid(code: "${club.code}") }`)).toEqual({ invitationValid: false });
  await club.act(site.mod, 'suspendChannel', 'suspended: false');
  await club.act(club.manager, 'revokeChannelLink', `code: "${club.code}"`);
  await club.setRole(club.ann, 'MEMBER');
  expect([await outcomeOf(club.code), await outcomeOf(other.code)]).toEqual(['invitation-invalid', 'invitation-invalid']);
  for (const user of [club.manager, club.ann]) expect(await user.ask('{ invitations { code } }')).toEqual({ invitations: [] });
});

test('a link admits only members if its creator has lost the right to invite, or never had it', async () => {
  const club = await openWithLink();
  await set('setSmallCommunity(on: false)');
  const later = await createLink(club.manager, club.id, 'allowSignUp: true');
  await set('setSmallCommunity(on: true)');
  const suspended = await createLink(club.manager, club.id, 'allowSignUp: true');
  for (const type of ['SuspendAccount', 'RestoreAccount'])
    await directWrites(site.system.node).send(club.manager.handle, { type, byOperator: true });
  for (const { code } of [club, later, suspended]) expect(await outcomeOf(code)).toBe('invitation-invalid');
  expect(await gql(url(), `{ channelLink(code: "${club.code}") { access } }`)).toEqual({ channelLink: { access: 'INVITATION' } });
  expect(await useLink(club.outsider, later.code)).toBe('ok');
});

test('a member’s links count toward their invitations, and a closed site admits no newcomer', async () => {
  const club = await openWithLink();
  for (let count = 0; count < limits.memberInvitationsMax; count++) await createLink(club.manager, club.id, 'allowSignUp: true');
  const { links } = await club.read(club.manager, 'links { signUpsLeft }');
  expect(links.slice(0, 2)).toEqual([{ signUpsLeft: 0 }, { signUpsLeft: limits.memberInvitationUsesMax }]);
  await set('setJoining(way: CLOSED)');
  expect(await outcomeOf(club.code)).toBe('registration-closed');
});

test('neither a server key nor a token with scopes creates an invitation', async () => {
  const club = await openWithLink('INVITATION', '');
  const server = userClient(url(), '', serverKey);
  await server.ask('mutation { ensureUser(input: { externalId: "7", handle: "seven" }) { userErrors { code } } }');
  await server.act('setChannelRole', `id: "${club.id}" user: "seven" role: MANAGER`);
  const { it } = await server.ask('mutation { it: createUserToken(input: { externalId: "7", scopes: [CHANNELS] }) { token } }');
  for (const creator of [server, userClient(url(), 'seven', it.token)])
    expect(await outcomeOf((await createLink(creator, club.id, 'allowSignUp: true')).code)).toBe('invitation-invalid');
});

test('a visitor of a members-only site sees the channel only if they can sign up, and never its manager’s profile', async () => {
  const club = await openWithLink();
  const plain = await createLink(club.manager, club.id);
  await set('setMembersOnly(enabled: true)');
  onTestFinished(async () => void (await set('setMembersOnly(enabled: false)')));
  const preview = (code: string, fields: string) => gqlResponse(url(), `{ channelLink(code: "${code}") { ${fields} } }`);
  expect((await preview(club.code, 'name')).data).toEqual({ channelLink: { name: 'The <Committee>' } });
  for (const { errors } of [await preview(plain.code, 'name'), await preview(club.code, 'createdBy { bio }')])
    expect(errors[0]?.extensions?.code).toBe('UNAUTHENTICATED');
});

function failOnce(type: string): void {
  const { commands } = site.system.services;
  const send = commands.send.bind(commands);
  const spy = vi.spyOn(commands, 'send').mockImplementation((userId, command, options) => {
    if (command.type !== type) return send(userId, command, options);
    spy.mockRestore();
    return Promise.resolve({ reply: { outcome: 'unknown' }, commandId: 'lost' } as never);
  });
  onTestFinished(() => spy.mockRestore());
}

test.each(['UseChannelLink', 'RegisterUser'])('a sign-up that was interrupted at %s can be repeated with the last use', async (type) => {
  const club = await openWithLink('INVITATION', 'allowSignUp: true uses: 1');
  failOnce(type);
  const { handle, outcome } = await signUp(club.code);
  await site.system.caughtUp();
  expect([outcome, (await club.trace()).usedBy, await linkNoticesOf(club.manager)]).toEqual(['TIMEOUT', [], []]);
  expect(await club.read(await signUp(club.code, handle), 'viewerRole')).toEqual({ viewerRole: 'MEMBER' });
  expect(await club.trace()).toEqual({ used: 1, usedBy: [handle], signUpsLeft: 0 });
});

test('a job admits a newcomer whose admission was interrupted, and tells the creator', async () => {
  const club = await openWithLink();
  failOnce('AdmitGuestByLink');
  const guest = await signUp(club.code);
  await completeAdmissionsBefore(site.system.services, Date.now() + 1);
  expect([await club.roleOf(guest as unknown as Member), await linkNoticesOf(club.manager)]).toEqual(['MEMBER', [guest.handle]]);
});

test('reverting a manager’s admissions removes the newcomers of their link', async () => {
  const club = await openWithLink();
  await club.setRole(club.ann, 'MANAGER');
  const guest = await signUp((await createLink(club.ann, club.id, 'allowSignUp: true')).code);
  await club.setRole(club.ann, 'MEMBER');
  const since = new Date(Date.now() - 60_000).toISOString();
  expect(
    await club.act(club.manager, 'revertChannelActions', `manager: "${club.ann.handle}" since: "${since}" includeAdmissions: true`),
  ).toBe('ok');
  await expect.poll(() => club.read(guest, 'viewerRole'), { timeout: 15_000 }).toBeNull();
});

test('a staff member’s link admits a limited number of newcomers, unless it has a higher limit of its own', async () => {
  const created = await site.root.ask('mutation { createChannel(input: { name: "Choir", access: INVITATION }) { channel { id } } }');
  async function signUpsOf(more: string): Promise<number> {
    const input = `id: "${created.createChannel.channel.id}" allowSignUp: true ${more}`;
    return (await site.root.ask(`mutation { it: createChannelLink(input: { ${input} }) { link { signUpsLeft } } }`)).it.link.signUpsLeft;
  }
  expect([await signUpsOf(''), await signUpsOf('uses: 300')]).toEqual([limits.linkSignUpsDefault, 300]);
});
