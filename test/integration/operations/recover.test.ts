import { randomUUID } from 'node:crypto';
import { Readable } from 'node:stream';
import { describe, expect, onTestFinished, test } from 'vitest';
import { readConfig } from '../../../src/config/config.ts';
import type { EventLog } from '../../../src/events/event-log.ts';
import type { DomainEvent } from '../../../src/events/event-types.ts';
import { newTimedId, streamOwner, userIdOf, userStreamOf, type UserId } from '../../../src/events/ids.ts';
import { openLmdbImport } from '../../../src/events/lmdb/log.ts';
import { createMemoryLog } from '../../../src/events/memory-log.ts';
import { packEventPosition } from '../../../src/events/position.ts';
import { eventTypes } from '../../../src/network/events.ts';
import { copyLog } from '../../../src/operations/log-copy/copy-log.ts';
import { redactDeleted } from '../../../src/operations/log-copy/forget.ts';
import { membersOnlyStream } from '../../../src/network/instance/members-only/events.ts';
import { membersOnlySetting } from '../../../src/network/instance/members-only/setting.ts';
import { markRecovered, refuseSharedServices } from '../../../src/operations/recover/isolation.ts';
import type { Objection } from '../../../src/operations/recover/objection.ts';
import { parseUntil } from '../../../src/operations/recover/point.ts';
import { rewindRows } from '../../../src/operations/recover/rewind-rows.ts';
import { surveyLog } from '../../../src/operations/recover/survey.ts';
import { writeLog } from '../../../src/operations/recover/write-log.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import type { AccountKey } from '../../../src/platform/handle.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { systemRandom } from '../../../src/platform/random.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { readAll } from '../../support/whole-log.ts';
import { domainRulesStream } from '../../../src/network/federation/stores/domains/events.ts';
import { domainRulesSetting } from '../../../src/network/federation/stores/domains/rules.ts';
import { serverIdentityStream } from '../../../src/network/instance/members-only/federating.ts';
import type { MessageId } from '../../../src/network/messaging/direct-messages/events.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import { serverKeySetting } from '../../../src/network/federation/server/setting.ts';
import { NumericIds } from '../../../src/events/numeric-ids.ts';
import { findSystemStream } from '../../../src/network/system-streams.ts';
import type { RegistrationMode } from '../../../src/network/identity/registration/mode-cache.ts';
import type { ScheduleId } from '../../../src/network/content/scheduled-posts/schedule-id.ts';
import { describePoint, findWarnings } from '../../../src/cli/output/recovery-summary.ts';

const operation = { signal: new AbortController().signal, report: () => undefined };
const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };

/** Registers a user at each of these times. The handles are u0, u1 and so on. */
async function createLog(...times: number[]) {
  const log = createMemoryLog({ eventTypes, random: systemRandom });
  onTestFinished(() => log.close());
  const idOf = (user: number) => userIdOf(`u${user}` as AccountKey, log.namespace);
  async function append(user: number, event: DomainEvent, time = 1_000): Promise<void> {
    const stream = userStreamOf(idOf(user));
    await log.append(stream, await log.head(stream), { time, events: [event] });
  }
  for (const [user, time] of times.entries())
    await append(user, { type: 'UserRegistered', handle: `u${user}` as AccountKey, name: 'Name', passwordHash: 'hash' }, time);

  async function erase(user: number): Promise<void> {
    await append(user, { type: 'AccountDeleted' });
    const draft = await log.editions!.begin();
    await draft.append(await readAll(await redactDeleted(log, operation, 2_000)));
    await draft.activate();
  }
  return { log, idOf, append, erase };
}

test.for([
  ['Disabled', 'Enabled', true],
  ['Enabled', 'Disabled', true],
  ['Disabled', 'Disabled', false],
] as const)('members-only: %s at the recovery point and %s later results in %s', async ([before, after, isOn]) => {
  const { log } = await createLog(10);
  const head = await log.append(membersOnlyStream, 'no-stream', { time: 20, events: [{ type: `MembersOnly${before}` }] });
  await log.append(membersOnlyStream, head, { time: 40, events: [{ type: `MembersOnly${after}` }] });
  const survey = await surveyLog(log, { commit: Infinity, time: 30 }, operation);
  const recovered = await writeLog({ log, logId: log.id, original: undefined }, survey, await tempDir('recovered'), { ports, operation });
  onTestFinished(() => recovered.close());
  expect(await membersOnlySetting.read(recovered)).toMatchObject({ value: isOn });
});

test('keeps the latest server key and the domain rules from after the recovery point', async () => {
  const { log } = await createLog(10);
  const key = { type: 'ServerKeyCreated', origin: 'https://example.org', sealedKey: 'new' } as const;
  const head = await log.append(serverIdentityStream, 'no-stream', { time: 40, events: [{ ...key, sealedKey: 'old' }] });
  await log.append(serverIdentityStream, head, { time: 41, events: [key] });
  const rule = { domain: 'spam.example', severity: 'suspend', rejectMedia: false, rejectReports: false, comment: '' } as const;
  await log.append(domainRulesStream, 'no-stream', { time: 42, events: [{ type: 'DomainRuleSet', ...rule }] });
  const survey = await surveyLog(log, { commit: Infinity, time: 30 }, operation);
  const recovered = await writeLog({ log, logId: log.id, original: undefined }, survey, await tempDir('recovered'), { ports, operation });
  onTestFinished(() => recovered.close());
  expect((await serverKeySetting.read(recovered)).value).toMatchObject(key);
  expect((await domainRulesSetting.read(recovered)).value.ruleFor('a.spam.example')).toEqual(rule);
});

test('keeps the handles of later accounts that other servers know, and nothing else of them', async () => {
  const { log, idOf, append } = await createLog(10, 40, 40, 40, 40, 40);
  const handle = 'roy@example.org' as AccountKey;
  const remote = userIdOf(handle, log.namespace);
  const events = [
    { type: 'UserRegistered', handle, name: 'Roy', passwordHash: '!' },
    { type: 'MessageSent', messageId: newTimedId(systemClock, systemRandom) as MessageId, to: [idOf(1)], text: 'Hello' },
  ] as const;
  await log.append(userStreamOf(remote), 'no-stream', { time: 50, events });
  await append(2, { type: 'ExternalIdLinked', externalId: '42' });
  for (const user of [0, 2, 3]) await append(user, { type: 'UserFollowed', followeeId: remote });
  await append(3, { type: 'AccountDeleted' });
  await append(4, { type: 'UserFollowed', followeeId: idOf(5) });

  const survey = await surveyLog(log, { commit: Infinity, time: 30 }, operation);
  expect(findWarnings({ ...survey, logId: log.id, backupTime: undefined })).toEqual([expect.stringContaining('password: @u1, @u2. Give')]);
  const recovered = await writeLog({ log, logId: log.id, original: undefined }, survey, await tempDir('recovered'), { ports, operation });
  onTestFinished(() => recovered.close());
  const empty = (name: string) => ({ type: 'UserRegistered', handle: name, name, passwordHash: '!' });
  const appended = (await readAll(recovered)).slice(1).filter(({ stream }) => streamOwner(stream));
  expect(appended.map((commit) => commit.events)).toEqual([
    [empty('u1')],
    [empty('u2'), { type: 'ExternalIdLinked', externalId: '42' }],
    [empty('u3')],
    [{ type: 'AccountDeleted' }],
  ]);
});

test.for([
  ['roy@example.org', ['u1']],
  ['roy', []],
] as const)('a later account followed %s and was erased, so the recovery reserves %j', async ([handle, expected]) => {
  const { log, append, erase } = await createLog(10, 40, 40);
  const followeeId = userIdOf(handle as AccountKey, log.namespace);
  const registered = { type: 'UserRegistered', handle: handle as AccountKey, name: 'Roy', passwordHash: '!' } as const;
  await log.append(userStreamOf(followeeId), 'no-stream', { time: 50, events: [registered] });
  await append(1, { type: 'UserFollowed', followeeId });
  await erase(1);
  await erase(2);

  const { reserved } = await surveyLog(log, { commit: Infinity, time: 30 }, operation);
  expect(reserved).toMatchObject(expected.map((name) => ({ handle: name, isDeleted: true })));
});

describe('what is carried over', () => {
  /** Puts `before` ahead of the recovery point, and `after` behind it. */
  async function survey(before: DomainEvent[], after: DomainEvent[], objection?: Objection) {
    const { log, idOf } = await createLog(10);
    for (const [time, events] of [
      [20, before],
      [40, after],
    ] as const)
      for (const event of events) {
        const stream = findSystemStream(event) ?? userStreamOf(idOf(0));
        await log.append(stream, await log.head(stream), { time, events: [event] });
      }
    return { ...(await surveyLog(log, { commit: Infinity, time: 30 }, operation, objection)), logId: log.id, backupTime: undefined };
  }
  const mode = (name: RegistrationMode) => ({ type: 'RegistrationModeChanged', mode: name }) as const;
  const previews = (enabled: boolean) => ({ type: 'LinkPreviewsSet', enabled }) as const;
  const required = { type: 'RequiredExtensionChanged', name: 'club' } as const;
  const [ended, issuer] = [
    { type: 'InvitationEnded', invitationId: 'a' },
    { id: null, role: 'COMMAND_LINE', term: null },
  ] as const;
  const invitation = { ...ended, type: 'InvitationCreated', code: 'c', note: '', uses: 1, createdAt: 1, expiresAt: 2, issuer } as never;
  const scheduleId = '01a2c232-913b-7655-acf7-f985aaa4007e' as ScheduleId;
  const scheduled = { type: 'PostScheduled', scheduleId, revision: 1, scheduledAt: 9e12, text: 'Soon' } as const;
  const canceled = { type: 'ScheduledPostCanceled', scheduleId } as const;
  const draft = { type: 'ScheduledPostFailed', scheduleId, code: 'schedule-interrupted' } as const;

  const [locked, unlocked] = [{ type: 'AccountLocked' }, { type: 'AccountUnlocked' }] as const;
  const choice = (name: 'localOnly' | 'indexable', on: boolean) => ({ type: 'PrivacyChosen', choice: name, on }) as const;
  const audience = (visibility: 'public' | 'unlisted' | 'followers', whileLocked = false) =>
    ({ type: 'DefaultVisibilityChosen', visibility, whileLocked }) as const;
  const [one, two, stranger] = ['one', 'two', 'stranger'].map((name) => userIdOf(name as AccountKey, randomUUID())) as [
    UserId,
    UserId,
    UserId,
  ];
  const operators = (...operatorIds: UserId[]) => ({ type: 'OperatorsChanged', operatorIds }) as const;
  const [given, taken] = [
    { type: 'RoleGiven', by: one },
    { type: 'RoleTaken', by: one },
  ] as const;

  const invited = (...userIds: UserId[]) => ({ type: 'InvitationUsed', invitationId: 'a', userIds }) as const;
  const link = (uses?: number) => ({ type: 'ChannelLinkCreated', code: 'c', expiresAt: 9e12, ...(uses && { uses }) }) as const;
  const used = (userId: UserId) => ({ type: 'ChannelLinkUsed', code: 'c', userId }) as const;
  const linkEnded = { type: 'ChannelLinkEnded', code: 'c' } as const;

  const [postId, channelId] = [scheduleId as string as PostId, '5c0e7a52-31d4-8b7e-9f10-6a2c4e8d1b37' as UserId];
  const created = { type: 'PostCreated', postId, text: 'Spam' } as const;
  const removal = { type: 'PostRemoved', postId, channelId, authority: 'MANAGER' } as const;
  const removed = [removal, { type: 'PostDeleted', postId, byOperator: true, restorable: true }] as const;
  const restored = { ...removal, type: 'PostRestored' } as const;
  const [deleted, purged] = [{ type: 'PostDeleted', postId } as const, { type: 'PostPurged', postId } as const];
  const edited = (number: number) => ({ type: 'PostEdited', postId, number, text: `Version ${number}` }) as const;
  const narrowed = { type: 'PostNarrowed', postId, visibility: 'followers' } as const;
  const liked = { type: 'PostLiked', postId, authorId: one } as const;
  const reacted = (emoji: string) => ({ ...liked, emoji });
  const unliked = { ...liked, type: 'PostUnliked' } as const;
  const passkey = (keyId: string) => ({ type: 'PasskeyAdded', keyId, credentialId: 'c', publicKey: 'p', domain: 'd', name: 'n' }) as const;
  const passkeyRemoved = { type: 'PasskeyRemoved', keyId: 'a' } as const;
  const byStaff = { ...removal, authority: 'STAFF' } as const;

  test.for<[string, DomainEvent[], DomainEvent[], DomainEvent[]]>([
    ['making an account private', [], [locked], [locked]],
    ['making it private for a while', [], [locked, unlocked], []],
    ['making it private again', [locked], [unlocked, locked], []],
    [
      'stricter privacy',
      [choice('indexable', true)],
      [choice('localOnly', true), choice('indexable', false)],
      [choice('localOnly', true), choice('indexable', false)],
    ],
    ['looser privacy', [choice('localOnly', true)], [choice('localOnly', false), choice('indexable', true)], []],
    ['a narrower default audience', [], [audience('unlisted'), audience('unlisted', true)], [audience('unlisted')]],
    ['revoking a role', [given], [taken], [taken]],
    ['revoking a later role', [], [given, taken], []],
    ['replacing an operator', [operators(one, two)], [operators(two, stranger)], [operators(two)]],
    ['blocking a later account', [], [{ type: 'UserBlocked', blockedId: stranger }], []],
    ['suspending an account', [], [{ type: 'AccountSuspended' }], [{ type: 'AccountSuspended' }]],
    ['closing registration', [], [mode('CLOSED')], [mode('CLOSED')]],
    ['a stricter mode', [mode('APPROVAL')], [mode('CLOSED'), mode('INVITED')], [mode('INVITED')]],
    ['a more open mode', [mode('INVITED')], [mode('APPROVAL')], []],
    ['turning previews off', [previews(true)], [previews(false)], [previews(false)]],
    ['turning previews on', [], [previews(true)], []],
    ['requiring an extension', [], [required], [required]],
    ['ending an invitation', [invitation], [ended], [ended]],
    ['ending a later invitation', [], [invitation, ended], []],
    ['using up an invitation', [invitation], [invited(one)], [ended]],
    ['using an invitation that has room', [{ ...(invitation as object), uses: 2 } as never], [invited(one)], []],
    ['using up a link', [link(2), used(one)], [used(two)], [linkEnded]],
    ['using a link twice as one person', [link(2)], [used(one), used(one)], []],
    ['using a link without a limit', [link()], [used(one)], []],
    ['using up a later link', [], [link(1), used(one)], []],
    ['removing a post', [created], [...removed], [...removed]],
    ['removing it by a later account', [created], [{ ...byStaff, by: stranger }, removed[1]], [byStaff, removed[1]]],
    ['removing and restoring it', [created], [...removed, restored], [...removed, restored]],
    ['removing and purging it', [created], [...removed, purged], [...removed, purged]],
    ['taking a removal over', [created, ...removed], [byStaff], [byStaff]],
    ['restoring it', [created, ...removed], [restored], [restored]],
    ['editing and deleting a post', [created], [edited(1), edited(2), deleted], [edited(1), edited(2), deleted]],
    ['editing and deleting a later post', [], [created, edited(1), deleted], []],
    ['narrowing a post between two edits', [created], [edited(1), narrowed, edited(2)], [edited(1), narrowed, edited(2)]],
    ['hiding a later reply', [], [created, { type: 'AnswerHidden', postId }], []],
    ['removing a like', [liked], [unliked], [unliked]],
    ['removing a later like', [], [liked, unliked], []],
    ['removing a like and giving it again', [liked], [unliked, liked], []],
    ['changing the emoji of a like twice', [liked], [reacted('👍'), reacted('🎉'), liked], [reacted('🎉')]],
    ['changing the emoji of a like and changing it back', [reacted('👍')], [reacted('🎉'), reacted('👍')], []],
    ['replacing a reaction with a plain like', [reacted('😢')], [unliked, liked], [reacted('❤️')]],
    ['changing and removing a reaction', [reacted('😢')], [reacted('👍'), unliked], [unliked]],
    ['changing the emoji of a later like', [], [liked, reacted('👍')], []],
    ['replacing a passkey', [passkey('a')], [passkey('b'), passkeyRemoved], [passkey('b'), passkeyRemoved]],
    ['removing a later post', [], [created, ...removed], []],
    ['canceling a scheduled post', [scheduled], [canceled], [draft]],
    ['changing one twice', [scheduled], [scheduled, scheduled], [draft]],
    ['canceling a later one', [], [scheduled, canceled], []],
  ])('of %s', async ([, before, after, expected]) => {
    expect((await survey(before, after)).carriedOver.flatMap(({ events }) => events)).toEqual(expected);
  });

  test("lists a manager's removal under its channel, and undoes it if the operator names that", async () => {
    const line = `  Channel "" (${channelId}): removal of posts of @u0`;
    const kept = await survey([created], [...removed]);
    expect([describePoint(kept)[3], ...findWarnings(kept)]).toEqual([line]);
    const found = await survey([created], [locked, ...removed], new Set([userStreamOf(channelId)]));
    expect(found.carriedOver.flatMap(({ events }) => events)).toEqual([locked]);
    expect(describePoint(found).slice(-2)).toEqual(['Later deletions, edits and restrictions that are undone:', line]);
  });

  test('keeps a removal by staff even then', async () => {
    const found = await survey([created], [byStaff, removed[1]], new Set([userStreamOf(channelId)]));
    expect(describePoint(found)[3]).toBe('  @u0: 1 removed post');
  });

  test('deletes a purged post even if its removal is undone', async () => {
    const found = await survey([created], [...removed, purged], new Set([userStreamOf(channelId)]));
    expect(found.carriedOver.flatMap(({ events }) => events)).toEqual([deleted]);
  });

  test("keeps a second moderator's suspension if the first one's is undone", async () => {
    const decision = { type: 'ModerationDecided', postId: null, measures: ['SUSPEND'], rule: '', words: '', until: null, reportIds: [] };
    const decided = (by: UserId) => ({ ...decision, decisionId: newTimedId(systemClock, systemRandom), by }) as never;
    const { log, idOf } = await createLog(10);
    const [stream, second, suspended] = [userStreamOf(idOf(0)), decided(two), { type: 'AccountSuspended' } as const];
    await log.append(stream, await log.head(stream), { time: 40, events: [decided(one), suspended] });
    await log.append(stream, await log.head(stream), { time: 41, events: [second] });
    const found = await surveyLog(log, { commit: Infinity, time: 30 }, operation, new Set([`by:${userStreamOf(one)}` as const]));
    expect(found.carriedOver.flatMap(({ events }) => events)).toEqual([second, suspended]);
  });

  test('is named, with the way to undo it', async () => {
    const found = await survey([], [mode('CLOSED'), locked, { type: 'RecoveryCodeUsed' }]);
    expect(describePoint(found).slice(2, 6)).toEqual([
      'Kept from after the point: the stricter registration mode',
      expect.stringContaining('restrictions that are kept'),
      '  @u0: 1 private account; 1 login change',
      expect.stringContaining('--undo-restrictions'),
    ]);
    expect(findWarnings(found)).toEqual([]);
  });
});

describe('the recovery point', () => {
  const now = Date.parse('2026-12-25T00:00Z');

  test.for([
    '2026-12-24T18:30:00Z',
    '2026-12-24 19:30+01:00',
    '2026-12-24 13:30:00.000 -05',
    '2026-12-25T00:00+0530',
    '2026-12-24 18:30 UTC',
  ])('accepts %s', (text) => expect(parseUntil(text, now)).toEqual({ time: Date.parse('2026-12-24T18:30Z') }));

  test.for([
    ['2026-12-24 18:30', 'no time zone'],
    ['2026-12-24', 'expected a time'],
    ['2026-02-30T00:00Z', 'not a valid date'],
    ['2026-13-01T00:00Z', 'not a valid date'],
    ['2026-12-25T01:00Z', 'in the future'],
  ])('rejects %s', ([text, message]) => expect(() => parseUntil(text!, now)).toThrow(message));

  test('is before the first later commit, even if times decrease', async () => {
    const { log } = await createLog(10, 20, 40, 15, 50);
    expect(await surveyLog(log, { commit: Infinity, time: 20 }, operation)).toMatchObject({
      lastKept: { commit: 2 },
      omitted: { commits: 3, backdated: 1 },
    });
  });
});

test('state rows from after the point are omitted or moved back', async () => {
  const { log, idOf } = await createLog(10, 30);
  const [place, later] = [packEventPosition(1, 0), packEventPosition(2, 0)];
  const user = { user_id: idOf(0) };
  const rows = Object.entries({
    sessions: [
      { ...user, token_hash: 'a', created_at: 10, place },
      { ...user, token_hash: 'b', created_at: 25, place },
      { ...user, created_at: 10, place: later },
    ],
    push_subscriptions: [{ token_hash: 'a' }, { token_hash: 'b' }],
    addresses: [{ user_id: idOf(1) }, { ...user, trusted_since: new Date(25).toISOString() }, { ...user, revision: 2 }],
    links: [user],
    invitations: [{ created_at: 25 }],
    app_notes: [{ ...user, kind: 'dismissed', name: new NumericIds(log.id, []).format({ logId: log.id, commit: 2, index: 0 }) }],
    conversation_marks: [{ ...user, read: later, archived: null }],
  }).flatMap(([name, all]) => all.map((row) => ({ table: `starling.${name}`, json: JSON.stringify(row) })));
  const kept = Readable.from(rewindRows(Readable.from(rows), await surveyLog(log, { commit: Infinity, time: 20 }, operation), log));
  expect(await kept.map(({ json }) => JSON.parse(json)).toArray()).toMatchObject([
    { token_hash: 'a' },
    { token_hash: 'a' },
    { read: place, archived: null },
  ]);
});

test('a note about an account that was erased before the point needs no repair', async () => {
  const { log, idOf, append, erase } = await createLog(1, 2);
  await append(0, { type: 'PrivateNoteSaved', otherId: idOf(1), text: 'Met at the harbor' });
  await erase(1);
  expect((await surveyLog(log, { commit: Infinity, time: Infinity }, operation)).repairs).toEqual(new Map());
});

test('an erased post is deleted again, also if it has a link preview', async () => {
  const { log, idOf, append, erase } = await createLog(1, 2);
  const postId = '01a2c232-913b-7655-acf7-f985aaa4007e' as PostId;
  const preview = { url: 'https://harbor.example/', title: 'Harbor', description: '', siteName: '' };
  await append(0, { type: 'PostCreated', postId, text: preview.url });
  await append(0, { type: 'LinkPreviewAttached', postId, version: 0, followersOnly: false, preview });
  await append(0, { type: 'PostDeleted', postId });
  await erase(1);
  const bounds = { commit: 4, time: Infinity };
  expect((await surveyLog(log, bounds, operation)).repairs, 'its deletion is kept').toEqual(new Map());
  const { repairs } = await surveyLog(log, bounds, operation, 'all');
  expect(repairs.get(userStreamOf(idOf(0)))).toEqual([{ type: 'PostDeleted', postId }]);
});

test('a remote account stays reachable if its profile at the point has been erased', async () => {
  const { log, append, erase } = await createLog(1, 2);
  const uri = 'https://remote.example/bob';
  const addresses = { inbox: `${uri}/inbox`, sharedInbox: null, followersUri: null, featuredUri: null, keys: [] };
  for (const digest of ['former', 'current']) {
    const actor = { ...addresses, shown: { uri, url: `${uri}/${digest}`, locked: false } };
    await append(0, { type: 'RemoteActorChanged', uriHash: 'hash', digest, actor });
  }
  await erase(1);
  const { lastKept } = await surveyLog(log, { commit: 3, time: Infinity }, operation);
  expect(lastKept.events).toMatchObject([{ digest: '', actor: { ...addresses, shown: { uri, url: uri } } }]);
});

test("a recovered directory rejects settings that could be its original's", async () => {
  const data = await tempDir();
  await markRecovered(data);
  const check = (flags: object) => refuseSharedServices(readConfig({ data, nats: 'nats://127.0.0.1', ...flags }, {}));
  await check({});
  await expect(check({ space: 'starling' })).rejects.toThrow('STARLING_SPACE');
  await expect(check({ log: 'jetstream' })).rejects.toThrow('STARLING_LOG');
});

describe('an erasure of the source', () => {
  async function openTarget(source: EventLog) {
    const target = await openLmdbImport({ eventTypes, directory: await tempDir(), source, ...ports });
    onTestFinished(() => target.close());
    return target;
  }

  /** Yields one commit at a time, and runs `interrupt` once, after the first. */
  function interrupted(log: EventLog, interrupt: () => Promise<unknown>): EventLog {
    let done: Promise<unknown> | undefined;
    return {
      ...log,
      async *subscribe(after) {
        for (let commit = after === 'start' ? 1 : after.commit + 1; ; commit++) {
          yield [(await log.commitAt({ logId: log.id, commit, index: 0 }))!];
          await (done ??= interrupt());
        }
      },
    };
  }

  test('stops a resumed copy only if that has erased content', async () => {
    const { log, erase } = await createLog(1, 2, 3);
    const target = await openTarget(log);
    await erase(0);
    await copyLog(log, target, operation);
    expect(await copyLog(log, target, operation)).toMatchObject({ copied: 0 });
    await erase(1);
    await expect(copyLog(log, target, operation)).rejects.toMatchObject({ code: 'COPY_OUTDATED' });
  });

  test('extends a running copy to the deletion', async () => {
    const { log, erase } = await createLog(1, 2, 3);
    expect(
      await copyLog(
        interrupted(log, () => erase(1)),
        await openTarget(log),
        operation,
      ),
    ).toMatchObject({ commits: 4 });
  });

  test('stops a running copy that would mix two editions', async () => {
    const { log, erase } = await createLog(1, 2, 3);
    const source = interrupted(log, () => erase(0).then(() => erase(1)));
    await expect(copyLog(source, await openTarget(log), operation)).rejects.toMatchObject({ code: 'COPY_OUTDATED' });
  });

  test('stops a recovery whose repairs are outdated', async () => {
    const { log, erase } = await createLog(1, 2, 3);
    const survey = await surveyLog(log, { commit: 2, time: Infinity }, operation);
    await erase(0);
    await expect(
      writeLog({ log, logId: log.id, original: undefined }, survey, await tempDir(), { ports, operation }),
    ).rejects.toMatchObject({ code: 'COPY_OUTDATED' });
  });
});
