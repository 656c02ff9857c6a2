import { hash } from 'node:crypto';
import { readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Command } from '../../src/actors/decider.ts';
import { savedSessionsName } from '../../src/operations/backup/saved-sessions.ts';
import { runCommand } from '../support/command-line.ts';
import { createTown } from '../../src/operations/demo/town.ts';
import { verifySystem } from '../../src/operations/verify/verify-system.ts';
import { logFolder, postgresFolder } from '../../src/platform/disk/data-directory.ts';
import { hashPassword } from '../../src/gateway/sessions/passwords.ts';
import { aboutSetting, accentSetting, coverSetting, defaultAbout } from '../../src/network/instance/about/settings.ts';
import { eventTypes } from '../../src/network/events.ts';
import { freshData } from '../support/fresh-data.ts';
import { linkPreviewsStream } from '../../src/network/content/link-previews/events.ts';
import { appendAnnouncement } from '../support/announcements.ts';
import { newApp } from '../support/oauth-app.ts';
import { gql } from '../support/graphql-client.ts';
import { signUp } from '../support/user-client.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { readAll } from '../support/whole-log.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { extensionStream } from '../../src/network/extension/rule/events.ts';
import { outboundStream } from '../../src/network/instance/outbound/events.ts';
import { upgradeExemptionStream } from '../../src/network/instance/rate-limits/events.ts';
import { conversationIdOf } from '../../src/network/messaging/direct-messages/events.ts';
import { recordAttempt } from '../../src/operations/erase/history.ts';
import { storeRemoteActor } from '../support/federation/remote-account.ts';
import { userIdOf, rewindsStream, type StreamName } from '../../src/events/ids.ts';
import { domainRulesStream } from '../../src/network/federation/stores/domains/events.ts';
import { serverIdentityStream } from '../../src/network/instance/members-only/federating.ts';
import { systemStreamsOf } from '../../src/operations/runtime/system-streams.ts';
import type { DomainEvent } from '../../src/events/event-types.ts';
import { deliveryProgressStream } from '../../src/network/federation/delivery/outbox/events.ts';
import { completeAdmissionsBefore } from '../../src/network/content/channel-admissions/complete.ts';
import { channelCreators } from '../../src/network/content/channels/setting.ts';
import { deriveChannelId } from '../../src/network/model/values/channel.ts';
import { postLength } from '../../src/network/content/post-length/setting.ts';
import { smallCommunity } from '../../src/network/instance/small-community/setting.ts';
import type { AccountKey } from '../../src/platform/handle.ts';

const quiet = { signal: new AbortController().signal, report: () => undefined };
const digestOf = (text: string) => hash('sha256', text, 'base64url');

/**
 * Each user exercises every feature. The first remains, the second is deleted, and the third is deleted while a report about them is open.
 */
const handles = ['june_moves', 'lukas_b', 'petes_chess'] as const;
const friend = 'mabel_1948';

/** The events of system streams that no other step causes. */
const otherSystemEvents: readonly [stream: string, event: DomainEvent][] = [
  ['migration-holds', { type: 'MigrationHoldsChanged', kind: 'row', subjects: ['key'], isHeld: true }],
  [upgradeExemptionStream, { type: 'UpgradeExemptionSet', exemptBefore: null }],
  [extensionStream, { type: 'RequiredExtensionChanged', name: null }],
  ['remembered-settings', { type: 'SettingRemembered', name: 'keepDays', value: '30', logId: 'other', location: '/srv/data' }],
  [outboundStream, { type: 'OutboundBlocked' }],
  [outboundStream, { type: 'SiteMovedAway' }],
  [outboundStream, { type: 'OutboundAllowed' }],
  [rewindsStream, { type: 'SiteRewound', cause: 'restore' }],
  [rewindsStream, { type: 'SiteResumed' }],
  [deliveryProgressStream, { type: 'RetractionsDelivered', until: 2, behind: [['down.example', 1]] }],
  [linkPreviewsStream, { type: 'LinkPreviewsSet', enabled: false }],
  [coverSetting.stream, { type: 'SiteCoverChanged', cover: null }],
  [accentSetting.stream, { type: 'SiteAccentChanged', color: '#b4552b' }],
  [smallCommunity.stream, { type: 'SmallCommunitySet', on: true }],
  ['reaction-emojis', { type: 'ReactionEmojisSet', emojis: ['👍', '🐦'] }],
  ['handle-changes', { type: 'HandleChangesSet', allowed: false }],
  ['default-channels', { type: 'DefaultChannelsSet', channelIds: [] }],
  [postLength.stream, { type: 'PostLengthSet', length: 2_000 }],
  ['media-per-post', { type: 'MediaPerPostSet', count: 10 }],
  [channelCreators.stream, { type: 'ChannelCreatorsSet', creators: 'EVERYONE' }],
];

test('data from every feature stays consistent through a backup, a restore and log copy --forget', async () => {
  const folder = await tempDir('life');
  const [file, data, copy] = [join(folder, 'backup'), join(folder, 'restored'), join(folder, 'copy')];
  let system: WholeSystem | undefined = await startWholeSystem({ secondGateway: true });
  onTestFinished(() => system?.stop());
  const stop = async () => void (await system!.stop().finally(() => (system = undefined)));
  const sql = (text: string) => system!.node.readSide!.database.query({ text });

  const [{ token }] = await signUp(system.urls[0], ...handles, friend);
  for (const handle of handles) await doEverything(system, handle);
  await addRemoteData(system);
  await readOlderChannelPost(system, token);
  await changeHandles(system);
  await system.setRegistration('INVITED');
  await system.runOperation({ job: 'set-operator', arguments: { handle: handles[0] } }, quiet);
  await eventually(async () => (await gql(system!.urls[0], '{ viewerRole }', {}, token)).viewerRole, 'the role arrives');
  await gql(system.urls[0], 'mutation { setSiteLogo(mediaId: null) { userErrors { code } } }', {}, token);
  await (await newApp(system.urls[0])).allow(token!);
  const { code } = (await system.runOperation({ job: 'create-invitation', arguments: { note: 'private_note' } }, quiet)) as {
    code: string;
  };
  await gql(
    system.urls[0],
    `mutation { register(input: { handle: "guest", password: "correct horse", invitation: "${code}" }) { token } }`,
  );
  await system.runOperation({ job: 'end-invitation', arguments: { code } }, quiet);
  for (const enabled of [true, false]) await system.runOperation({ job: 'members-only', arguments: { enabled } }, quiet);
  await system.runOperation({ job: 'seek-webhook', arguments: { to: 'now' } }, quiet);
  for (const [name, event] of otherSystemEvents) {
    const { log } = system.node;
    await log.append(name as StreamName, await log.head(name as StreamName), { time: Date.now(), events: [event] });
  }
  await extendRemoval(system);
  await recordAttempt(system.node, 0, quiet, () => Promise.reject(new Error('no space'))).catch(() => undefined);
  await system.runOperation({ job: 'erase', arguments: {} }, quiet);
  const used = new Set<string>((await readAll(system.node.log)).flatMap(({ events }) => events.map(({ type }) => type)));
  // Only redaction writes this event.
  used.add('EventErased');
  expect(Object.entries(eventTypes).flatMap(([type, { generation }]) => (generation >= 4 && !used.has(type) ? type : []))).toEqual([]);
  const before = await inspect(system, token);
  expect(before.faults).toEqual([]);
  expect(before.seen.user.privateNote).toBe('private_june_moves');
  expect(before.seen.channels.edges).toMatchObject([
    {
      node: {
        viewerRole: 'MANAGER',
        viewerActivity: { unreadCount: 1 },
        links: [{ code: 'kept' }],
        pinnedPosts: [{ text: 'private_june_moves' }],
      },
    },
  ]);
  await system.runOperation({ job: 'backup', arguments: { file } }, quiet);
  await stop();

  expect(await runCommand(['restore', file, '--data', data, '--log-level', 'warn'])).toBe(0);
  expect(await readFile(join(data, savedSessionsName), 'utf8')).not.toContain('@example');
  await rename(join(await freshData('empty'), postgresFolder), join(data, postgresFolder));
  system = await startWholeSystem({ secondGateway: true, data });
  expect(await inspect(system, token)).toEqual(before);
  await sql(`insert into starling.invitations values ('expired', '', 1, '{}', 0, 0)`);
  await stop();

  // `log copy` guarantees that the existing read models stay valid, so `verify` compares them with the copied log.
  expect(await runCommand(['log', 'copy', data, copy, '--forget', '--verify', '--log-level', 'warn'])).toBe(0);
  await rm(join(data, logFolder), { recursive: true });
  await rename(join(copy, logFolder), join(data, logFolder));
  system = await startWholeSystem({ secondGateway: true, data });
  expect.soft(await inspect(system, token)).toEqual(before);
  const remainingLog = JSON.stringify(await readAll(system.node.log));
  expect
    .soft([...new Set(remainingLog.match(/(?:said|private)_\w+/g))].toSorted())
    .toEqual(['private_june_moves', 'said_june_moves', 'said_petes_chess']);
  expect(handles.filter((handle) => remainingLog.includes(digestOf(handle)))).toEqual(['june_moves']);
  await eventually(
    async () => (await sql('select from starling.invitations')).length === 0,
    'the cleanup job deletes the expired invitation',
  );
});

/** No command causes this event, only `log repair --give-up`. */
async function extendRemoval({ node: { log } }: WholeSystem): Promise<void> {
  const [removal] = (await readAll(log)).flatMap(({ stream, events }) =>
    events.flatMap((event) => (event.type === 'PostRemoved' ? { stream, postId: event.postId } : [])),
  );
  const { stream, postId } = removal!;
  await log.append(stream, await log.head(stream), { time: Date.now(), events: [{ type: 'PostRemovalExtended', postId }] });
}

async function readOlderChannelPost(system: WholeSystem, token: string | undefined): Promise<void> {
  await system.caughtUp();
  // A job would otherwise complete the admissions at some point between two inspections.
  await completeAdmissionsBefore(system.services, Date.now() + 1);
  const id = deriveChannelId(handles[0], system.node.log.namespace);
  const { channel } = await gql(system.urls[0], `{ channel(id: "${id}") { posts(first: 2) { pageInfo { endCursor } } } }`, {}, token);
  const mark = `mutation { markChannelRead(input: { id: "${id}", upTo: "${channel.posts.pageInfo.endCursor}" }) { __typename } }`;
  await gql(system.urls[0], mark, {}, token);
}

async function inspect(system: WholeSystem, token: string | undefined) {
  await system.caughtUp();
  const { log, readSide } = system.node;
  const { faults, looked } = await verifySystem({ log, database: readSide!.database }, { sample: { users: 10, seed: 1 } }, quiet);
  expect(looked).toHaveProperty('read models');
  const query = `{ about { name } email { address } emailDigests mutedWords { word } filters { title keywords { keyword } } followedTags lists { title } standing { history { kind words } }
    user(handle: "${friend}") { privateNote }
    followed: user(handle: "${friend}") { viewerFollowOptions { notify hideReposts } }
    defaultQuotePolicy
    followedTopics
    channels(list: JOINED) { edges { node { name access viewerRole memberCount viewerActivity { unreadCount } links { code }
      pinnedPosts { text topics } posts { edges { node { text } } } } } }
    scheduledPosts { text scheduledAt failure { code } }
    announcements { text viewerDismissed }
    homeTimeline { edges { node { text visibility } } } notifications { edges { node { kind } } } }`;
  return { faults: faults.flatMap(({ examples }) => examples), seen: await gql(system.urls[1], query, {}, token) };
}

/** One member takes the name for which another has an unfinished claim, and forgets the name between. */
async function changeHandles({ node, urls }: WholeSystem): Promise<void> {
  const [renamer] = await signUp(urls[0], 'renamer', 'too_slow');
  const idOf = (name: string) => userIdOf(name as AccountKey, node.log.namespace);
  await node.commands.send(idOf('new.name'), { type: 'ClaimHandle', userId: idOf('too_slow'), version: 0, number: 1, isKey: false });
  for (const handle of ['between', 'new.name']) expect(await renamer.act('changeHandle', `handle: "${handle}"`)).toBeUndefined();
  expect(await renamer.act('forgetHandle', 'handle: "between"')).toBeUndefined();
}

/** The system does not federate, so nothing is sent. */
async function addRemoteData({ node }: WholeSystem): Promise<void> {
  const { say, idOf, newId, clock } = createTown(node, node.random, quiet.signal);
  const store = storeRemoteActor('bob', { bio: 'said_formerly' });
  const userId = userIdOf(store.handle, node.log.namespace);
  const execute = async (type: Command['type'], fields: object, sender = userId) =>
    expect((await node.commands.send(sender, { type, ...fields } as Command)).reply, type).toMatchObject({ outcome: 'accepted' });
  for (const version of [store, storeRemoteActor('bob')]) await execute('StoreRemoteActor', version);

  const poll = { options: ['tea', 'cake'], multiple: true, seconds: 3_600, endsAt: clock.now() + 3_600_000 } as const;
  const { post } = await say(friend, 'Which?', { poll });
  await execute('Vote', { ...post, choices: [0], isLate: false });
  await execute('Vote', { ...post, choices: [0, 1], isLate: false, addsChoice: true });
  const [postId, remote] = [newId(), { uri: 'https://remote.example/said_remotely', url: 'https://remote.example/' }];
  await execute('CreatePost', { postId, text: 'said_remotely', details: { remote, mentions: [friend] }, closed: false });
  const edit = { postId, text: 'said_remotely', asked: '', changesNothing: false, formerHandles: [friend], replacesPoll: true };
  await execute('EditPost', { ...edit, number: 1, details: { remote, poll } });
  await execute('EditPost', { ...edit, number: 2, details: { remote } });
  await execute('SetInteractionPolicy', { postId, policy: { reply: { allowed: [], onRequest: ['everybody'] } } });
  const [parent, quoting] = [{ postId, authorId: userId }, newId()];
  await execute(
    'CreatePost',
    { postId: quoting, text: 'Look', inReplyTo: parent, details: { quote: parent }, holdsQuote: true },
    idOf(friend),
  );
  await execute('ApproveQuote', { postId: quoting, authorId: idOf(friend), quotedId: postId });
  await execute('ApproveInteraction', { interaction: 'reply', postId: quoting, userId: idOf(friend), uri: remote.url });
  await execute('DetachReply', { postId: quoting });
  await execute('ExpirePost', { postId });
  await execute('MakeReport', { reportId: newId(), userId, reason: 'Spam', forward: true }, idOf(friend));
  for (const flag of [{ isSuspended: true }, {}] as const) await execute('StoreRemoteActor', { ...storeRemoteActor('bob'), ...flag });
  const reportId = newId();
  await execute('MakeReport', { reportId, userId: idOf(friend), reason: 'said_in_a_report' });
  await execute('PurgeReport', { reportId, isOpen: true });
  await execute('ApplyDomainMeasure', { measure: 'limit', byOperator: true });

  const [time, domain] = [clock.now(), 'spam.example'];
  await node.log.append(serverIdentityStream, 'no-stream', {
    time,
    events: [{ type: 'ServerKeyCreated', origin: 'https://starling.example', sealedKey: 'sealed' }],
  });
  await node.log.append(domainRulesStream, 'no-stream', {
    time,
    events: [
      { type: 'DomainRuleSet', domain, severity: 'suspend', rejectMedia: false, rejectReports: false, comment: '' },
      { type: 'DomainRuleRemoved', domain },
      { type: 'AllowListEnabled' },
      { type: 'AllowListDisabled' },
    ],
  });
}

/** The channel is deleted, unless it is the first user's. */
async function runChannel({ node }: WholeSystem, handle: (typeof handles)[number]): Promise<void> {
  const { idOf, newId } = createTown(node, node.random, quiet.signal);
  const [me, other, id] = [idOf(handle), idOf(friend), deriveChannelId(handle, node.log.namespace)];
  const execute = async (type: Command['type'], fields: object, sender = id) =>
    expect((await node.commands.send(sender, { type, ...fields } as Command)).reply, type).toMatchObject({ outcome: 'accepted' });
  const [secret, postId, removedId] = [`private_${handle}`, newId(), newId()];

  await execute('CreateChannel', {
    profile: { name: 'private_first_name' },
    access: 'APPROVAL',
    posting: 'MEMBERS',
    externalId: secret,
    managerId: me,
  });
  await execute('UpdateChannel', { by: me, profile: { name: secret, bio: secret }, access: 'INVITATION', notifyDefault: 'ON' });
  for (const member of [me, other]) await execute('FollowUser', { followeeId: id }, member);
  await execute('UseChannelInvitation', { userId: me });
  await execute('SetFollowOptions', { followeeId: id, notify: false }, me);
  await execute('SetChannelRole', { by: me, userId: other, role: 'MANAGER', absent: [], isWaiting: true, notifies: true });
  await execute('CreatePost', { postId, text: secret, channel: { id }, details: { topics: [`book:${secret}`] } }, me);
  await execute('PinChannelPost', { by: me, postId, pinned: true, deleted: [] });
  await execute('CreatePost', { postId: removedId, text: 'said_out_of_turn', channel: { id } }, other);
  await execute('RemoveChannelPost', { postId: removedId, managerId: me, byOperator: true, channelId: id, reason: secret }, other);
  for (const text of ['Read', 'Unread']) await execute('CreatePost', { postId: newId(), text, channel: { id } }, other);
  const asManager = { authority: 'MANAGER', by: me, channelId: id };
  const disputed = { postId: newId(), ...asManager, byOperator: true };
  await execute('CreatePost', { postId: disputed.postId, text: 'said_out_of_turn', channel: { id } }, other);
  for (const type of ['RemovePost', 'RestorePost', 'RemovePost', 'PurgePost'] as const) await execute(type, disputed, other);
  for (const locked of [true, false]) await execute('LockThread', { threadId: postId, ...asManager, locked });
  for (const userId of [other, me]) await execute('TransferChannel', { userId, ineligible: [] });
  await execute('SetChannelRole', { by: me, userId: other, role: 'BANNED', absent: [] });
  await execute('SetChannelRole', { by: me, userId: other, role: 'INVITED', absent: [], notifies: true });
  await execute('LeaveChannel', { userId: other, absent: [], byOperator: true, declines: true, senderId: me });
  await execute('AdmitToChannel', { userId: other, role: 'MEMBER' });
  const guest = `guest_${handle}`;
  await execute(
    'RegisterUser',
    { handle: guest, name: 'Guest', passwordHash: 'none', inviterId: me, privateChannelIds: [id] },
    idOf(guest),
  );
  for (const code of ['kept', 'revoked']) await execute('CreateChannelLink', { by: me, code, now: 0, expiresAt: Date.now() + 86_400_000 });
  await execute('UseChannelLink', { userId: other, code: 'kept' });
  await execute('PinChannelPost', { by: me, postId: removedId, pinned: true, deleted: [], logged: true });
  const revertId = newId();
  await execute('RequestChannelRevert', { revertId, managerId: other, since: 0, ineligible: [] });
  await execute('RevertChannelPin', { revertId, undoes: 1, postId: removedId, pinned: false, deleted: [] });
  await execute('AdvanceChannelRevert', { revertId, batches: 1, results: [] });
  await execute('RevokeChannelLink', { by: me, code: 'revoked' });
  for (const suspended of [true, false]) await execute('SuspendChannel', { suspended, byOperator: true });
  await execute('SuspendChannel', { suspended: true, byOperator: true });
  await execute('DeferAccountDeletion', { asOf: 1 });
  await execute('CancelAccountDeletion', { updatedAt: 2 });
  await execute('SuspendChannel', { suspended: false, byOperator: true });
  const narrowedId = newId();
  await execute('CreatePost', { postId: narrowedId, text: 'Once public' }, other);
  await execute('NarrowPost', { postId: narrowedId, visibility: 'followers', byOperator: true }, other);
  if (handle !== handles[0]) await execute('DeleteChannel', { by: me });
}

async function doEverything(system: WholeSystem, handle: (typeof handles)[number]): Promise<void> {
  const { node } = system;
  const { send, say, follow, idOf, newId, clock } = createTown(node, node.random, quiet.signal);
  const execute = async (type: Command['type'], fields: object = {}, sender: string = handle) =>
    expect([type, await send(sender, { type, ...fields } as Command).catch(String)]).toEqual([type, true]);
  const [me, other, publicText, secret, digest] = [idOf(handle), idOf(friend), `said_${handle}`, `private_${handle}`, digestOf(handle)];
  const later = clock.now() + 3_600_000;
  const { version: _, ...description } = defaultAbout;
  await aboutSetting.change(systemStreamsOf(node), ({ version }) =>
    version > 0 ? [] : [{ type: 'SiteDescribed', by: me, ...description, name: 'Harbour' }],
  );

  for (const [index, address] of ['private_former@example.org', '', `${secret}@example.org`].entries())
    await execute('RecordEmailAddress', { revision: index + 1, address, language: 'en', trustedSince: null, byOperator: true });
  await execute('ChooseEmailDigests', { enabled: true });
  const keyId = digestOf('key');
  await execute('AddPasskey', { keyId, credentialId: secret, publicKey: secret, domain: 'localhost', name: secret });
  await execute('RemovePasskey', { keyId });
  await execute('RecordOrigin', { digest });
  await execute('EndSession', { sessionId: digest });
  await execute('LinkIdentity', { identity: digest });
  await execute('UnlinkIdentity');
  await execute('LinkExternalId', { externalId: secret });
  await execute('MakeRecoveryCode', { codeHash: digest });

  await follow(handle, friend);
  await execute('SetFollowOptions', { followeeId: other, notify: true, hideReposts: true });
  await execute('AcceptNotificationSender', { senderId: other });
  const term = { seconds: 3_600, until: later };
  for (const type of ['MuteWord', 'UnmuteWord', 'MuteWord'] as const) await execute(type, { word: secret });
  for (const type of ['BlockDomain', 'UnblockDomain', 'BlockDomain'] as const) await execute(type, { domain: 'spam.example' });
  for (const type of ['FollowTag', 'UnfollowTag', 'FollowTag'] as const) await execute(type, { tag: secret });
  for (const type of ['AddAlias', 'RemoveAlias', 'AddAlias'] as const) await execute(type, { aliasId: other, handle: secret, uri: secret });
  for (const targetId of [other, null]) await execute('MoveAccount', { targetId });
  for (const text of [secret, '', secret]) await execute('SetPrivateNote', { otherId: other, text });
  for (const filterId of ['100000000000000001', '100000000000000002']) {
    const keywords = ['100000000000000003', '100000000000000004'].map((id) => ({ id, keyword: secret, wholeWord: true }));
    const filter = { id: filterId, title: secret, action: 'warn', contexts: ['home'], expiresAt: null, keywords };
    await execute('CreateFilter', { filter, replacedWords: [], inputHash: filterId });
    await execute('UpdateFilter', {
      filterId,
      settings: null,
      savedKeywords: [],
      removedKeywordIds: [keywords[0]!.id],
      inputHash: filterId,
    });
  }
  await execute('DeleteFilter', { filterId: '100000000000000001' });
  await execute('MuteUser', { otherId: me, term }, friend);
  await execute('UpdateProfile', { bio: publicText });
  for (const [name, value] of Object.entries({ privacy: 'private', sensitive: true, language: secret }))
    await execute('ChoosePostingDefault', { name, value });
  const tracker = { trackerId: newId(), track: [secret], source: 'STARLING', endpoint: null, launchedAt: 1 };
  await execute('LaunchTracker', { tracker });
  await execute('StopTracker', { trackerId: tracker.trackerId, stoppedAt: 2 });
  await execute('ChangePrivacy', { strangersApart: true });
  const list = { listId: newId(), memberId: other };
  await execute('CreateList', { ...list, title: 'first' });
  await execute('SetListReplyPolicy', { ...list, replyPolicy: 'none' });
  for (const type of ['RenameList', 'AddToList', 'RemoveFromList', 'DeleteList'] as const) await execute(type, { ...list, title: secret });
  await execute('CreateList', { listId: newId(), title: secret });

  for (const type of ['CancelScheduledPost', 'FailScheduledPost', 'PublishScheduledPost'] as const) {
    const scheduled = { scheduleId: newId(), postId: newId(), scheduledAt: later, isPast: false, text: secret };
    await execute('SchedulePost', scheduled);
    await execute(type, { ...scheduled, text: publicText, revision: 1, code: 'post-not-found' });
  }

  const poll = { options: ['yes', 'no'], seconds: 3_600, endsAt: later };
  const question = await say(friend, 'Well, @june_moves?', { poll });
  await execute('Vote', { ...question.post, choices: [1], isLate: false });
  await execute('EndPoll', question.post, friend);
  const followersOnly = await say(handle, publicText, { parent: question, visibility: 'followers' });
  await say(friend, 'I see', { parent: followersOnly, visibility: 'followers' });
  const own = await say(handle, publicText, { poll: { ...poll, options: [publicText, 'no'] }, answers: 'followed' });
  await execute('Vote', { ...own.post, choices: [0], isLate: false }, friend);
  const preview = { url: 'https://news.example/', title: publicText, description: '', siteName: '' };
  await execute('AttachLinkPreview', { ...own.post, version: 0, followersOnly: false, preview });
  await execute('AttachLinkPreview', { ...followersOnly.post, version: 0, followersOnly: true, preview });
  await execute('RemoveLinkPreview', { ...followersOnly.post, version: 0, hasPreview: true });
  await execute('LockThread', { threadId: own.post.postId, authority: 'SERVER', locked: true });
  await execute('ChangeAnswerRule', { ...own.post, rule: 'everybody' });
  const reply = await say(friend, 'Really?', { parent: own, quote: own.post });
  for (const type of ['HideAnswer', 'UnhideAnswer'] as const) await execute(type, reply.post);
  for (const type of ['LeaveThread', 'RejoinThread', 'PinPost', 'UnpinPost'] as const) await execute(type, own.post);
  for (const type of ['UnfollowThread', 'FollowThread'] as const) await execute(type, { threadId: own.post.postId });
  await execute('SetQuotePolicy', { postId: own.post.postId, policy: 'followers' });
  await execute('SetDefaultQuotePolicy', { policy: 'nobody' });
  await execute('RevokeQuote', { postId: reply.post.postId, quotedId: own.post.postId });
  const quoting = await say(handle, publicText, { quote: question.post });
  await execute('Repost', quoting.post, friend);
  await execute('EditPost', {
    ...quoting.post,
    text: `${publicText} @${friend}`,
    details: { language: 'en', data: JSON.stringify({ publicText }) },
    number: 1,
    asked: 'edit',
    changesNothing: false,
    formerHandles: [],
  });
  const deletedRecord = { recordId: newId(), collection: 'kudos', key: 'private_key', data: '{"note":"private_data"}' };
  for (const type of ['CreateRecord', 'DeleteRecord'] as const) await execute(type, deletedRecord);
  await execute('CreateRecord', {
    ...question.post,
    recordId: newId(),
    collection: 'kudos',
    key: secret,
    data: JSON.stringify({ secret }),
    notify: other,
  });
  const migrated = `${handle}_before`;
  const profile = { joinedAt: 1 };
  await execute('RegisterUser', { handle: migrated, name: 'Migrated', passwordHash: '!', externalId: migrated, profile }, migrated);
  await execute('UpdateProfile', { data: JSON.stringify({ publicText }) });
  await execute('MigrateFollow', { followeeId: me, originalTime: 2 }, migrated);
  await execute('MigrateLike', { ...question.post, originalTime: 3 }, migrated);
  await execute('CreatePost', { postId: newId(), text: publicText, details: { migratedId: secret } });
  await execute('MigrateRepost', { ...question.post, originalTime: 4, history: true }, migrated);
  await execute('MigrateProfile', { version: 0, profile: { bio: 'Migrated' } }, migrated);
  await execute('LinkDeletedReply', { postId: newId(), parentId: question.post.postId, isRestricted: false }, migrated);
  const corrected = { postId: newId(), text: publicText };
  await execute('CreatePost', { ...corrected, externalId: `${secret} 2` });
  await execute('CorrectPost', { ...corrected, number: 1, details: {}, formerHandles: [] });
  await execute('ImportPost', { postId: newId(), text: publicText, history: { parentUnavailable: true } });
  const messageIds = [newId(), newId()];
  for (const messageId of messageIds) await execute('SendMessage', { messageId, to: [other], text: secret, standing: 'answered' });
  for (const type of ['LikeMessage', 'UnlikeMessage', 'LikeMessage'] as const)
    await execute(type, { messageId: messageIds[1], senderId: me });
  const conversationId = conversationIdOf([me, other]);
  await execute('AcceptConversation', { conversationId });
  for (const allowed of [false, true]) await execute('AllowGroupRejoin', { conversationId, allowed });
  await execute('ArchiveConversation', { conversationId, messageId: messageIds[0] });
  for (const muted of [false, true]) await execute('MuteConversation', { conversationId, muted, unarchive: messageIds[0] });
  await execute('DeleteMessage', { messageId: messageIds[0] });

  await execute('FollowTag', { tag: `book:${secret}` });
  await runChannel(system, handle);

  await execute('ChangeLock', { locked: true });
  await follow(friend, handle);
  for (const type of ['AcceptFollower', 'RemoveFollower'] as const) await execute(type, { followerId: other });
  await execute('ChangeLock', { locked: false });

  const decided = { decisionId: newId(), by: other, words: 'Be kind' };
  await execute('Decide', {
    ...decided,
    ...followersOnly.post,
    measures: ['DELETE', 'LIMIT'],
    rule: '',
    until: later,
    reportIds: [],
    seen: null,
  });
  for (const type of ['MakeNote', 'Appeal'] as const) await execute(type, { ...decided, words: publicText });
  for (const type of ['AnswerAppeal', 'EndMeasures', 'RecordResetLink'] as const) await execute(type, { ...decided, granted: false });
  await appendAnnouncement(node.log, me, secret, { isRemoved: true });
  await execute('DismissAnnouncement', { announcementId: await appendAnnouncement(node.log, me, 'Welcome') });
  const guest = `guest${handles.indexOf(handle)}`;
  await execute('RegisterUser', { handle: guest, name: 'Guest', passwordHash: 'none', inviterId: me }, guest);
  await execute('ModerateTrend', { kind: 'hashtag', name: 'spam', removed: true, changesNothing: false });
  await execute('RecordMemberInvitation', { count: 1, until: 2_000_000_000_000 });
  await execute('RecordAdmission', { kind: 'APPLICATION_APPROVED', by: other, count: null, until: null });
  for (const moderator of [true, false]) await execute('SetRole', { by: other, moderator });
  await execute('SetRateLimitExemption', { exempt: true, byOperator: true });

  if (handle === handles[0]) return;
  if (handle === handles[2]) await execute('MakeReport', { reportId: newId(), userId: me, reason: 'rude' }, friend);
  await execute('RecoverAccount', { codeHash: digest, passwordHash: await hashPassword(secret) });
  await execute('DeleteAccount');
}
