import { expect, onTestFinished, test, vi } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { completeAdmissionsBefore } from '../../../../src/network/content/channel-admissions/complete.ts';
import { publicEvents } from '../../../../src/network/event-feed.ts';
import { findVisibleFields } from '../../../../src/operations/commits/visible-fields.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { gql, gqlResponse } from '../../../support/graphql-client.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { eventually } from '../../../support/wait-for.ts';
import { homeOf, useClubSite } from '../channels/club-site.ts';
import { createLink, linkNoticesOf, useLink } from './links.ts';
import { readNotifications } from '../../../../src/network/feeds/notifications/queries.ts';

const { site, join, openClub } = useClubSite();

const previewQuery = (code: string) => `{ channelLink(code: "${code}") { name description viewerRole createdBy { handle } } }`;
const preview = async (code: string) => (await gql(site.system.urls[0], previewQuery(code))).channelLink;

const startOf = async (user: Member): Promise<string> =>
  (await user.ask('{ notifications { pageInfo { position } } }')).notifications.pageInfo.position;

async function openWithLink(access: Parameters<typeof openClub>[0] = 'INVITATION') {
  const club = await openClub(access, 'description: "Minutes"');
  return { ...club, ...(await createLink(club.manager, club.id)) };
}

test.each(['INVITATION', 'APPROVAL', 'OPEN'] as const)('a link shows a channel with the access %s, and admits at once', async (access) => {
  const club = await openWithLink(access);
  await club.post(club.manager, 'Agenda');
  expect(club.url).toBe(`${site.system.urls[0]}/channels/join#${club.code}`);
  const createdBy = { handle: club.manager.handle };
  expect(await preview(club.url)).toEqual({ name: 'The <Committee>', description: 'Minutes', viewerRole: 'NONE', createdBy });
  const { it } = await club.outsider.ask(`mutation { it: joinChannelByLink(input: { code: "${club.code}" }) { channel { viewerRole } } }`);
  expect(it.channel).toEqual({ viewerRole: 'MEMBER' });
  expect(await homeOf(club.outsider)).toEqual(['Agenda']);
  expect(await club.read(club.manager, 'requestCount memberCount')).toEqual({ requestCount: 0, memberCount: 4 });
});

test('concurrent uses by one person leave a member, and no request', async () => {
  const club = await openWithLink();
  const results = await Promise.all(Array.from({ length: 25 }, () => useLink(club.outsider, club.code)));
  expect(new Set(results)).toEqual(new Set(['ok']));
  expect([await club.roleOf(club.outsider), await club.outsider.ask('{ pendingChannelCount }')]).toEqual([
    'MEMBER',
    { pendingChannelCount: 0 },
  ]);
  expect(await club.read(club.manager, 'requestCount')).toEqual({ requestCount: 0 });
});

test.each(['INVITATION', 'OPEN'] as const)(
  'a limit holds for 25 people at once, and leaving gives no use back, with the access %s',
  async (access) => {
    const club = await openClub(access);
    const { code } = await createLink(club.manager, club.id, 'uses: 3');
    expect(await useLink(club.ann, code), 'a member takes no use').toBe('ok');
    const users = await Promise.all(Array.from({ length: 25 }, () => join()));
    const results = await Promise.all(users.map((user) => useLink(user, code)));
    expect(results.toSorted()).toEqual([...Array(22).fill('channel-link-invalid'), 'ok', 'ok', 'ok']);
    const admitted = users.filter((_, index) => results[index] === 'ok');
    expect(await useLink(admitted[0]!, code), 'a retry').toBe('ok');
    await club.act(admitted[0]!, 'leaveChannel');
    expect([await preview(code), await useLink(club.outsider, code)]).toEqual([null, 'channel-link-invalid']);
    const { memberCount, links } = await club.read(club.manager, 'memberCount links { uses used usedBy }');
    expect([memberCount, links]).toMatchObject([5, [{ uses: 3, used: 3 }]]);
    expect(links[0].usedBy.toSorted()).toEqual(admitted.map(({ handle }) => handle).toSorted());
  },
);

test('a link’s creator is told who joins a private channel, even if they leave or block the creator', async () => {
  const { id, code, manager, ann, outsider, act, read, setRole } = await openWithLink();
  await setRole(ann, 'MANAGER');
  const live = manager.listen(`notifications(since: "${await startOf(manager)}") { node { kind } }`);
  await useLink(outsider, code);
  await eventually(() => live.entries.length === 1, 'the notification arrives');
  await act(outsider, 'leaveChannel');
  expect([await linkNoticesOf(manager), await linkNoticesOf(ann)]).toEqual([[outsider.handle], []]);
  expect(await outsider.act('block', `handle: "${manager.handle}"`)).toBe('ok');
  expect(await linkNoticesOf(manager)).toEqual([manager.handle]);
  expect(await read(manager, 'id links { usedBy }')).toEqual({ id, links: [{ usedBy: [outsider.handle] }] });
});

test('only managers create, see and revoke links', { tags: 'journey' }, async () => {
  const club = await openWithLink('APPROVAL');
  for (const user of [club.ann, site.root]) {
    expect(await club.act(user, 'createChannelLink')).toBe('not-a-channel-manager');
    expect(await club.act(user, 'revokeChannelLink', `code: "${club.code}"`)).toBe('not-a-channel-manager');
    expect(await club.read(user, 'links { code }')).toEqual({ links: [] });
  }
  expect(await club.act(club.manager, 'createChannelLink', `days: ${limits.channelLinkDaysMax + 1}`)).toBe('BAD_USER_INPUT');
  for (const uses of [0, limits.channelLinkUsesMax + 1])
    expect(await club.act(club.manager, 'createChannelLink', `uses: ${uses}`)).toBe('BAD_USER_INPUT');
  expect(await club.read(club.manager, 'links { code }')).toEqual({ links: [{ code: club.code }] });
  expect(await club.act(club.manager, 'revokeChannelLink', `code: "${club.url}"`)).toBe('ok');
  expect(await club.read(club.manager, 'links { code }')).toEqual({ links: [] });
  expect([await preview(club.code), await useLink(club.outsider, club.code)]).toEqual([null, 'channel-link-invalid']);
});

test('a link expires', async () => {
  const club = await openWithLink();
  const { clock } = site.system.services;
  const now = vi.spyOn(clock, 'now').mockReturnValue(Date.parse(club.expiresAt));
  onTestFinished(() => now.mockRestore());
  expect(await preview(club.code)).toBeNull();
});

test('a link ends with its creator’s role, and pauses while they or the channel are suspended', async () => {
  const club = await openClub('INVITATION');
  await club.setRole(club.ann, 'MANAGER');
  const { code } = await createLink(club.ann, club.id);
  const direct = directWrites(site.system.node);
  await direct.send(club.ann.handle, { type: 'SuspendAccount', byOperator: true });
  expect(await useLink(club.outsider, code)).toBe('channel-link-invalid');
  await direct.send(club.ann.handle, { type: 'RestoreAccount', byOperator: true });
  await club.act(site.mod, 'suspendChannel', 'suspended: true');
  expect(await preview(code)).toBeNull();
  await club.act(site.mod, 'suspendChannel', 'suspended: false');
  expect(await preview(code)).not.toBeNull();
  for (const role of ['MEMBER', 'MANAGER']) await club.setRole(club.ann, role);
  expect([await preview(code), await useLink(club.outsider, code)]).toEqual([null, 'channel-link-invalid']);
});

test.each(['INVITATION', 'OPEN'] as const)('a link never lifts a ban in a channel with the access %s', async (access) => {
  const club = await openClub(access);
  await club.setRole(club.ann, 'BANNED');
  expect(await useLink(club.ann, (await createLink(club.manager, club.id)).code)).toBe('banned-from-channel');
});

test('a removed member needs a newer link, but someone who declined an invitation does not', async () => {
  const club = await openWithLink();
  await club.setRole(club.ann, 'NONE');
  await club.setRole(club.outsider, 'INVITED');
  await club.act(club.outsider, 'leaveChannel');
  expect([await useLink(club.ann, club.code), await useLink(club.outsider, club.code)]).toEqual(['channel-link-outdated', 'ok']);
  expect(await useLink(club.ann, (await createLink(club.manager, club.id)).code)).toBe('ok');
  expect([await club.roleOf(club.ann), await club.roleOf(club.outsider)]).toEqual(['MEMBER', 'MEMBER']);
});

test('withdrawing a request keeps a link valid, but does not renew it for someone who was removed or turned down', async () => {
  const { id, manager, ann, outsider, act, setRole } = await openClub('APPROVAL');
  const [{ code }, declined] = [await createLink(manager, id), await join()];
  await act(declined, 'joinChannel');
  for (const user of [ann, declined]) await setRole(user, 'NONE');
  const results = [];
  for (const user of [outsider, ann, declined]) {
    expect([await act(user, 'joinChannel'), await act(user, 'leaveChannel')]).toEqual(['ok', 'ok']);
    results.push(await useLink(user, code));
  }
  expect(results).toEqual(['ok', 'channel-link-outdated', 'channel-link-outdated']);
});

test('those who were shut out do not learn the new name of an unlisted channel', async () => {
  const { id, manager, ann, ben, outsider, act, post, setRole } = await openClub('APPROVAL');
  const [, removed] = [await post(ann, 'Mine'), await post(ben, 'Rude')];
  const { code } = await createLink(manager, id);
  await act(outsider, 'joinChannel');
  for (const [user, role] of [
    [outsider, 'NONE'],
    [ann, 'BANNED'],
    [ben, 'NONE'],
  ] as const)
    await setRole(user, role);
  const seenBy = async (user: Member) =>
    JSON.stringify(
      await user.ask(
        `{ channelLink(code: "${code}") { name } notifications { edges { node { kind channel { name } } } }
          ownChannelPosts { edges { node { channel { name } } } } standing { reports { channel { name } } } }`,
      ),
    );
  await act(manager, 'updateChannel', 'access: INVITATION');
  await act(manager, 'updateChannel', 'name: "Hideout"');
  expect(await manager.act('removeChannelPost', `id: "${removed.id}"`)).toBe('ok');
  expect(await ann.act('report', `channelId: "${id}" reason: "Unfair"`)).toBe('ok');
  // A ban and its end are recorded as further departures.
  for (const user of [outsider, ben]) await setRole(user, 'BANNED');
  await setRole(ann, 'NONE');
  await site.system.caughtUp();
  for (const user of [outsider, ann, ben])
    expect(new Set((await seenBy(user)).match(/(?<="name":")[^"]*/g))).toEqual(new Set(['The <Committee>']));
  const { database, logId } = site.system.services;
  const { idOf } = directWrites(site.system.node);
  for (const { handle } of [ben, outsider]) {
    const { rows } = await readNotifications(database, logId, idOf(handle), { take: 'first', count: 1 });
    expect(rows, 'what a push message or a digest is made from').toMatchObject([{ channel: { name: '…' } }]);
  }
  expect(await seenBy(await join())).toContain('Hideout');
});

test('a job completes an admission that was interrupted, unless a manager has withdrawn it', async () => {
  const club = await openWithLink();
  const { idOf, send, sendTo } = directWrites(site.system.node);
  const users: Member[] = [club.outsider, await join(), await join()];
  for (const { handle } of users) await sendTo(club.id as UserId, { type: 'AdmitByLink', userId: idOf(handle), code: club.code });
  await send(users[1]!.handle, { type: 'FollowUser', followeeId: club.id });
  await club.setRole(users[2]!, 'NONE');
  await completeAdmissionsBefore(site.system.services, Date.now() + 1);
  expect(await Promise.all(users.map(club.roleOf))).toEqual(['MEMBER', 'MEMBER', undefined]);
  expect(await club.read(club.manager, 'requestCount')).toEqual({ requestCount: 0 });
});

test('on a members-only site, a link shows nothing to a visitor', async () => {
  const club = await openWithLink();
  const setMembersOnly = (on: boolean) => site.root.ask(`mutation { setMembersOnly(enabled: ${on}) { userErrors { code } } }`);
  await setMembersOnly(true);
  onTestFinished(async () => void (await setMembersOnly(false)));
  expect((await gqlResponse(site.system.urls[0], previewQuery(club.code))).errors[0]?.extensions?.code).toBe('UNAUTHENTICATED');
  expect(await useLink(club.outsider, club.code)).toBe('ok');
});

test('the code is in neither the event feed nor the list of commits', async () => {
  const club = await openWithLink();
  const { log } = site.system.services;
  const commit = (await log.commitAt((await log.tail())!.position))!;
  expect(commit.events).toMatchObject([{ code: club.code }]);
  expect(await findVisibleFields(commit.events[0], commit)).toEqual({});
  expect(publicEvents.filter(({ from }) => from.startsWith('ChannelLink'))).toEqual([]);
});

test('a member who shares a subscription with a manager does not receive the links', async () => {
  const { id, code, manager, ann, post } = await openWithLink();
  const { position } = (await ann.ask('{ homeTimeline { pageInfo { position } } }')).homeTimeline.pageInfo;
  const streams = [manager, ann].map((user) =>
    user.listen(`channelTimeline(id: "${id}", since: "${position}") { node { channel { links { code } } } }`),
  );
  // The first post may be part of each subscriber's own catch-up.
  for (const count of [1, 2]) {
    await post(manager, 'Agenda');
    await eventually(() => streams.every(({ entries }) => entries.length === count), 'both have the post');
  }
  expect(streams.map(({ entries }) => entries[1])).toEqual([[{ code }], []].map((links) => ({ node: { channel: { links } } })));
});

test('a repeated command id creates no second link or invitation, and revives none that was revoked', async () => {
  const { id } = await openClub('OPEN');
  const staff = site.mod;
  const own = (await staff.ask('mutation { it: createChannel(input: { name: "Own", access: OPEN }) { channel { id } } }')).it.channel.id;
  const link = async (commandId = 'once') => (await createLink(staff, own, `allowSignUp: true commandId: "${commandId}"`)).code;
  const invite = async (by = staff) =>
    (await by.ask(`mutation { it: createInvitation(input: { channels: ["${id}"] commandId: "once" }) { invitation { code } } }`)).it
      .invitation.code;
  const open = async () => {
    const { invitations, channel } = await staff.ask(`{ invitations { createdBy } channel(id: "${own}") { links { code } } }`);
    return [channel.links.length, invitations.filter(({ createdBy }: { createdBy: string }) => createdBy === staff.handle).length];
  };
  const [links, invitations] = [await Promise.all([link(), link()]), await Promise.all([invite(), invite()])];
  expect([new Set([...links, await link()]).size, new Set([...invitations, await invite()]).size, await open()]).toEqual([1, 1, [1, 2]]);
  expect(await invite(site.mod2), 'each user has their own ids').not.toBe(invitations[0]);

  await staff.act('revokeChannelLink', `id: "${own}" code: "${links[0]}"`);
  await staff.ask(`mutation { endInvitation(code: "${invitations[0]}") { userErrors { code } } }`);
  expect([await link(), await invite(), await open()]).toEqual([links[0], invitations[0], [0, 0]]);
  expect(await link('twice')).not.toBe(links[0]);
});
