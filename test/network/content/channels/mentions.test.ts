import { expect, test } from 'vitest';
import type { Member } from '../../../support/moderated-site.ts';
import { userClient } from '../../../support/user-client.ts';
import { useClubSite } from './club-site.ts';

const { site, join, openClub } = useClubSite();

async function open(access: Parameters<typeof openClub>[0]) {
  const club = await openClub(access);
  async function rolesOf(viewer: Pick<Member, 'ask'>, ...users: { readonly handle: string }[]): Promise<string[]> {
    const found = await club.read(viewer, `rolesOf(users: ${JSON.stringify(users.map(({ handle }) => handle))}) { role }`);
    return found.rolesOf.map(({ role }: { role: string }) => role);
  }
  return { ...club, rolesOf };
}

test('members learn who is a member, and only managers learn more', async () => {
  const { manager, ann, ben, outsider, rolesOf, setRole, act } = await open('APPROVAL');
  const [invited, banned, asking] = await Promise.all([join(), join(), join()]);
  await setRole(invited, 'INVITED');
  await setRole(banned, 'BANNED');
  await act(asking, 'joinChannel');
  const users = [manager, ben, outsider, { handle: 'nobody' }, { handle: 'not a handle' }, invited, banned, asking];
  expect(await rolesOf(manager, ...users)).toEqual(['MANAGER', 'MEMBER', 'NONE', 'INVITED', 'BANNED', 'REQUESTED']);
  expect(await rolesOf(ann, ...users)).toEqual(['MANAGER', 'MEMBER', 'NONE', 'NONE', 'NONE', 'NONE']);
  await ben.act('block', `handle: "${ann.handle}"`);
  expect(await rolesOf(ann, ben)).toEqual([]);
});

test('only its members learn who is in a private channel', async () => {
  const { id, manager, ann, ben, outsider, rolesOf, setRole } = await open('APPROVAL');
  await setRole(ben, 'NONE');
  await setRole(outsider, 'INVITED');
  for (const viewer of [ben, outsider, site.root, userClient(site.system.urls[0], 'visitor')])
    expect(await rolesOf(viewer, ann)).toEqual([]);
  await site.root.act('suspendChannel', `id: "${id}" suspended: true`);
  expect(await rolesOf(manager, ann)).toEqual([]);
});

test('everyone learns who is in an open channel, for a limited number of users', async () => {
  const { ann, outsider, rolesOf } = await open('OPEN');
  expect(await rolesOf(outsider, ann, outsider)).toEqual(['MEMBER', 'NONE']);
  await expect(rolesOf(ann, ...Array.from({ length: 51 }, () => ann))).rejects.toThrow('at most 50');
});
