import { expect, test } from 'vitest';
import type { Member } from '../../../support/moderated-site.ts';
import { channelNotificationsOf, handlesOf, useClubSite } from './club-site.ts';

const { site, join, decide, openClub } = useClubSite();

/** Where an invitation shows: in the list, in the badge and among the notifications. */
async function invitationsOf(user: Member): Promise<number[]> {
  const { channels, pendingChannelCount } = await user.ask('{ channels(list: INVITED) { edges { cursor } } pendingChannelCount }');
  return [channels.edges.length, pendingChannelCount, (await channelNotificationsOf(user)).length];
}

const [shown, hidden] = [
  [1, 1, 1],
  [0, 0, 0],
];

test('an invitation names its sender, to its recipient only', async () => {
  const { manager, ann, outsider, setRole, read } = await openClub('INVITATION');
  await setRole(outsider, 'INVITED');
  expect(await read(outsider, 'viewerInvitedBy { handle } owner { handle }')).toEqual({
    viewerInvitedBy: { handle: manager.handle },
    owner: null,
  });
  expect(await read(ann, 'viewerInvitedBy { handle }')).toEqual({ viewerInvitedBy: null });
  expect(await invitationsOf(outsider)).toEqual(shown);
});

test('a declined invitation stays declined for every manager, until the user has been a member', async () => {
  const { ann, outsider, setRole, act } = await openClub('APPROVAL');
  await setRole(ann, 'MANAGER');
  await setRole(outsider, 'INVITED');
  await act(outsider, 'leaveChannel');
  expect([await setRole(outsider, 'INVITED'), await setRole(outsider, 'INVITED', ann)]).toEqual(
    Array(2).fill('channel-invitation-declined'),
  );
  await setRole(outsider, 'BANNED');
  expect(await setRole(outsider, 'INVITED')).toBe('channel-invitation-declined');
  await setRole(outsider, 'NONE');
  expect(await invitationsOf(outsider)).toEqual(hidden);

  await act(outsider, 'joinChannel');
  await setRole(outsider, 'MEMBER');
  await act(outsider, 'leaveChannel');
  expect(await setRole(outsider, 'INVITED')).toBe('ok');
});

test.each([
  ['mutes the sender', (user: Member, sender: Member) => user.act('mute', `handle: "${sender.handle}"`)],
  ['blocks the sender', (user: Member, sender: Member) => user.act('block', `handle: "${sender.handle}"`)],
  ['is blocked by the sender', (user: Member, sender: Member) => sender.act('block', `handle: "${user.handle}"`)],
  ['does not follow a limited sender', (_: Member, sender: Member) => decide(site.root, sender, 'LIMIT')],
])('an invitation is not shown to someone who %s', async (_, change) => {
  const { manager, outsider, setRole } = await openClub('INVITATION');
  await setRole(outsider, 'INVITED');
  expect(await change(outsider, manager)).toBe('ok');
  expect(await invitationsOf(outsider)).toEqual(hidden);
});

test('an invitation is void while its sender is suspended', async () => {
  const { manager, outsider, setRole, act, read } = await openClub('INVITATION');
  await setRole(outsider, 'INVITED');
  await decide(site.root, manager, 'SUSPEND');
  expect([await invitationsOf(outsider), await read(outsider, 'name'), await act(outsider, 'joinChannel')]).toEqual([
    hidden,
    null,
    'channel-not-found',
  ]);
  await decide(site.root, manager, 'RESTORE');
  expect([await invitationsOf(outsider), await act(outsider, 'joinChannel')]).toEqual([shown, 'ok']);
});

test('promoting its sender again does not bring an invitation back', async () => {
  const { ann, outsider, setRole, act } = await openClub('INVITATION');
  await setRole(ann, 'MANAGER');
  await setRole(outsider, 'INVITED', ann);
  for (const role of ['MEMBER', 'MANAGER']) await setRole(ann, role);
  expect([await invitationsOf(outsider), await act(outsider, 'joinChannel')]).toEqual([hidden, 'channel-not-found']);
  expect([await setRole(outsider, 'INVITED', ann), await act(outsider, 'joinChannel')]).toEqual(['ok', 'ok']);
});

test.each(['MEMBER', 'BANNED'])('an invitation ends when its sender becomes %s, and another manager can send a new one', async (role) => {
  const { manager, ann, outsider, setRole, act, read, roleOf } = await openClub('APPROVAL');
  const accomplice = await join();
  await setRole(ann, 'MANAGER');
  for (const user of [outsider, accomplice]) await setRole(user, 'INVITED', ann);
  await setRole(ann, role);
  expect(handlesOf((await read(manager, 'members(role: INVITED) { edges { node { handle } } }')).members)).toEqual([]);
  await act(accomplice, 'joinChannel');
  expect([await roleOf(accomplice), await invitationsOf(outsider)]).toEqual(['REQUESTED', hidden]);

  await setRole(outsider, 'INVITED');
  expect(await channelNotificationsOf(outsider)).toEqual([`CHANNEL_INVITATION ${manager.handle}`]);
  await act(outsider, 'joinChannel');
  expect(await roleOf(outsider)).toBe('MEMBER');
});
