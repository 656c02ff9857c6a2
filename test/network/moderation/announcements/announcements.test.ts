import { createRestAPIClient, createStreamingAPIClient } from 'masto';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { appendAnnouncement } from '../../../support/announcements.ts';
import type { AnyData } from '../../../support/graphql-client.ts';
import { appAt } from '../../../support/mastodon-app.ts';
import { quietOperation, useModeratedSite, type Member } from '../../../support/moderated-site.ts';
import { userClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';

const { site, join } = useModeratedSite({ secondGateway: true });

const list = async (member = site.root) => (await member.ask('{ announcements { id text revision viewerDismissed } }')).announcements;
const edit = (id: string, revision: number, text: string, by = site.mod) =>
  by.act('editAnnouncement', `id: "${id}" revision: ${revision} text: "${text}"`);
const remove = (id: string, by = site.root) => by.act('removeAnnouncement', `id: "${id}"`);

async function publish(text: string, by = site.mod): Promise<string> {
  expect(await by.act('publishAnnouncement', `text: "${text}"`)).toBe('ok');
  return (await list())[0].id;
}

/** Subscribes on the other gateway. */
function watch({ handle, token }: Member) {
  const { entries } = userClient(site.system.urls[1], handle, token).listen<AnyData>(
    'announcementChanges { announcements { text viewerDismissed } }',
  );
  const shown = () =>
    entries
      .at(-1)
      ?.announcements.map((each: AnyData) => each.text + (each.viewerDismissed ? ' (dismissed)' : ''))
      .join();
  return (expected: string) => eventually(() => shown() === expected, `${handle} sees "${expected}"`);
}

afterEach(async () => {
  for (const { id } of await list()) await remove(id);
});

test('every member receives each change, and a dismissal applies to one member', { tags: 'journey' }, async () => {
  const ann = await join();
  const [annSees, bobSees] = [watch(ann), watch(await join())];
  await ann.act('block', 'handle: "mod"');
  await Promise.all([annSees(''), bobSees('')]);
  const id = await publish('Picnic');
  await Promise.all([annSees('Picnic'), bobSees('Picnic')]);
  await ann.act('dismissAnnouncement', `id: "${id}"`);
  await annSees('Picnic (dismissed)');
  await edit(id, 1, 'Party');
  await Promise.all([annSees('Party (dismissed)'), bobSees('Party')]);
  await remove(id);
  await Promise.all([annSees(''), bobSees('')]);
});

test('the moderation log names who acted, keeps no removed text, and sends them no notice', async () => {
  const log = async () => (await site.mod.ask('{ moderation { record(first: 2) { kind by words } } }')).moderation.record;
  const standing = () => site.mod.ask('{ unreadStanding standing { history { kind } } }');
  const before = await standing();
  const id = await publish('First');
  await edit(id, 1, 'Second', site.mod2);
  expect(await log()).toEqual([
    { kind: 'ANNOUNCEMENT_EDITED', by: 'mod2', words: 'Second' },
    { kind: 'ANNOUNCEMENT_PUBLISHED', by: 'mod', words: '' },
  ]);
  await remove(id);
  expect(await log()).toMatchObject([{ kind: 'ANNOUNCEMENT_REMOVED', by: 'root' }, { words: '' }]);
  expect(await standing()).toEqual(before);
});

test('retries have no second effect, and a concurrent edit is rejected', async () => {
  const send = (text = 'Once') => site.mod.act('publishAnnouncement', `text: "${text}" commandId: "once"`);
  expect(await Promise.all([send(), send()])).toEqual(['ok', 'ok']);
  expect(await send('Other')).toBe('command-id-reused');
  const [{ id }] = await list();
  expect([await edit(id, 1, 'A'), await edit(id, 1, 'A'), await edit(id, 1, 'B')]).toEqual(['ok', 'ok', 'announcement-changed']);
  expect([await remove(id), await remove(id), await send(), await edit(id, 2, 'C')]).toEqual(['ok', 'ok', 'ok', 'announcement-not-found']);
  expect(await list()).toEqual([]);
});

test('the limit holds for concurrent requests', async () => {
  const results = await Promise.all(
    Array.from({ length: limits.announcementsMax + 1 }, () => site.mod.act('publishAnnouncement', 'text: "Hi"')),
  );
  expect(results.filter((result) => result !== 'ok')).toEqual(['too-many-announcements']);
});

test.each([
  ['publish', 'announcement-empty', 'text: " "'],
  ['publish', 'BAD_USER_INPUT', `text: "${'a'.repeat(limits.announcementLengthMax + 1)}"`],
  ['publish', 'announcement-end-passed', 'text: "Late" endsAt: "2020-01-01T00:00:00Z"'],
  ['remove', 'announcement-not-found', 'id: "1"'],
  ['dismiss', 'announcement-not-found', 'id: "5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10"'],
])('%sAnnouncement reports %s', async (verb, code, input) => {
  expect(await site.mod.act(`${verb}Announcement`, input)).toBe(code);
});

test('only the staff sees an announcement that has ended, and can show it again', async () => {
  const id = await appendAnnouncement(site.system.node.log, (await site.mod.ask('{ viewer { id } }')).viewer.id, 'Over', { endsAt: 1 });
  expect((await site.mod.ask('{ moderation { endedAnnouncements { id } } }')).moderation.endedAnnouncements).toEqual([{ id }]);
  expect(await list()).toEqual([]);
  await edit(id, 1, 'Over');
  expect(await list()).toMatchObject([{ id }]);
});

test("an announcement outlasts its author's role and account", async () => {
  const id = await publish('Stays', site.mod2);
  await site.root.act('setModerator', 'handle: "mod2" moderator: false');
  const attempts = [site.mod2.act('publishAnnouncement', 'text: "Hi"'), edit(id, 1, 'Mine', site.mod2), remove(id, site.mod2)];
  expect(await Promise.all(attempts)).toEqual(['FORBIDDEN', 'FORBIDDEN', 'FORBIDDEN']);
  await site.system.runOperation({ job: 'delete-user', arguments: { handle: 'mod2' } }, quietOperation);
  expect(await list()).toMatchObject([{ text: 'Stays' }]);
});

test('a Mastodon app lists, dismisses and streams announcements', async () => {
  const [url] = site.system.urls;
  const { token: accessToken, app } = await join();
  const masto = createRestAPIClient({ url, accessToken });
  const id = await publish('<b>Ask</b> @root about #owls');
  const [shown] = await app.get('announcements');
  expect(shown).toMatchObject({
    content: expect.not.stringContaining('<b>'),
    read: false,
    mentions: [{ acct: 'root' }],
    tags: [{ name: 'owls' }],
  });
  expect(await appAt(url).get('announcements')).toEqual([]);
  await masto.v1.announcements.$select(shown.id).dismiss();
  expect(await masto.v1.announcements.list()).toMatchObject([{ read: true }]);

  const streaming = createStreamingAPIClient({ streamingApiUrl: url.replace('http', 'ws'), accessToken });
  onTestFinished(() => streaming.close());
  const events: AnyData[] = [];
  const collect = async () => {
    for await (const event of streaming.user.subscribe()) events.push(event);
  };
  void collect().catch(() => undefined);
  // The protocol does not confirm a subscription, so this edits until an edit arrives.
  let revision = 0;
  await eventually(async () => (await edit(id, ++revision, `Edit ${revision}`)) && events[0], 'an edit arrives');
  expect(events[0]).toMatchObject({ event: 'announcement', payload: { id: shown.id, read: true } });
  await remove(id);
  const removal = await eventually(() => events.find(({ event }) => event === 'announcement.delete'), 'the removal arrives');
  expect(String(removal.payload)).toBe(shown.id);
});
