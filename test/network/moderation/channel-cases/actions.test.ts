import { expect, test } from 'vitest';
import { password } from '../../../support/lived-in/people.ts';
import { quietOperation, type Member } from '../../../support/moderated-site.ts';
import { caseOf, decide, handles, noticesOf, replaceManagers, report, useChannelSite } from './channel-site.ts';

const { site, join, openClub, asProduct, joinAsModerator } = useChannelSite();

const logOf = async (id: string) => (await caseOf(site.mod2, id, 'history { by words channel { measures manager } }')).history;
const entry = (by: string | null, measure: string, manager: string | null = null, words = '') => ({
  by,
  words,
  channel: { measures: [measure], manager },
});
const appeal = (by: Member, id: string, decisionId: string) =>
  by.act('appeal', `channelId: "${id}" decisionId: "${decisionId}" words: "Unfair"`);
const answer = (by: Member, id: string, decisionId: string, granted = true) =>
  by.act('answerAppeal', `channelId: "${id}" decisionId: "${decisionId}" granted: ${granted}`);

test('staff replace the managers of a private channel with a member, and cannot get in that way', { tags: 'journey' }, async () => {
  const { id, manager, ann, ben, outsider, setRole, act, read, post, page, roleOf } = await openClub('APPROVAL');
  await setRole(ann, 'MANAGER');
  await post(manager, 'Secret');
  for (const user of [outsider, site.mod]) await act(user, 'joinChannel');
  for (const user of [outsider, site.mod]) expect(await replaceManagers(site.mod, id, user)).toBe('user-not-in-channel');
  expect([await replaceManagers(manager, id, ben), await logOf(id)]).toEqual(['FORBIDDEN', []]);
  const candidates = async () => handles((await caseOf(site.mod, id, 'candidates { handle }')).candidates);
  expect(await candidates()).toEqual([]);
  for (const role of ['INVITED', 'NONE']) await manager.act('setChannelRole', `id: "${id}" user: "${outsider.handle}" role: ${role}`);
  await outsider.act('report', `channelId: "${id}" reason: "Spam"`);
  expect(await candidates()).toEqual(handles([manager, ann, ben]));

  for (const _ of ['first attempt', 'retry'])
    expect(await replaceManagers(site.mod, id, ben, 'words: "Spam" commandId: "once"')).toBe('ok');
  expect(await Promise.all([manager, ann, ben].map(roleOf))).toEqual(['MEMBER', 'MEMBER', 'MANAGER']);
  expect([await read(ben, 'viewerIsOwner'), await page(site.mod)]).toEqual([{ viewerIsOwner: true }, []]);
  expect(await logOf(id)).toEqual([entry('mod', 'REPLACE_MANAGERS', ben.handle, 'Spam')]);
  for (const user of [manager, ann, ben]) {
    expect(await noticesOf(user, 'by words')).toEqual([{ by: null, words: 'Spam' }]);
    const unread = () => user.ask('{ count: unreadStanding }');
    expect(await unread()).toEqual({ count: 1 });
    await user.ask('mutation { markStandingRead { position } }');
    expect(await unread()).toEqual({ count: 0 });
  }
  await decide(site.mod, id, 'SUSPEND');
  expect([(await noticesOf(manager, 'id')).length, (await noticesOf(ben, 'id')).length]).toEqual([1, 2]);
});

test('a moderator cannot take a channel from other staff, or take a private one for themselves', async () => {
  const { id, ann, manager, setRole, act } = await openClub('INVITATION');
  await setRole(site.mod, 'INVITED');
  await act(site.mod, 'joinChannel');
  expect(await replaceManagers(site.mod, id, site.mod)).toBe('operators-only');
  await site.root.act('setModerator', `handle: "${manager.handle}" moderator: true`);
  const attempts = [
    await replaceManagers(site.mod, id, ann),
    await decide(site.mod, id, 'CLEAR_PROFILE'),
    await decide(site.mod, id, 'DELETE'),
  ];
  expect(attempts).toEqual(Array(3).fill('operators-only'));
  expect([await decide(site.mod, id, 'SUSPEND'), await replaceManagers(site.root, id, ann)]).toEqual(['ok', 'ok']);
});

test('staff take over an open channel from which they were banned, even while it is suspended', async () => {
  const { id, manager, outsider, setRole, roleOf } = await openClub('OPEN');
  const admin = await join();
  await setRole(admin, 'BANNED');
  await site.root.act('setModerator', `handle: "${admin.handle}" moderator: true`);
  await decide(admin, id, 'SUSPEND');
  expect(await replaceManagers(admin, id, outsider)).toBe('user-not-in-channel');
  expect([await replaceManagers(admin, id, admin), await decide(admin, id, 'RESTORE')]).toEqual(['ok', 'ok']);
  expect([await roleOf(admin), await roleOf(manager)]).toEqual(['MANAGER', 'MEMBER']);
});

test('staff clear and delete a suspended channel without members, and the actions of a server key are logged too', async () => {
  const id = await asProduct('createChannel', 'name: "Insult" description: "Slur" access: INVITATION');
  for (const suspended of [true, false, true]) await asProduct('suspendChannel', `id: "${id}" suspended: ${suspended}`);
  for (const invalid of ['DELETE, SUSPEND', 'REPLACE_MANAGERS', 'APPOINT_MANAGER', 'SUSPEND, RESTORE'])
    expect(await decide(site.mod, id, invalid)).toBe('BAD_USER_INPUT');
  await decide(site.mod, id, 'CLEAR_PROFILE, SUSPEND');
  expect(await caseOf(site.mod, id, 'name description')).toEqual({ name: `Channel ${id.slice(0, 6)}`, description: '' });
  for (const _ of ['first attempt', 'retry']) expect(await decide(site.root, id, 'DELETE', 'commandId: "once"')).toBe('ok');
  expect(await site.mod.ask(`{ channel(id: "${id}") { id } }`)).toEqual({ channel: null });
  const byKey = ['SUSPEND', 'RESTORE', 'SUSPEND'].map((measure) => entry(null, measure));
  expect(await logOf(id)).toEqual([entry('root', 'DELETE'), entry('mod', 'CLEAR_PROFILE'), ...byKey]);
});

test('the managers of a deleted channel learn which one it was', async () => {
  const { id, manager } = await openClub('INVITATION');
  await decide(site.mod, id, 'DELETE', 'rule: "No spam"');
  expect(await noticesOf(manager, 'rule appealable channel { name measures }')).toEqual([
    { rule: 'No spam', appealable: false, channel: { name: 'The <Committee>', measures: ['DELETE'] } },
  ]);
});

test('suspendChannel and the appointment of a missing manager are logged', async () => {
  const { id, manager, ann, act, setRole, read, roleOf } = await openClub('APPROVAL');
  for (const suspended of [true, true]) await act(site.mod, 'suspendChannel', `suspended: ${suspended}`);
  expect(await read(site.mod, 'suspendedBy')).toEqual({ suspendedBy: 'mod' });
  await act(site.mod, 'suspendChannel', 'suspended: false');
  await manager.act('deleteAccount', `password: "${password}"`);
  await setRole(ann, 'MANAGER', site.mod);
  expect(await roleOf(ann)).toBe('MANAGER');
  expect(await logOf(id)).toEqual([entry('mod', 'APPOINT_MANAGER', ann.handle), entry('mod', 'RESTORE'), entry('mod', 'SUSPEND')]);
});

test('a present manager appeals a suspension once, and an appeal that other staff uphold restores the channel', async () => {
  const { id, manager, ann, ben, setRole, act, read } = await openClub('APPROVAL');
  const managing = await joinAsModerator();
  await setRole(managing, 'INVITED');
  await act(managing, 'joinChannel');
  for (const user of [ann, managing]) await setRole(user, 'MANAGER');
  await act(site.mod, 'suspendChannel');
  await act(ann, 'leaveChannel');
  const [{ decisionId, appealable }] = await noticesOf(manager, 'decisionId appealable');
  expect([appealable, await noticesOf(ann, 'appealable')]).toEqual([true, [{ appealable: false }]]);
  const appeals = [];
  for (const user of [ann, ben, manager, managing]) appeals.push(await appeal(user, id, decisionId));
  expect(appeals).toEqual(['cannot-appeal', 'cannot-appeal', 'ok', 'cannot-appeal']);

  const open = async (viewer: Member) => [
    (await viewer.ask('{ moderation { appeals { by viewerMayDecide } } }')).moderation.appeals,
    (await caseOf(viewer, id, 'appeals { by viewerMayDecide }')).appeals,
  ];
  const shown = [{ by: manager.handle, viewerMayDecide: true }];
  expect([await open(site.mod2), await open(managing)]).toEqual([
    [shown, shown],
    [[], []],
  ]);
  expect((await caseOf(managing, id, 'history { by }')).history).toEqual([{ by: null }, { by: null }]);
  await act(managing, 'leaveChannel');
  expect([
    await answer(managing, id, decisionId),
    await decide(managing, id, 'RESTORE'),
    await act(managing, 'suspendChannel', 'suspended: false'),
  ]).toEqual(Array(3).fill('manages-channel'));
  expect([await answer(site.mod, id, decisionId), await answer(site.mod2, id, decisionId)]).toEqual(['own-decision', 'ok']);
  expect(await read(ben, 'status')).toEqual({ status: 'ACTIVE' });
  expect(await noticesOf(manager, 'kind appeal')).toEqual([
    { kind: 'APPEAL_GRANTED', appeal: null },
    { kind: 'APPEAL', appeal: null },
    { kind: 'DECISION', appeal: 'GRANTED' },
  ]);
});

test('the suspension of a server key can be appealed, and a rejected appeal changes nothing', async () => {
  const { id, manager, read } = await openClub('OPEN');
  await asProduct('suspendChannel', `id: "${id}"`);
  const [{ decisionId }] = await noticesOf(manager, 'decisionId');
  expect([await appeal(manager, id, decisionId), await answer(site.mod, id, decisionId, false)]).toEqual(['ok', 'ok']);
  expect(await read(manager, 'status')).toEqual({ status: 'SUSPENDED' });
});

test('the public list omits a channel while all its managers are limited, suspended or deleted, also after a replay', async () => {
  const { id, manager, ann, ben, outsider, setRole } = await openClub('OPEN');
  const unmanaged = await asProduct('createChannel', 'name: "News" access: OPEN');
  const listOf = async (viewer: Member, list = 'ALL'): Promise<string[]> =>
    (await viewer.ask(`{ channels(list: ${list}, first: 100) { edges { node { id } } } }`)).channels.edges.map(
      ({ node }: { node: { id: string } }) => node.id,
    );
  const isListed = async () => (await listOf(outsider)).includes(id);
  async function moderate({ handle }: Member, measure: string) {
    const { moderation } = await site.mod.ask(`{ moderation { case(handle: "${handle}") { person { lastDecision } } } }`);
    const seen = JSON.stringify(moderation.case.person.lastDecision);
    expect(await site.mod.act('decide', `handle: "${handle}" measures: [${measure}] words: "Spam" seen: ${seen}`)).toBe('ok');
    return isListed();
  }
  await setRole(ann, 'MANAGER');
  expect([await moderate(manager, 'LIMIT'), await moderate(ann, 'SUSPEND'), await moderate(ann, 'RESTORE')]).toEqual([true, false, true]);
  await site.system.runOperation({ job: 'delete-user', arguments: { handle: ann.handle } }, quietOperation);
  await site.system.caughtUp();
  expect([await isListed(), await listOf(ben, 'JOINED'), await listOf(site.mod)]).toEqual([false, [id], expect.arrayContaining([id])]);

  const before = await listOf(outsider);
  expect(await manager.act('createChannel', 'name: "Spam" access: OPEN')).toBe('ok');
  expect([await listOf(outsider), before[0]]).toEqual([before, unmanaged]);
  await site.system.runOperation({ job: 'replay', arguments: { force: true } }, quietOperation);
  expect(await listOf(outsider)).toEqual(before);
  await replaceManagers(site.mod, id, ben);
  expect(await isListed()).toBe(true);
});

test("a report reveals a private channel's members only to other staff, and only if its author has been a member", async () => {
  const { id, ann, outsider, act } = await openClub('APPROVAL');
  await act(outsider, 'joinChannel');
  expect(await report(outsider, id)).toBe('ok');
  const countFor = async (user: typeof ann) => (await caseOf(user, id, 'candidates { handle }')).candidates.length;
  expect(await report(site.mod, id)).toBe('ok');
  expect([await countFor(site.mod), await countFor(site.root)]).toEqual([0, 0]);
  await site.root.act('setModerator', `handle: "${ann.handle}" moderator: true`);
  await ann.act('leaveChannel', `id: "${id}"`);
  expect(await report(ann, id)).toBe('ok');
  expect([await countFor(ann), await countFor(site.root)]).toEqual([0, 2]);
});

test('a moderator is told why they cannot manage a private channel themselves', async () => {
  const { id, ann } = await openClub('INVITATION');
  await site.root.act('setModerator', `handle: "${ann.handle}" moderator: true`);
  const input = `id: "${id}" measures: [REPLACE_MANAGERS] manager: "${ann.handle}"`;
  const { it } = await ann.ask(`mutation { it: decideChannel(input: { ${input} }) { userErrors { code message } } }`);
  expect(it.userErrors).toEqual([{ code: 'operators-only', message: expect.stringContaining('manager of a private channel') }]);
});

test('only the members of a channel are told that staff have deleted it', async () => {
  const { id, ann, ben, outsider, act } = await openClub('INVITATION');
  const toldTo = async (user: typeof ann) => (await user.ask('{ deletedChannels { id name } }')).deletedChannels;
  await act(ben, 'leaveChannel');
  expect(await decide(site.mod, id, 'DELETE')).toBe('ok');
  expect(await Promise.all([ann, ben, outsider].map(toldTo))).toEqual([[{ id, name: 'The <Committee>' }], [], []]);
});
