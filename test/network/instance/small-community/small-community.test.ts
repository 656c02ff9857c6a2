import { expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { readHomeTimeline } from '../../../../src/network/feeds/timelines/home.ts';
import { gql, gqlResponse } from '../../../support/graphql-client.ts';
import { password } from '../../../support/lived-in/people.ts';
import { quietOperation, useModeratedSite, type Member } from '../../../support/moderated-site.ts';
import { userClient, type UserClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';

const { site, join, decide } = useModeratedSite();
const url = () => site.system.urls[0];

async function setMode(on: boolean): Promise<void> {
  await site.root.ask(`mutation { setSmallCommunity(on: ${on}) { userErrors { code } } }`);
  await site.system.caughtUp();
}

/** Also checks that SQL selects the same posts as the gateway's memory. */
async function homeOf(user: UserClient): Promise<string[]> {
  await site.system.caughtUp();
  const { viewer, homeTimeline } = await user.ask('{ viewer { id } homeTimeline(first: 100) { edges { node { text } } } }');
  const { log, readSide } = site.system.node;
  const { rows } = await readHomeTimeline(readSide!.database, log.id, viewer.id, { take: 'first', count: 100 });
  const texts = homeTimeline.edges.map(({ node }: { node: { text: string } }) => node.text);
  expect(rows.map(({ text }) => text)).toEqual(texts);
  return texts;
}

async function invite({ token }: Member, input = ''): Promise<string> {
  const { data, errors } = await gqlResponse(
    url(),
    `mutation { createInvitation(input: { ${input} }) { invitation { code } } }`,
    {},
    token,
  );
  return errors[0]?.extensions?.code ?? data.createInvitation.invitation.code;
}

const preview = (code: string) => gql(url(), `{ invitationValid(code: "${code}") inviterName(code: "${code}") }`);

async function write(from: Member, to: Member): Promise<{ isRequest: boolean }> {
  expect(await from.act('sendMessage', `to: ["${to.handle}"] text: "Can you water my plot?"`)).toBe('ok');
  return (await to.ask(`{ conversation(with: ["${from.handle}"]) { isRequest } }`)).conversation;
}

test('a site is not a small community until its operator says so', { tags: 'journey' }, async () => {
  const [ann, ben] = [await join(), await join()];
  await ann.post('Before');
  expect([await homeOf(ben), await write(ann, ben), await invite(ann)]).toEqual([[], { isRequest: true }, 'FORBIDDEN']);
  await expect(site.mod.ask('mutation { setSmallCommunity(on: true) { userErrors { code } } }')).rejects.toThrow(/operator|admin/i);
  await setMode(true);
  expect(await homeOf(ben), 'the Home of an existing member').toEqual([]);
});

test("a newcomer's Home has everyone's public threads, live, until they turn that off", { tags: 'journey' }, async () => {
  const [ann, muted] = [await join(), await join()];
  const thread = await ann.post('Open #day');
  await ann.post('A reply', { inReplyTo: thread.id });
  for (const visibility of ['UNLISTED', 'FOLLOWERS']) await ann.post(visibility, { visibility });
  await muted.post('Noise');
  const newcomer = await join();
  await newcomer.act('mute', `handle: "${muted.handle}"`);
  await newcomer.act('followTag', 'tag: "day"');
  expect(await homeOf(newcomer)).toEqual(['Open #day', 'Before']);
  expect(await newcomer.ask('{ followedTags followsTag(tag: "*") }')).toEqual({ followedTags: ['day'], followsTag: true });

  const live = newcomer.listen<{ node: { text: string } }>('homeTimeline { node { text } }');
  await live.connected;
  await eventually(async () => (await ann.post('Ping'), live.entries.length > 0), 'the subscription is live');
  await ann.post('Private', { visibility: 'FOLLOWERS' });
  await ann.post('Another reply', { inReplyTo: thread.id });
  await ann.post('Last');
  await expect.poll(() => live.entries.map(({ node }) => node.text).filter((text) => text !== 'Ping')).toEqual(['Last']);

  await newcomer.act('unfollowTag', 'tag: "*"');
  expect(await homeOf(newcomer)).toEqual(['Open #day']);
});

test('a message between members is not a request, and does not become one when the mode ends', async () => {
  const [ann, ben, cy, muted] = [await join(), await join(), await join(), await join()];
  await ben.act('mute', `handle: "${muted.handle}"`);
  expect(await write(ann, ben)).toEqual({ isRequest: false });
  await write(muted, ben);
  expect(await ben.ask('{ unreadConversations }')).toEqual({ unreadConversations: 1 });
  await setMode(false);
  expect([await write(ann, ben), await write(cy, ben)]).toEqual([{ isRequest: false }, { isRequest: true }]);
  await setMode(true);
});

test('a member invites someone, who sees their name, and hears when they join', async () => {
  const [ann, other] = [await join(), await join()];
  const code = await invite(ann);
  expect(await preview(code)).toEqual({ invitationValid: true, inviterName: ann.handle });
  const { register } = await gql(
    url(),
    `mutation { register(input: { handle: "guest" password: "${password}" invitation: "${code}" }) { token } }`,
  );
  await other.act('follow', `handle: "${ann.handle}"`);
  const { notifications } = await ann.ask('{ notifications { edges { node { kind isNewMember actor { handle } } } } }');
  expect(notifications.edges.map(({ node }: { node: object }) => node)).toEqual([
    { kind: 'FOLLOW', isNewMember: false, actor: { handle: other.handle } },
    { kind: 'FOLLOW', isNewMember: true, actor: { handle: 'guest' } },
  ]);
  expect(await homeOf(userClient(url(), 'guest', register.token))).toContain('Last');
  expect(await preview(code), 'a used invitation').toEqual({ invitationValid: false, inviterName: null });
});

test('members see and revoke only their own invitations, within smaller limits', async () => {
  const [ann, ben] = [await join(), await join()];
  const code = await invite(ann);
  const revoke = (user: Member) => user.ask(`mutation { endInvitation(code: "${code}") { userErrors { code } } }`);
  const codesOf = async (user: Member) => (await user.ask('{ invitations { code } }')).invitations;
  await revoke(ben);
  expect([await codesOf(ann), await codesOf(ben)]).toEqual([[{ code }], []]);
  expect(await codesOf(site.mod)).toContainEqual({ code });
  await revoke(ann);
  expect(await codesOf(ann)).toEqual([]);

  for (const input of [`uses: ${limits.memberInvitationUsesMax + 1}`, `days: ${limits.memberInvitationDaysMax + 1}`])
    expect(await invite(ann, input)).toBe('BAD_USER_INPUT');
  const burst = await Promise.all(Array.from({ length: limits.memberInvitationsMax + 15 }, () => invite(ann)));
  expect([burst.filter((each) => each === 'BAD_USER_INPUT').length, (await codesOf(ann)).length]).toEqual([
    15,
    limits.memberInvitationsMax,
  ]);
});

test("a member's invitation ends for good with the mode or a suspension, and a limited member admits nobody", async () => {
  const [ann, ben, limited] = [await join(), await join(), await join()];
  const [ofAnn, ofBen, ofLimited, ofStaff] = [await invite(ann), await invite(ben), await invite(limited), await invite(site.mod)];
  const validOf = (...codes: string[]) => Promise.all(codes.map(async (code) => (await preview(code)).invitationValid));
  expect([await decide(site.mod, ben, 'SUSPEND'), await decide(site.mod, limited, 'LIMIT')]).toEqual(['ok', 'ok']);
  expect([await validOf(ofAnn, ofBen, ofLimited), await invite(limited)]).toEqual([[true, false, false], 'FORBIDDEN']);
  await expect(limited.ask('mutation { createInvitation(input: {}) { invitation { code } } }')).rejects.toThrow('limited your account');
  expect([await decide(site.mod, limited, 'UNLIMIT'), await validOf(ofLimited)]).toEqual(['ok', [true]]);
  await setMode(false);
  await setMode(true);
  expect(await validOf(ofAnn, ofStaff, await invite(ann))).toEqual([false, true, true]);
});

test('a replay builds the same rows', async () => {
  const replayed = await site.system.runOperation({ job: 'replay', arguments: {} }, quietOperation);
  expect(replayed).toMatchObject({ projections: [{ outcome: 'equal' }, { outcome: 'equal' }, { outcome: 'equal' }] });
});
