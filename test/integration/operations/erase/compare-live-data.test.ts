import { beforeAll, expect, test } from 'vitest';
import type { RecordedCommit } from '../../../../src/events/event-log.ts';
import type { CommandId } from '../../../../src/events/ids.ts';
import { compareCommit } from '../../../../src/operations/erase/checks/compare-commit.ts';
import { compareEvidence } from '../../../../src/operations/erase/checks/compare-evidence.ts';
import { allCommits } from '../../../support/editions.ts';
import { password } from '../../../support/lived-in/people.ts';
import { quietOperation, useModeratedSite } from '../../../support/moderated-site.ts';
import { checkedErasure, daysAgo, draftOf } from '../../../support/redacted-copy.ts';

// Each test adds one mistake to a correctly redacted log, while the read models are already past its end.

const { site, join, caseOf, decide } = useModeratedSite({ livedIn: true });
let correct: readonly RecordedCommit[];

beforeAll(async () => {
  const [ada, ben, { mod }] = [await join(), await join(), site];
  const [kept, removed] = [(await ada.upload()).id, (await ada.upload()).id];
  const media = [
    { id: kept, description: '<former alt text>' },
    { id: removed, description: '<removed image>' },
  ];
  const edited = await ada.post('<first version>', { media });
  await ada.act('editPost', `id: "${edited.id}" text: "<second version>" media: [{ id: "${kept}" description: "new" }]`);
  await ada.act('editPost', `id: "${edited.id}" text: "current"`);
  await ada.act('muteWord', 'word: "<muted word>"');
  await ada.ask(`mutation { sendMessage(input: { to: ["${ben.handle}"] text: "<message>" }) { position } }`);
  await ada.act('follow', 'handle: "mod" commandId: "<follow>"');

  const [restorable, appealable] = [await ada.post('<removed post>'), await ada.post('<appealable>')];
  for (const { id } of [restorable, appealable]) await decide(mod, ada, 'DELETE', `postId: "${id}"`);
  const appealed = await ada.post('<appealed>');
  await daysAgo(40, async () => {
    await decide(mod, ada, 'DELETE', `postId: "${appealed.id}"`);
    await ada.act('appeal', `decisionId: "${(await caseOf(mod, ada, 'person { lastDecision }')).person.lastDecision}" words: "Unfair"`);
  });
  for (const { id } of [appealable, appealed]) await ada.act('deletePost', `id: "${id}"`);

  const reported = await ben.post('<reported history>');
  await ben.act('editPost', `id: "${reported.id}" text: "<reported post>"`);
  await ben.act('updateProfile', 'bio: "<reported bio>"');
  const sent = await ben.ask(
    `mutation { it: sendMessage(input: { to: ["${ada.handle}"] text: "<reported message>" }) { message { id } } }`,
  );
  for (const target of [`postId: "${reported.id}"`, `handle: "${ben.handle}"`, `messageId: "${sent.it.message.id}"`])
    await ada.act('report', `${target} reason: "abuse"`);
  await ben.act('deleteAccount', `password: "${password}"`);
  const late = await ada.post('<deleted after the cutoff>');

  correct = (await checkedErasure(site.system)).commits;
  await ada.act('deletePost', `id: "${late.id}"`);
  await decide(mod, ben, '', `postId: "${reported.id}"`);
});

async function failureAfter(marker: string, change: (commit: RecordedCommit) => RecordedCommit): Promise<string> {
  const index = correct.findIndex((commit) => JSON.stringify(commit).includes(marker));
  expect(index).not.toBe(-1);
  const { commit, events } = correct[index]!;
  const { check } = await draftOf(site.system, correct.with(index, change(correct[index]!)));
  const error = await check().catch((cause: unknown) => cause);
  expect(error).toMatchObject({ code: 'ERASURE_UNSAFE', message: expect.stringContaining(`commit ${commit} (${events[0].type})`) });
  expect(String(error)).not.toContain('<');
  return String(error);
}

test('accepts the correct copy', async () => {
  expect(JSON.stringify(await allCommits(site.system.node.log))).toContain('<removed image>');
  expect(JSON.stringify(correct)).not.toContain('<removed image>');
  await (await draftOf(site.system, correct)).check();
});

test.for([
  ['<first version>', 'a version of a post'],
  ['<second version>', 'a version of a post'],
  ['<deleted after the cutoff>', 'a version of a post'],
  ['<former alt text>', 'an image'],
  ['<message>', 'a direct message'],
  ['<muted word>', '"mutedWords"'],
  ['<appealable>', 'evidence for an appeal'],
  ['<appealed>', 'evidence for an appeal'],
  ['<reported history>', 'evidence for report'],
  ['<reported post>', 'evidence for report'],
  ['<reported bio>', 'evidence for report'],
  ['<removed post>', 'a version of a post that has not been deleted'],
  ['<reported message>', 'evidence for report'],
] as const)('rejects a copy without %s', async ([marker, what]) => {
  expect(await failureAfter(marker, (commit) => JSON.parse(JSON.stringify(commit).replace(marker, '')))).toContain(what);
});

test.for<[string, Partial<RecordedCommit>]>([
  ['command id', { metadata: { commandId: 'other' as CommandId, fingerprint: 'other' } }],
  ['history of an account', { events: [{ type: 'EventErased', erasedType: 'UserFollowed' }] }],
  ['"type"', { events: [{ type: 'EventErased', erasedType: 'PostLiked' }] }],
])('rejects a change to the %s', async ([what, change]) => {
  expect(await failureAfter('<follow>', (commit) => ({ ...commit, ...change }))).toContain(what);
});

// A draft refuses these changes itself, so only faulty storage could return them.
test.for(['commit', 'stream', 'firstVersion', 'predecessor', 'time', 'events'])(
  'rejects a commit that is read back with another %s',
  (field) => {
    const commit = correct.at(-1)!;
    expect(() => compareCommit([commit, { ...commit, [field]: field === 'events' ? [] : -1 }])).toThrow(
      new RegExp(`change its .*${field}`),
    );
  },
);

test('rejects a change to a system stream', async () => {
  const failure = await failureAfter('RunStarted', (commit) => ({ ...commit, events: [{ ...commit.events[0], label: 'other' } as never] }));
  expect(failure).toContain('"label"');
});

test('rejects an incomplete copy', async () => {
  const { check } = await draftOf(site.system, correct.slice(0, -1), { cutoff: correct.length });
  await expect(check()).rejects.toThrow('the length of the log');
});

test('refuses to compare the evidence while the read models are behind the cutoff, because they may lack a report', async () => {
  const { log, readSide } = site.system.node;
  const scope = { cutoff: (await log.tail())!.position.commit + 1_000, now: Date.now() };
  const ports = { database: readSide!.database, operation: quietOperation, pauseIfDue: async () => undefined };
  await expect(compareEvidence({ original: log, copy: log, ...scope, ...ports })).rejects.toThrow('the read models are behind the log');
});
