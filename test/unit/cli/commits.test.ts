import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { featuresByFolder } from '../../../scripts/reference/stored-events.ts';
import { commitLines } from '../../../src/cli/output/commits.ts';
import type { RecordedCommit } from '../../../src/events/event-log.ts';
import { newCommandId, userStreamOf, type LogId } from '../../../src/events/ids.ts';
import { describeCommit } from '../../../src/operations/commits/describe-commit.ts';
import { systemRandom } from '../../../src/platform/random.ts';
import { ann, annRegistered, bob, post1 } from '../../support/given.ts';

const logId = '0c0c0c0c-0000-4000-8000-000000000003' as LogId;
const pinned = { type: 'PostPinned', postId: post1 };

function show(events: readonly object[], { stream = String(userStreamOf(ann)), commandId = 'key', fingerprint = 'hash' } = {}) {
  const commit = { commit: 7, stream, firstVersion: 3, predecessor: 5, time: 0, metadata: { commandId, fingerprint }, events };
  return describeCommit(commit as unknown as RecordedCommit, logId);
}

test('a field that is added to an event is hidden, even if it looks like an id', async () => {
  const added = { token: bob, words: ['secret'], byWord: { secret: true } };
  const ofUser = await show([annRegistered, pinned].map((event) => ({ ...event, ...added })));
  expect(ofUser?.events).toEqual([
    { version: 3, type: 'UserRegistered', fields: { handle: 'ann' }, fieldsHidden: true },
    { version: 4, type: 'PostPinned', fields: { postId: post1 }, fieldsHidden: true },
  ]);
  const ofSite = await show([{ type: 'OperatorsChanged', operatorIds: [ann], count: 1, ...added }], { stream: 'operators' });
  expect(ofSite?.events[0]?.fields).toEqual({ operatorIds: [ann], count: 1 });
});

test('a personal field is hidden, even if it contains only ids', async () => {
  const used = await show([{ type: 'InvitationUsed', invitationId: 'a1', userIds: [ann] }], { stream: 'invitation-a1' });
  expect(used?.events[0]?.fields).toEqual({});
});

test.for([
  { type: 'MuteTimed', mutedId: bob, until: 5 },
  { type: 'PollVoted', postId: post1, choices: [1] },
  { type: 'PostBookmarked', postId: post1 },
])('$type is printed without its fields', async (event) => {
  expect((await show([event]))?.events).toEqual([{ version: 3, type: event.type, fields: {}, fieldsHidden: true }]);
});

test('only random command ids are printed', async () => {
  for (const commandId of [randomUUID(), newCommandId(systemRandom)])
    expect(await show([pinned], { commandId })).toMatchObject({ commandId, commandIdHidden: false });
  for (const commandId of ['my-secret-word', `MigrateConversation:${randomUUID()}`, bob, '\u001B[2J'])
    expect(await show([pinned], { commandId })).toMatchObject({ commandId: null, commandIdHidden: true });
});

test('a report of a direct message looks like a report of an account', async () => {
  const report = { type: 'ReportMade', reportId: post1.replace(/1$/, '9'), userId: bob, reason: 'Spam' };
  expect(await show([{ ...report, postId: post1 }])).toEqual(await show([report]));
});

test('every event of the messaging features is left out, also after an erasure', async () => {
  const types = featuresByFolder().flatMap(([folder, { events = {} }]) => (folder.startsWith('messaging/') ? Object.keys(events) : []));
  expect(types).toContain('MessageSent');
  for (const type of types) {
    expect(await show([{ type }, { type: 'EventErased', erasedType: type }]), type).toBeUndefined();
    expect(await show([{ type }, pinned])).toMatchObject({ events: [{ version: 4, type: 'PostPinned' }] });
  }
});

test('control characters are escaped', async () => {
  const text = 'a\u001B[2J\u009B\u202E\u2028\n';
  const described = await show([{ type: 'DomainRuleRemoved', domain: text }], { stream: 'domain-rules', commandId: text });
  expect(commitLines(described!).join('')).toMatch(/^[ -~]+domain="a\\u001b[ -~]+$/);
});

test('an erased commit is marked', async () => {
  expect(commitLines((await show([pinned], { commandId: 'redacted\t3', fingerprint: '' }))!)[0]).toMatch(/ \(redacted\)$/);
});
