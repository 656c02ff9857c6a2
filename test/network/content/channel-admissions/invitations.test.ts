import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { completeAdmissionsBefore } from '../../../../src/network/content/channel-admissions/complete.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { gql } from '../../../support/graphql-client.ts';
import { password } from '../../../support/lived-in/people.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { userClient } from '../../../support/user-client.ts';
import { handlesOf, textsOf, useClubSite } from '../channels/club-site.ts';

const { site, openClub } = useClubSite();
beforeAll(() => site.root.ask('mutation { setSmallCommunity(on: true) { userErrors { code } } }'));

async function invite(user: Member, ...channels: string[]): Promise<string> {
  const document = 'mutation ($channels: [ID!]) { it: createInvitation(input: { channels: $channels, uses: 5 }) { invitation { code } } }';
  return (await user.ask(document, { channels })).it.invitation.code;
}

let guests = 0;

async function arrive(invitation: string) {
  const [url, handle] = [site.system.urls[0], `guest${(guests += 1)}`];
  const input = { handle, password, invitation };
  const { register } = await gql(url, 'mutation ($input: RegisterInput!) { register(input: $input) { token } }', { input });
  const guest = userClient(url, handle, register.token);
  const joined = async (): Promise<string[]> =>
    (await guest.ask('{ channels(list: JOINED) { edges { node { id } } } }')).channels.edges.map(
      ({ node }: { node: { id: string } }) => node.id,
    );
  return { ...guest, joined };
}

test('a guest is a member of the invitation’s channels on arrival', { tags: 'journey' }, async () => {
  const [committee, open] = [await openClub('INVITATION'), await openClub('OPEN')];
  await committee.post(committee.manager, 'Agenda');
  await open.post(open.manager, 'Outing');
  const guest = await arrive(await invite(committee.manager, committee.id, open.id));
  expect(textsOf((await guest.ask('{ homeTimeline { edges { node { text } } } }')).homeTimeline)).toEqual(['Outing', 'Agenda']);
  expect(await committee.read(committee.manager, 'requestCount')).toEqual({ requestCount: 0 });
  const { invitations } = await committee.manager.ask('{ invitations { channels { id } } }');
  expect(invitations).toEqual([{ channels: [{ id: committee.id }, { id: open.id }] }]);
});

test('an invitation includes only open channels and those that its creator owns', async () => {
  const [committee, open] = [await openClub('APPROVAL'), await openClub('OPEN')];
  await open.setRole(open.ben, 'BANNED');
  await committee.setRole(committee.ben, 'MANAGER');
  for (const [user, id] of [
    [committee.ann, committee.id],
    [committee.ben, committee.id],
    [site.root, committee.id],
    [open.ben, open.id],
    [open.ann, 'nonsense'],
  ] as const)
    expect(await user.act('createInvitation', `channels: ["${id}"]`)).toBe('BAD_USER_INPUT');
  expect(await committee.ann.ask('{ invitations { code } }')).toEqual({ invitations: [] });
});

test('a guest skips the channels that the inviter has lost since', async () => {
  const [committee, suspended, open] = [await openClub('INVITATION'), await openClub('OPEN'), await openClub('OPEN')];
  await committee.setRole(committee.ann, 'MANAGER');
  const code = await invite(committee.manager, committee.id, suspended.id, open.id);
  await committee.setRole(committee.manager, 'MEMBER');
  await suspended.act(site.mod, 'suspendChannel', 'suspended: true');
  expect(await (await arrive(code)).joined()).toEqual([open.id]);
});

test('after an interruption, a job admits the guest if the inviter is still a manager', async () => {
  const [kept, lost] = [await openClub('INVITATION'), await openClub('INVITATION')];
  const inviter = kept.manager;
  await lost.setRole(inviter, 'INVITED');
  await lost.act(inviter, 'joinChannel');
  await lost.setRole(inviter, 'MANAGER');
  await lost.setRole(lost.manager, 'MEMBER');
  const { services } = site.system;
  const interrupted = vi.spyOn(services.firstChannels, 'admitGuest').mockRejectedValue(new Error('killed'));
  onTestFinished(() => interrupted.mockRestore());
  const guest = await arrive(await invite(inviter, kept.id, lost.id));
  await lost.setRole(lost.manager, 'MANAGER', inviter);
  await lost.setRole(inviter, 'MEMBER', inviter);
  await completeAdmissionsBefore(services, Date.now() + 1);
  expect(await guest.joined()).toEqual([kept.id]);
  expect(await lost.read(guest, 'name')).toBeNull();
  expect(await services.database.query({ text: `select from ${live}.channel_admissions` })).toEqual([]);
});

test('staff can revoke an invitation with a private channel, but cannot use it', async () => {
  const committee = await openClub('INVITATION');
  const code = await invite(committee.manager, committee.id);
  const [shown] = (await site.mod.ask('{ invitations { code url isCodeHidden } }')).invitations;
  expect(shown.isCodeHidden).toBe(true);
  expect(JSON.stringify(shown)).not.toContain(code);
  expect(await (await arrive(shown.code)).joined()).toEqual([]);
  await site.mod.ask(`mutation { endInvitation(code: "${shown.code}") { userErrors { code } } }`);
  expect(await site.mod.ask(`{ invitationValid(code: "${code}") }`)).toEqual({ invitationValid: false });
});

test('an invitation does not open a private channel again when its issuer becomes the owner again', async () => {
  const { id, manager, ann, setRole } = await openClub('INVITATION');
  const code = await invite(manager, id);
  for (const [from, to] of [
    [manager, ann],
    [ann, manager],
  ] as const)
    expect([await setRole(to, 'MANAGER', from), await setRole(from, 'MEMBER', from)]).toEqual(['ok', 'ok']);
  expect(await (await arrive(code)).joined()).toEqual([]);
  expect(await (await arrive(await invite(manager, id))).joined()).toEqual([id]);
});

test("the follows and memberships that came with an account follow the directory's rules", async () => {
  const { id, manager, ann: inviter, ben, read } = await openClub('OPEN');
  const code = await invite(inviter, id);
  const [listed, hidden] = [await arrive(code), await arrive(code)];
  await hidden.act('changePrivacy', 'notSuggested: true');
  const [visitor, both] = [userClient(site.system.urls[0], 'visitor'), [hidden.handle, listed.handle]];
  const page = '{ edges { node { handle } } }';
  async function seenBy(viewer: Pick<Member, 'ask'>) {
    await site.system.caughtUp();
    const { members, rolesOf } = await read(viewer, `members ${page} rolesOf(users: ${JSON.stringify(both)}) { user { handle } }`);
    const listOf = async (handle: string, list: string) =>
      handlesOf((await viewer.ask(`{ user(handle: "${handle}") { ${list} ${page} } }`)).user[list]);
    const seen = {
      members: both.filter((handle) => handlesOf(members).includes(handle)),
      followers: await listOf(inviter.handle, 'followers'),
    };
    expect(rolesOf).toEqual(seen.members.map((handle) => ({ user: { handle } })));
    for (const handle of both) expect(await listOf(handle, 'following')).toEqual(seen.followers.includes(handle) ? [inviter.handle] : []);
    return seen;
  }
  expect(await seenBy(visitor)).toEqual({ members: [], followers: [] });
  expect(await seenBy(ben)).toEqual({ members: [listed.handle], followers: [listed.handle] });
  expect(await seenBy(inviter)).toEqual({ members: [listed.handle], followers: both });
  expect(await seenBy(manager)).toEqual({ members: both, followers: [listed.handle] });
  expect(await seenBy(hidden)).toEqual({ members: both, followers: both });

  for (const action of ['leaveChannel', 'joinChannel']) await hidden.act(action, `id: "${id}"`);
  for (const action of ['unfollow', 'follow']) await hidden.act(action, `handle: "${inviter.handle}"`);
  expect(await seenBy(visitor), 'now both are her own choice').toEqual({ members: [hidden.handle], followers: [hidden.handle] });
});
