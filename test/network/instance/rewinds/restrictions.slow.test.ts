import { join as joinPath } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { formatPosition } from '../../../../src/events/position.ts';
import { findRestoredChannels } from '../../../../src/network/content/channels/restored/service.ts';
import { rewinds } from '../../../../src/network/instance/rewinds/setting.ts';
import { quietOperation, type Member } from '../../../support/moderated-site.ts';
import { runQuietly as run } from '../../../support/recover-copy.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { userClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';
import { handlesOf, useClubSite } from '../../content/channels/club-site.ts';
import { groupClient, sendTo } from '../../messaging/groups/client.ts';

const { site, join, openClub } = useClubSite();

const allOk = (results: string[]) => expect(results).toEqual(results.map(() => 'ok'));

test('a recovery keeps later restrictions, lists them, and asks managers to check their members', async () => {
  const [club, suspended, deleted, takenOver] = [
    await openClub('APPROVAL'),
    await openClub('APPROVAL'),
    await openClub('OPEN'),
    await openClub('OPEN'),
  ];
  const { manager: ada, ann: bo, ben: cleo, outsider: invited } = club;
  const [dan, gone, back] = [await join(), await join(), await join()];
  for (const user of [dan, gone, back]) allOk([await club.setRole(user, 'INVITED'), await club.act(user, 'joinChannel')]);
  allOk([await club.setRole(dan, 'MANAGER'), await club.setRole(invited, 'INVITED')]);
  for (const user of [bo, cleo, dan]) await user.act('follow', `handle: "${ada.handle}"`);
  const restored = await openClub('OPEN');
  allOk([await restored.act(site.mod, 'suspendChannel', 'suspended: true')]);
  const group = await sendTo(ada, [bo, cleo, dan, back], 'Hello');
  const point = formatPosition((await site.system.services.logTail())!);

  const inGroup = (user: Member, mutation: string, more = '') => user.act(mutation, `id: "${group}" ${more}`);
  const about = (user: Member, mutation: string, more = '') => ada.act(mutation, `handle: "${user.handle}" ${more}`);
  allOk([
    await club.setRole(bo, 'BANNED'),
    await club.setRole(cleo, 'NONE'),
    await club.setRole(dan, 'MEMBER'),
    await club.setRole(invited, 'NONE'),
    await club.act(gone, 'leaveChannel'),
    await club.setRole(back, 'BANNED'),
    await club.setRole(back, 'INVITED'),
    await club.act(back, 'joinChannel'),
    await club.act(ada, 'updateChannel', 'posting: MANAGERS'),
    await suspended.act(site.mod, 'suspendChannel', 'suspended: true'),
    await restored.act(site.mod, 'suspendChannel', 'suspended: false'),
    await deleted.act(deleted.manager, 'deleteChannel'),
    await takenOver.act(takenOver.manager, 'deleteChannel'),
    await inGroup(ada, 'removeGroupMember', `handle: "${bo.handle}"`),
    await inGroup(cleo, 'leaveGroup'),
    await inGroup(ada, 'removeGroupMember', `handle: "${back.handle}"`),
    (await groupClient(group).run(back, 'allowGroupRejoin', 'allowed: true')) ?? 'ok',
    await inGroup(ada, 'addGroupMembers', `handles: ["${back.handle}"]`),
    await about(bo, 'block'),
    await about(cleo, 'block'),
    await about(cleo, 'unblock'),
    await about(gone, 'mute', 'seconds: 3600'),
    await site.root.act('setModerator', 'handle: "mod2" moderator: false'),
  ]);
  await gone.act('leaveGroup', `id: "${await sendTo(invited, [gone, dan], 'Later')}"`);

  const folder = await tempDir('restrictions');
  const [file, copy] = [joinPath(folder, 'backup'), joinPath(folder, 'copy')];
  await site.system.runOperation({ job: 'backup', arguments: { file } }, quietOperation);
  const recover = (whose: string) => run('recover', file, copy, '--until', point, '--undo-restrictions', whose);
  expect(await recover('@nobody')).toMatchObject({ code: 2, output: expect.stringContaining('no user or channel "@nobody"') });
  const { code, output } = await recover(takenOver.id);
  expect(code, output).toBe(0);
  const [kept, undone] = output.split('restrictions that are undone:');
  const removed = [bo, cleo, invited, gone].map(({ handle }) => `@${handle}`).join(', ');
  expect(kept).toContain(
    `"The <Committee>" (${club.id}): removal of ${removed}; ban of @${bo.handle}; demotion of @${dan.handle}; stricter rule`,
  );
  expect(kept).toContain(`(${suspended.id}): suspension`);
  expect(kept).toContain(`(${deleted.id}): deletion`);
  expect(undone).toContain(`(${takenOver.id}): deletion`);

  const system = await startWholeSystem({ data: copy });
  onTestFinished(() => system.stop());
  await system.caughtUp();
  const there = ({ handle, token }: Member) => userClient(system.urls[0], handle, token);
  const roles = [ada, bo, cleo, dan, invited, gone, back].map(async (user) => (await club.read(there(user), 'viewerRole'))?.viewerRole);
  expect(await Promise.all(roles)).toEqual(['MANAGER', 'BANNED', 'NONE', 'MEMBER', 'NONE', 'NONE', 'MEMBER']);
  expect(await club.read(there(ada), 'posting')).toEqual({ posting: 'MANAGERS' });
  expect(await suspended.read(there(site.mod), 'status suspendedBy')).toEqual({ status: 'SUSPENDED', suspendedBy: 'mod' });
  expect(await deleted.read(there(deleted.ann), 'status')).toBeNull();
  expect(await restored.read(there(restored.ann), 'status')).toEqual({ status: 'ACTIVE' });
  expect(await takenOver.read(there(takenOver.ann), 'status')).toEqual({ status: 'ACTIVE' });
  expect(await there(site.mod2).ask('{ viewerRole }')).toEqual({ viewerRole: null });

  const users = '{ edges { node { handle } } }';
  const found = await there(ada).ask(`{ viewer { followers ${users} } blockedUsers ${users} mutedUsers ${users}
    conversation(id: "${group}") { others { handle } } restoredChannels { channels { id } } }`);
  expect([found.viewer.followers, found.blockedUsers, found.mutedUsers].map(handlesOf)).toEqual([[dan.handle], [bo.handle], [gone.handle]]);
  expect(new Set(found.conversation.others)).toEqual(new Set([{ handle: dan.handle }, { handle: back.handle }]));
  expect(await there(gone).ask('{ conversations { edges { cursor } } }')).toEqual({ conversations: { edges: [] } });

  const noticeOf = async (user: Member) => (await there(user).ask('{ restoredChannels { channels { id } } }')).restoredChannels;
  await there(ada).ask('mutation { createChannel(input: { name: "New", access: APPROVAL }) { position } }');
  expect(await Promise.all([ada, dan, takenOver.manager].map(noticeOf))).toEqual([{ channels: [{ id: club.id }] }, null, null]);
  await system.runOperation({ job: 'allow-outbound', arguments: { force: true } }, quietOperation);
  const resumedAt = await eventually(() => system.services.settings.current(rewinds).at(-1)?.resumedAt, 'the site has resumed');
  const { id: viewerId } = (await there(ada).ask('{ viewer { id } }')).viewer;
  const noticeAfter = (ms: number) =>
    findRestoredChannels({ viewerId, services: { ...system.services, clock: { now: () => resumedAt + ms } } } as never);
  expect([await noticeAfter(limits.restoreNoticeMs), await noticeAfter(limits.restoreNoticeMs + 1)]).toEqual([expect.anything(), null]);

  const verified = await run('verify', '--data', copy);
  expect(verified.code, verified.output).toBe(0);
});
