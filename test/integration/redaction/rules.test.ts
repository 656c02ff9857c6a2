import { expect, test } from 'vitest';
import type { EventLog, RecordedCommit } from '../../../src/events/event-log.ts';
import type { DomainEvent } from '../../../src/events/event-types.ts';
import { userStreamOf, type CommandId } from '../../../src/events/ids.ts';
import { eventTypes } from '../../../src/network/events.ts';
import type { MessageId } from '../../../src/network/messaging/direct-messages/events.ts';
import type { ReportId } from '../../../src/network/model/values/report-id.ts';
import type { ErasureScope } from '../../../src/operations/erase/plan.ts';
import { DigestMap } from '../../../src/operations/erase/planning/digest-map.ts';
import { planErasure } from '../../../src/operations/erase/planning/plan-erasure.ts';
import { planFor } from '../../../src/operations/erase/scope.ts';
import type { Node } from '../../../src/node/node.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { fullSpeed } from '../../../src/platform/throttle.ts';
import { readAll } from '../../support/whole-log.ts';
import { createWriter, handleOf, postIdOf } from '../projections/writer.ts';
import { createChoices, markersIn } from './choices.ts';
import { erase, operation, logOf } from './erase.ts';
import { writeRandomHistory } from './random-history.ts';

type Step = readonly [user: number, event: DomainEvent];

const { userId } = createWriter();
const postId = postIdOf(1);
const post = { type: 'PostCreated', postId, text: 'hello' } as const;
const deletion = { type: 'PostDeleted', postId } as const;
const report = { type: 'ReportMade', reportId: postIdOf(9) as string as ReportId, userId: userId(1), reason: 'rude' } as const;

const by = (user: number, ...events: DomainEvent[]): Step[] => events.map((event) => [user, event]);

/** Each step is a commit, whose time equals its number. */
async function commitsOf(steps: readonly Step[]): Promise<RecordedCommit[]> {
  const { log, append } = createWriter();
  for (const [index, [user, event]] of steps.entries()) await append(userStreamOf(userId(user)), [event], index + 1);
  return readAll(log);
}

async function eraseSteps(steps: readonly Step[], scope?: Partial<ErasureScope>) {
  const { plan, redacted } = await erase(await commitsOf(steps), scope);
  return { plan, redacted, events: redacted.flatMap(({ events }) => events) };
}

test('every personal field has a redaction rule, or a reason to be kept', () => {
  const uncovered = Object.entries(eventTypes).flatMap(([type, { personal, redaction }]) => {
    const covered = redaction?.rules?.flatMap(({ fields }): readonly string[] => fields) ?? [];
    return redaction?.keepBecause ? [] : personal.filter((field) => !covered.includes(field)).map((field) => `${type}.${field}`);
  });
  expect(uncovered, 'see docs/contributing/redaction.md').toEqual([]);
});

test('a word that is muted again survives, and so does the same word of another user', async () => {
  const mute = { type: 'WordMuted', word: 'Golf', until: null } as const;
  const { events } = await eraseSteps([...by(2, mute), ...by(1, mute, { type: 'WordUnmuted', word: 'golf' }, mute)]);
  expect(events).toMatchObject([{ word: 'Golf' }, { word: '' }, { word: '' }, { word: 'Golf' }]);
});

test.each([deletion, { type: 'AccountDeleted' }] as const)(
  'the grace period and the cutoff apply to the commit of $type',
  async (ending) => {
    const textAfter = async (scope: Partial<ErasureScope>) =>
      (await eraseSteps(by(1, { ...post, history: { editedAt: 0 } }, ending), scope)).events[0];
    expect(await textAfter({ deletedBy: 1 })).toMatchObject({ text: 'hello' });
    expect(await textAfter({ cutoff: 1 })).toMatchObject({ text: 'hello' });
    expect(await textAfter({ deletedBy: 2 })).toMatchObject({ text: '' });
  },
);

test('without a grace period, a deletion is erased even if a fast clock dated it in the future', async () => {
  const commits = await commitsOf(by(1, post, deletion));
  const node = { log: await logOf(commits), throttle: fullSpeed, clock: systemClock } as Node;
  const eventAfter = async (deletedBy: number) =>
    (await planFor(node, { cutoff: 2, deletedBy, now: 1 }, operation)).redact(commits[0]!).events[0];
  expect([await eventAfter(1), await eventAfter(0)]).toMatchObject([{ text: '' }, { text: 'hello' }]);
});

test('a command that changed nothing keeps its id during the grace period, so that a retry is still recognized', async () => {
  const metadata = { commandId: 'retried' as CommandId, fingerprint: 'input' };
  const commits = await commitsOf(by(1, post, deletion, { type: 'CommandNoted' }));
  const metadataAfter = async (deletedBy: number) =>
    (await erase(commits.with(2, { ...commits[2]!, metadata }), { deletedBy })).redacted[2]!.metadata;
  expect(await metadataAfter(2)).toEqual(metadata);
  expect(await metadataAfter(3)).toMatchObject({ fingerprint: '' });
});

test("an upload that was never posted is erased with its owner's account, and not before", async () => {
  const { id } = createChoices(1).image();
  const { plan } = await eraseSteps([...by(1, { type: 'AccountDeleted' }), ...by(2, post, deletion)]);
  expect([userId(1), userId(2), undefined].map((owner) => plan.hasImage(id, owner))).toEqual([true, false, false]);
});

test('an image that was edited out is erased, unless a later edit or post uses it again', async () => {
  const { image } = createChoices(1);
  const media = [image(), image(), image(), image()] as const;
  const [kept, removed, restored, reposted] = media;
  const steps = by(
    1,
    { ...post, details: { media } },
    { ...post, type: 'PostEdited', number: 1, details: { media: [kept] }, history: { editedAt: 0 } },
    { ...post, type: 'PostEdited', number: 2, details: { media: [kept, restored] } },
    { ...post, postId: postIdOf(2), details: { media: [reposted] } },
  );
  const { plan, events, redacted } = await eraseSteps(steps, { deletedBy: 2, cutoff: 3 });
  expect(markersIn(events[0])).toEqual(markersIn([kept, restored]));
  // The next run must find the same images, in case this one is interrupted before it has deleted their files.
  for (const { hasImage } of [plan, (await erase(redacted)).plan])
    expect(media.filter(({ id }) => hasImage(id, userId(1)))).toEqual([removed]);
  expect(markersIn((await eraseSteps(steps, { deletedBy: 1 })).events[0])).toEqual(markersIn(media));
});

test('a vote is erased with its poll', async () => {
  const vote = { type: 'PollVoted', postId, choices: [1] } as const;
  const other = { ...vote, postId: postIdOf(2) };
  const { events } = await eraseSteps([...by(1, post), ...by(2, vote, other), ...by(1, deletion)]);
  expect(events.slice(1, 3)).toEqual([{ type: 'PollVoted', postId }, other]);
});

test('only threads, messages, moderation, roles in channels and decisions about followers still link a deleted account to others', async () => {
  const { redacted } = await erase((await writeRandomHistory(1)).commits);
  const deleted = new Set(redacted.filter(({ events }) => events[0].type === 'AccountDeleted').map(({ stream }) => stream));
  const withIds = redacted.flatMap(({ stream, events }) =>
    deleted.has(stream) ? events.filter((event) => /-[\da-f]{12}"/.test(JSON.stringify(event))) : [],
  );
  const ownContent =
    /^(Post(Created|Edited|Deleted|Removed|Restored|Purged|Expired|Pinned|Unpinned|Scheduled|Narrowed)|DeletionDeferred|ScheduledPost|Quote(Policy|Held)|PollEnded|LinkPreview|AnswerRuleChanged|Message(Sent|Deleted)|List(?!Member))/;
  const affectsOthers = /^(User(Blocked|Unblocked)|Follower|Quote(Revoked|Approved)|ReplyDetached|DeletedReplyLinked)/;
  // These are in the stream of a deleted channel, beside the `Follower` events of its members.
  const channelRoles =
    /^Channel(Manager(Added|Removed)|Invitation(Sent|Answered)|RequestAnswered|Link(Created|Used)|OwnerChanged|Action\w+|Revert\w+)$/;
  const moderation =
    /^(Report|Moderation|Thread(Locked|Unlocked)|Measures|Appeal|Note|Role|ResetLink|Admission|Channel(Moderated|PostRemoved))/;
  // A claim in the stream of a deleted account concerns its handle, which somebody else was given.
  const handles = /^Handle/;
  const unexpected = withIds
    .map(({ type }) => type)
    .filter((type) => ![ownContent, affectsOthers, channelRoles, moderation, handles].some((kept) => kept.test(type)));
  expect([...new Set(unexpected)]).toEqual([]);
  expect(
    withIds.filter((event) => 'parentId' in event && event.type !== 'DeletedReplyLinked'),
    'an unpublished reply is part of no thread',
  ).toEqual([]);
});

test('a report holds a profile but not its password hash, and is named only if it kept something', async () => {
  const steps = [...by(1, { type: 'UserRegistered', handle: handleOf(1), name: 'Ann', passwordHash: 'hash' }), ...by(2, report)];
  expect((await eraseSteps(steps)).plan.holds()).toEqual([]);
  const { plan, events } = await eraseSteps([...steps, ...by(1, { type: 'AccountDeleted' })]);
  expect(events[0]).toMatchObject({ name: 'Ann', passwordHash: '' });
  expect(plan.holds()).toEqual([{ kind: 'open-report', id: report.reportId, userId: userId(1) }]);
});

test('a report after the cutoff is a late hold only if its subject is erased', async () => {
  const messageId = postIdOf(2) as string as MessageId;
  const before = [
    ...by(1, post, deletion, { ...post, postId: postIdOf(3) }),
    ...by(1, { type: 'MessageSent', messageId, to: [userId(2)], text: 'hi' }, { type: 'MessageDeleted', messageId }),
    ...by(3, { type: 'AccountDeleted' }),
  ];
  const reports = by(2, ...[1, 2, 3].map((number) => ({ ...report, postId: postIdOf(number) })), report, { ...report, userId: userId(3) });
  const { plan, redacted } = await eraseSteps([...before, ...reports], { cutoff: before.length });
  expect(redacted.slice(before.length).map((commit) => plan.lateHold(commit) !== undefined)).toEqual([true, true, false, false, true]);
});

test('erases the command ids that "log copy --forget" of earlier releases kept', async () => {
  const [created, deleted] = await commitsOf(by(1, { ...post, text: '' }, deletion));
  const { redacted } = await erase([{ ...created!, metadata: { commandId: 'hello' as CommandId, fingerprint: '' } }, deleted!]);
  expect(redacted[0]!.metadata).toEqual({ commandId: 'redacted\t0', fingerprint: '' });
});

test('large, sparse commit numbers give the same result, in any order', async () => {
  const { log, commits } = await writeRandomHistory(1);
  const renumber = (commit: RecordedCommit) => ({ ...commit, commit: 2 ** 40 + commit.commit * 977 });
  async function* renumberAll(batches: AsyncIterable<readonly RecordedCommit[]>) {
    for await (const batch of batches) yield batch.map(renumber);
  }
  const sparse: EventLog = {
    ...log,
    dense: false,
    read: (stream) => renumberAll(log.read(stream)),
    subscribe: (...args) => renumberAll(log.subscribe(...args)),
  };
  const plan = await planErasure(sparse, { cutoff: renumber(commits.at(-1)!).commit, deletedBy: Infinity, now: Infinity }, { operation });
  expect(commits.toReversed().map(renumber).map(plan.redact)).toEqual((await erase(commits)).redacted.toReversed().map(renumber));
});

test('the plan needs at most 64 bytes for each key', () => {
  const map = new DigestMap();
  const numbers = Array.from({ length: 30_000 }, (_, index) => index + 1);
  for (const number of numbers) for (const value of [number, 1]) map.raise(`post ${number}`, value);
  expect(numbers.filter((number) => map.get(`post ${number}`) !== number || map.get(`list ${number}`) !== 0)).toEqual([]);
  expect(map.bytes / numbers.length).toBeLessThanOrEqual(64);
});
