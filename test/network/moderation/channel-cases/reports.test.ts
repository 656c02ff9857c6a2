import { afterAll, beforeAll, expect, test } from 'vitest';
import { userStreamOf, type UserId } from '../../../../src/events/ids.ts';
import { getEvents, getPage } from '../../../support/event-feed.ts';
import { download } from '../../../support/images.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { checkedErasure } from '../../../support/redacted-copy.ts';
import { startSmtpServer, type SmtpServer } from '../../../support/smtp-server.ts';
import { caseOf, decide, handles, replaceManagers, report, useChannelSite } from './channel-site.ts';

const settings = { publicUrl: 'https://starling.example' };
let smtp: SmtpServer;
beforeAll(async () => {
  smtp = await startSmtpServer();
  Object.assign(settings, smtp.settings);
});
afterAll(() => smtp?.stop());
const { site, join, openClub, joinAsModerator } = useChannelSite(settings);

const queueOf = async (viewer = site.mod): Promise<string[]> =>
  (await viewer.ask('{ moderation { channelCases(first: 100) { id } } }')).moderation.channelCases.map(({ id }: { id: string }) => id);

test('invited, declining and removed users can report an unlisted channel, and the case names who invited them', async () => {
  const { id, manager, ann, ben, outsider, setRole, act } = await openClub('INVITATION');
  const [invited, declining] = [await join(), await join()];
  await setRole(ann, 'MANAGER');
  await setRole(invited, 'INVITED');
  await setRole(declining, 'INVITED', ann);
  await act(declining, 'leaveChannel');
  await setRole(ben, 'BANNED');
  await setRole(outsider, 'BANNED');
  const results = [];
  for (const user of [invited, declining, ben, outsider]) results.push(await report(user, id));
  expect(results).toEqual(['ok', 'ok', 'ok', 'channel-not-found']);
  expect(await ann.act('report', `channelId: "${id}" handle: "mod" reason: "Abuse"`)).toBe('BAD_USER_INPUT');

  expect((await queueOf()).filter((each) => each === id)).toEqual([id]);
  expect(await caseOf(site.mod, id, 'managers { handle } reports { by invitedBy }')).toEqual({
    managers: [{ handle: manager.handle }, { handle: ann.handle }],
    reports: [
      { by: invited.handle, invitedBy: manager.handle },
      { by: declining.handle, invitedBy: ann.handle },
      { by: ben.handle, invitedBy: manager.handle },
    ],
  });
  await expect(caseOf(manager, id, 'name')).rejects.toThrow();
});

test('renaming, deleting and erasing a reported channel hide neither its profile nor its managers', async () => {
  const { id, manager, outsider, act } = await openClub('OPEN');
  const picture = await manager.upload('avatar');
  expect(await act(manager, 'updateChannel', `name: "<insult>" description: "<slur>" picture: "${picture.id}"`)).toBe('ok');
  await report(outsider, id);
  await act(manager, 'updateChannel', 'name: "<kittens>" description: "" picture: null');
  await act(manager, 'deleteChannel');
  const found = await caseOf(site.mod, id, 'status formerManagers { handle } profiles { name bio avatar { url } }');
  expect(found).toMatchObject({ status: 'DELETED', profiles: [{ name: '<insult>', bio: '<slur>' }] });
  expect(handles(found.formerManagers)).toEqual([manager.handle]);
  const { pathname, search } = new URL(found.profiles[0].avatar.url);
  expect((await download(site.system.urls[0] + pathname + search)).status).toBe(200);

  async function spared() {
    const { commits } = await checkedErasure(site.system);
    return JSON.stringify(commits.filter(({ stream }) => stream === userStreamOf(id as UserId))).match(/(?<=<)\w+(?=>)/g) ?? [];
  }
  expect(await spared()).toEqual(['insult', 'slur']);
  expect([await decide(site.mod, id, 'SUSPEND'), await decide(site.mod, id, '')]).toEqual(['channel-not-found', 'ok']);
  expect([await spared(), await queueOf()]).toEqual([[], expect.not.arrayContaining([id])]);
});

test('a decision holds the profile while it can be appealed, and a deletion holds nothing', async () => {
  const [cleared, deleted] = [await openClub('OPEN'), await openClub('OPEN')];
  for (const { id, ann } of [cleared, deleted]) await report(ann, id);
  await decide(site.mod, cleared.id, 'CLEAR_PROFILE');
  await decide(site.mod, deleted.id, 'DELETE');
  const holds = (await checkedErasure(site.system)).plan.holds();
  const kindsOf = ({ id }: { id: string }) => holds.filter(({ userId }) => userId === id).map(({ kind }) => kind);
  expect([kindsOf(cleared), kindsOf(deleted)]).toEqual([['appeal-period'], []]);
  const fields = 'history { profiles { name } }';
  expect(await caseOf(site.mod2, cleared.id, fields)).toEqual({ history: [{ profiles: [{ name: 'The <Committee>' }] }] });
  expect(await cleared.manager.ask(`{ standing { ${fields} } }`)).toEqual({
    standing: { history: [{ profiles: [] }] },
  });
});

test('staff never read or close reports from their time as a manager, but a later promotion hides none for good', async () => {
  const { id, ann, ben, setRole, act } = await openClub('OPEN');
  const moderator = await joinAsModerator();
  const reportersFor = async (viewer = moderator) => (await caseOf(viewer, id, 'reports { handle: by }')).reports;
  await act(moderator, 'joinChannel');
  await report(ann, id);
  await setRole(moderator, 'MANAGER');
  await report(ben, id);
  expect([await reportersFor(), await queueOf(moderator)]).toEqual([[], expect.not.arrayContaining([id])]);
  expect((await caseOf(moderator, id, 'profiles { name }')).profiles).toEqual([]);
  expect(await decide(moderator, id, '')).toBe('manages-channel');

  await act(moderator, 'leaveChannel');
  expect(handles(await reportersFor())).toEqual([ann.handle]);
  await decide(moderator, id, '');
  expect(handles(await reportersFor(site.mod))).toEqual([ben.handle]);
});

test('staff, managers and reporters are emailed, and a dismissal is kept from the managers', async () => {
  const { id, manager, ann, ben, setRole, act } = await openClub('OPEN');
  const [reviewer, managing] = [await joinAsModerator(), await joinAsModerator()];
  await act(managing, 'joinChannel');
  await setRole(managing, 'MANAGER');
  const address = ({ handle }: { handle: string }) => `${handle}@example.org`;
  for (const user of [reviewer, managing, manager, ann, ben])
    await smtp.addConfirmedAddress(site.system.urls[0], user.token, address(user));
  await report(ann, id);
  expect((await smtp.next(address(reviewer))).links).toEqual(['https://starling.example/moderation']);
  await decide(reviewer, id, '');
  await smtp.next(address(ann));
  expect(await caseOf(managing, id, 'history { kind }')).toEqual({ history: [] });

  await decide(reviewer, id, 'REPLACE_MANAGERS, SUSPEND', `manager: "${ben.handle}" words: "Too much spam."`);
  for (const user of [manager, managing, ben]) {
    const { subject, text } = await smtp.next(address(user));
    expect(subject).toContain('Channel managers replaced · Channel suspended');
    expect(text).toMatch(/The <Committee>[^]*Too much spam/);
    expect([text.includes('You can appeal'), text.includes(reviewer.handle)]).toEqual([user === ben, false]);
  }
});

test('queries that leave out channels and the event feed get nothing about their cases, and the command line names the channel', async () => {
  const { id, manager, ann, ben } = await openClub('APPROVAL');
  const [url] = site.system.urls;
  const standing =
    '{ unreadStanding(includeChannels: false) standing(includeChannels: false) { history { handle } unread { id } reports { handle } } }';
  const existing = () =>
    Promise.all([
      site.mod2.ask(
        '{ moderation { waiting(includeChannels: false) cases { person { handle } } appeals(includeChannels: false) { at } record(includeChannels: false) { id handle measures } } }',
      ),
      manager.ask(standing),
      ann.ask(standing),
    ]);
  const [before, { next: after }] = [await existing(), await getPage(url, { after: 'now' })];
  await report(ann, id);
  await replaceManagers(site.mod, id, manager);
  await decide(site.mod, id, 'SUSPEND');
  const [{ decisionId }] = (await caseOf(site.mod, id, 'history { decisionId }')).history;
  expect(await manager.act('appeal', `channelId: "${id}" decisionId: "${decisionId}" words: "Unfair"`)).toBe('ok');
  await report(ben, id);
  await report(ann, id);
  const list = { job: 'list-reports', arguments: { onlyOpen: true, count: 1 } } as const;
  const { reports } = (await site.system.runOperation(list, quietOperation)) as { reports: [{ id: string }] };
  expect(reports).toMatchObject([{ user: null, channel: { id, name: 'The <Committee>' } }]);
  await site.system.runOperation({ job: 'close-report', arguments: { id: reports[0].id } }, quietOperation);
  await site.system.caughtUp();

  expect(await existing()).toEqual(before);
  expect((await getEvents(url, { after })).map(({ type }) => type)).toEqual(['channel.suspended']);
  const asked = await ann.ask('{ unreadStanding standing { reports { outcome channel { name } } } }');
  const channel = { name: 'The <Committee>' };
  expect(asked).toEqual({
    unreadStanding: 2,
    standing: {
      reports: [
        { outcome: 'CLOSED', channel },
        { outcome: 'ACTED', channel },
      ],
    },
  });
  const { moderation } = await site.mod2.ask('{ moderation { record(first: 2) { kind channel { id } } } }');
  expect(moderation.record).toEqual(['REPORT_CLOSED', 'APPEAL'].map((kind) => ({ kind, channel: { id } })));
});
