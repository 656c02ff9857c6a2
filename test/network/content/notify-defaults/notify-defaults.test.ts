import { expect, onTestFinished, test, vi } from 'vitest';
import { advanceReverts } from '../../../../src/network/content/channel-log/revert/run.ts';
import { enrollBatch } from '../../../../src/network/content/default-channels/enroll.ts';
import { jobs } from '../../../../src/network/content/notify-defaults/jobs.ts';
import { initializeBatch } from '../../../../src/network/content/notify-defaults/service.ts';
import type { PeriodicJob } from '../../../../src/network/model/jobs/job.ts';
import { gql } from '../../../support/graphql-client.ts';
import { password } from '../../../support/lived-in/people.ts';
import { quietOperation, type Member } from '../../../support/moderated-site.ts';
import { runOnce } from '../../../support/run-job.ts';
import { serverKey } from '../../../support/server-api.ts';
import { userClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { createLink, useLink } from '../channel-links/links.ts';
import { useClubSite } from '../channels/club-site.ts';

const { site, join, openClub } = useClubSite({ serverKeys: serverKey });

type Reader = Pick<Member, 'ask'>;

const server = { ask: (query: string) => gql(site.system.urls[0], query, {}, serverKey) };

/** The texts of the posts in a channel that the user was notified about, newest first. */
async function newsOf(user: Reader, id: string): Promise<string[]> {
  const { notifications } = await user.ask('{ notifications(kinds: [POST]) { edges { node { post { text channel { id } } } } } }');
  const posts = notifications.edges.map(({ node }: { node: { post: object } }) => node.post) as { text: string; channel: { id: string } }[];
  return posts.filter(({ channel }) => channel.id === id).map(({ text }) => text);
}

const newsOfAll = (users: readonly Reader[], id: string) => Promise.all(users.map((user) => newsOf(user, id)));

/** The channels that `act` creates have no default, like those from before there were any. */
async function beforeUpgrade<T>(act: () => Promise<T>): Promise<T> {
  const { commands } = site.system.services;
  const send = commands.send.bind(commands);
  const older = vi.spyOn(commands, 'send').mockImplementation((userId, command, options) => {
    if (command.type !== 'CreateChannel') return send(userId, command, options);
    const { notifyDefault: _, ...rest } = command;
    return send(userId, rest, options);
  });
  return act().finally(() => older.mockRestore());
}

test('news notifies by default, and a change spares those who chose for themselves', { tags: 'journey' }, async () => {
  const { id, manager, ann, ben, outsider, act, read, post } = await openClub('OPEN', 'posting: MANAGERS');
  await act(outsider, 'joinChannel');
  await act(ann, 'setChannelOptions', 'notify: false');
  await act(ben, 'setChannelOptions', 'notify: true');
  const { position } = (await outsider.ask('{ homeTimeline { pageInfo { position } } }')).homeTimeline.pageInfo;
  const live = outsider.listen<{ node: object }>(`notifications(since: "${position}") { node { post { text } } }`);
  await post(manager, 'Flood');
  expect(await newsOfAll([ann, ben, outsider], id)).toEqual([[], ['Flood'], ['Flood']]);
  await expect.poll(() => live.entries).toHaveLength(1);

  expect(await act(ann, 'updateChannel', 'notifyDefault: OFF')).toBe('not-a-channel-manager');
  await act(manager, 'updateChannel', 'notifyDefault: OFF');
  await post(manager, 'Chatter');
  expect(await read(outsider, 'notifyDefault viewerOptions { notify }')).toEqual({
    notifyDefault: 'OFF',
    viewerOptions: { notify: false },
  });
  await act(manager, 'updateChannel', 'notifyDefault: ON');
  await post(manager, 'Dry');
  expect(await newsOfAll([ann, ben, outsider], id)).toEqual([[], ['Dry', 'Chatter', 'Flood'], ['Dry']]);
  await expect.poll(() => live.entries).toEqual(['Flood', 'Dry'].map((text) => ({ node: { post: { text } } })));
});

test('the default is off in an open channel in which everyone posts, unless its creator wants it', async () => {
  const [plain, wanted, quiet] = [
    await openClub('OPEN'),
    await openClub('OPEN', 'notifyDefault: ON'),
    await openClub('APPROVAL', 'notifyDefault: OFF'),
  ];
  const options = await Promise.all([plain, wanted, quiet].map(({ read, ann }) => read(ann, 'viewerOptions { notify }')));
  expect(options.map(({ viewerOptions }) => viewerOptions.notify)).toEqual([false, true, false]);
});

test('every way into a private channel turns it on, from the moment of joining', async () => {
  const { id, manager, ann, ben, outsider, act, setRole, post } = await openClub('APPROVAL');
  const [linked, added] = [await join(), await join()];
  await act(outsider, 'joinChannel');
  await post(manager, 'Before');
  await setRole(outsider, 'MEMBER');
  await useLink(linked, (await createLink(manager, id)).code);
  await server.ask(`mutation { setChannelRole(input: { id: "${id}" user: "${added.handle}" role: MEMBER }) { position } }`);
  const { it } = await site.root.ask('mutation { it: createChannel(input: { name: "Staff" access: INVITATION }) { channel { id } } }');
  const invited = await site.root.ask(
    `mutation { it: createInvitation(input: { channels: ["${it.channel.id}"] }) { invitation { code } } }`,
  );
  const input = `handle: "guest" password: "${password}" invitation: "${invited.it.invitation.code}"`;
  const { register } = await gql(site.system.urls[0], `mutation { register(input: { ${input} }) { token } }`);
  await site.root.post('Welcome', { channel: it.channel.id });
  await post(ben, 'After');
  expect(await newsOfAll([manager, outsider, linked, added], id)).toEqual(Array(4).fill(['After']));
  expect(await newsOf(ann, id)).toEqual(['After', 'Before']);
  expect(await newsOf(userClient(site.system.urls[0], 'guest', register.token), it.channel.id)).toEqual(['Welcome']);
});

test('a revert restores the default and the members, and an opt-out survives being added again', async () => {
  const { id, manager, ann, ben, outsider, act, setRole, read, post } = await openClub('APPROVAL');
  await act(outsider, 'joinChannel');
  await setRole(outsider, 'MANAGER');
  await act(ann, 'setChannelOptions', 'notify: false');
  for (const user of [ann, ben]) await setRole(user, 'NONE', outsider);
  await act(outsider, 'updateChannel', 'notifyDefault: OFF');
  expect((await read(manager, 'log(first: 1) { edges { node { action } } }')).log.edges).toEqual([
    { node: { action: 'NOTIFY_DEFAULT_CHANGED' } },
  ]);
  await act(manager, 'revertChannelActions', `manager: "${outsider.handle}" since: "${new Date(0).toISOString()}"`);
  while (await advanceReverts(site.system.services));
  await post(manager, 'Back');
  expect(await read(ann, 'viewerRole notifyDefault')).toEqual({ viewerRole: 'MEMBER', notifyDefault: 'ON' });
  expect(await newsOfAll([ann, ben], id)).toEqual([[], ['Back']]);
});

test('an upgrade turns it on for newcomers only, until a manager turns it on for all', async () => {
  const [job] = (await jobs(site.system.services, undefined as never)) as [PeriodicJob];
  const [news, forum] = await beforeUpgrade(async () => [await openClub('OPEN', 'posting: MANAGERS'), await openClub('OPEN')] as const);
  const { id, manager, ann, ben, outsider, act, read, post } = news;
  await act(ben, 'setChannelOptions', 'notify: false');
  expect(await read(ann, 'notifyDefault')).toEqual({ notifyDefault: 'OFF' });
  await runOnce(job);
  await act(site.mod, 'setDefaultChannel', 'isDefault: true');
  onTestFinished(async () => void (await act(site.mod, 'setDefaultChannel', 'isDefault: false')));
  const newcomer = await join();
  await act(site.mod, 'addExistingMembers');
  const isAdded = async () => !(await enrollBatch(site.system.services)) && (await news.roleOf(outsider)) === 'MEMBER';
  await eventually(isAdded, 'the existing members are added');
  await post(manager, 'Flood');
  expect([await read(ann, 'notifyDefault'), await forum.read(ann, 'notifyDefault')]).toEqual([
    { notifyDefault: 'NEW_MEMBERS' },
    { notifyDefault: 'OFF' },
  ]);
  expect(await newsOfAll([ann, ben, newcomer, outsider], id)).toEqual([[], [], ['Flood'], ['Flood']]);

  expect(JSON.stringify(await site.system.runOperation({ job: 'replay', arguments: {} }, quietOperation))).not.toMatch(
    /"outcome":"(?!equal)/,
  );
  expect(await newsOfAll([ann, newcomer], id)).toEqual([[], ['Flood']]);

  await act(manager, 'updateChannel', 'notifyDefault: ON');
  await post(manager, 'Dry');
  expect(await newsOfAll([ann, ben], id)).toEqual([['Dry'], []]);
});

test("a product's channels notify nobody unless it asks for that", async () => {
  const create = async (by: Reader, more = '') =>
    (await by.ask(`mutation { it: createChannel(input: { name: "Readers" access: INVITATION ${more} }) { channel { id } } }`)).it.channel
      .id as string;
  const { it } = await server.ask(
    'mutation { ensureUser(input: { externalId: "7" }) { position } it: createUserToken(input: { externalId: "7" }) { token } }',
  );
  const customer = userClient(site.system.urls[0], 'customer', it.token);
  const createAll = async (externalId: string) => [
    await create(server),
    await create(server, `externalId: "${externalId}"`),
    await create(customer),
  ];
  const ids = [...(await beforeUpgrade(() => createAll('old'))), ...(await createAll('new')), await create(server, 'notifyDefault: ON')];
  await initializeBatch(site.system.services);
  await site.system.caughtUp();
  const found = await Promise.all(
    ids.map(async (id) => (await server.ask(`{ channel(id: "${id}") { notifyDefault } }`)).channel.notifyDefault),
  );
  expect(found).toEqual([...Array(6).fill('OFF'), 'ON']);
});
