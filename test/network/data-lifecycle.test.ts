import { hash } from 'node:crypto';
import { readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Command } from '../../src/actors/decider.ts';
import { savedSessionsName } from '../../src/operations/backup/saved-sessions.ts';
import { runCommandLine } from '../../src/cli/command-line.ts';
import { createTown } from '../../src/operations/demo/town.ts';
import { verifySystem } from '../../src/operations/verify/verify-system.ts';
import { logFolder, postgresFolder } from '../../src/platform/disk/data-directory.ts';
import { hashPassword } from '../../src/gateway/sessions/passwords.ts';
import { createAbout, defaultAbout } from '../../src/network/instance/about/about.ts';
import { eventTypes } from '../../src/network/events.ts';
import { freshData } from '../support/fresh-data.ts';
import { gql } from '../support/graphql-client.ts';
import { signUp } from '../support/people-online.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { readAll } from '../support/whole-log.ts';
import { startWholeSystem } from '../support/whole-system.ts';
import type { WholeSystem } from '../support/whole-system.ts';

const quiet = { signal: new AbortController().signal, report: () => undefined };
const digestOf = (text: string) => hash('sha256', text, 'base64url');

/** Each does everything. The first stays, the second leaves, and the third leaves while a report is open. */
const people = ['june_moves', 'lukas_b', 'petes_chess'] as const;
const friend = 'mabel_1948';

test('a system that has used everything stays sound through a backup, a restore, and a copy that forgets', async () => {
  const folder = await tempDir('life');
  const [file, data, copy] = [join(folder, 'backup'), join(folder, 'restored'), join(folder, 'copy')];
  let system: WholeSystem | undefined = await startWholeSystem();
  onTestFinished(() => system?.stop());
  const stop = async () => void (await system!.stop().finally(() => (system = undefined)));
  const sql = (text: string) => system!.node.readSide!.database.query({ text });

  const [{ token }] = await signUp(system.urls[0], ...people, friend);
  for (const person of people) await doEverything(system, person);
  await system.setRegistration('INVITED');
  const used = new Set<string>((await readAll(system.node.log)).flatMap(({ events }) => events.map(({ type }) => type)));
  expect(Object.entries(eventTypes).flatMap(([type, { generation }]) => (generation >= 4 && !used.has(type) ? type : []))).toEqual([]);
  const before = await look(system, token);
  expect(before.faults).toEqual([]);
  expect(before.seen.user.privateNote).toBe('private_june_moves');
  await system.runJob({ job: 'backup', arguments: { file } }, quiet);
  await stop();

  expect(await runCommandLine(['restore', file, '--data', data, '--log-level', 'warn'])).toBe(0);
  expect((await readFile(join(data, savedSessionsName), 'utf8')).match(/\w+@example/g)).toEqual(['june_moves@example']);
  await rename(join(await freshData('empty'), postgresFolder), join(data, postgresFolder));
  system = await startWholeSystem({ data });
  expect(await look(system, token)).toEqual(before);
  await sql(`insert into starling.invitations values ('expired', '', 1, '{}', 0, 0)`);
  await stop();

  // The read models stay, as `log copy` promises: `verify` holds them against what the copy gives.
  expect(await runCommandLine(['log', 'copy', data, copy, '--forget', '--verify', '--log-level', 'warn'])).toBe(0);
  await rm(join(data, logFolder), { recursive: true });
  await rename(join(copy, logFolder), join(data, logFolder));
  system = await startWholeSystem({ data });
  expect.soft(await look(system, token)).toEqual(before);
  const left = JSON.stringify(await readAll(system.node.log));
  expect
    .soft([...new Set(left.match(/(?:said|private)_\w+/g))].toSorted())
    .toEqual(['private_june_moves', 'said_june_moves', 'said_petes_chess']);
  expect(people.filter((person) => left.includes(digestOf(person)))).toEqual(['june_moves']);
  await eventually(async () => (await sql('select from starling.invitations')).length === 0, 'a node sweeps by itself');
}, 90_000);

async function look(system: WholeSystem, token: string | undefined) {
  await system.caughtUp();
  const { log, readSide } = system.node;
  const { faults, looked } = await verifySystem({ log, database: readSide!.database }, { sample: { users: 10, seed: 1 } }, quiet);
  expect(looked).toHaveProperty('read models');
  const query = `{ about { name } email { address } mutedWords { word } filters { title keywords { keyword } } followedTags lists { title } standing { history { kind words } }
    user(handle: "${friend}") { privateNote }
    homeTimeline { edges { node { text visibility } } } notifications { edges { node { kind } } } }`;
  return { faults: faults.flatMap(({ examples }) => examples), seen: await gql(system.urls[1], query, {}, token) };
}

async function doEverything({ node }: WholeSystem, person: (typeof people)[number]): Promise<void> {
  const { send, say, follow, idOf, newId, clock } = createTown(node, node.random, quiet.signal);
  const does = async (type: Command['type'], fields: object = {}, who: string = person) =>
    expect([type, await send(who, { type, ...fields } as Command).catch(String)]).toEqual([type, true]);
  const [me, other, said, secret, digest] = [idOf(person), idOf(friend), `said_${person}`, `private_${person}`, digestOf(person)];
  const later = clock.now() + 3_600_000;
  const { version, ...description } = defaultAbout;
  await createAbout(node).describe({ ...description, name: 'Harbour' }, version, me);

  await node.readSide!.database.query({
    text: `insert into starling.addresses values ($1, $2, 'en')`,
    values: [me, `${person}@example.org`],
  });
  const keyId = digestOf('key');
  await does('AddPasskey', { keyId, credentialId: secret, publicKey: secret, domain: 'localhost', name: secret });
  await does('RemovePasskey', { keyId });
  await does('LinkIdentity', { identity: digest });
  await does('UnlinkIdentity');
  await does('MakeRecoveryCode', { codeHash: digest });

  await follow(person, friend);
  const term = { seconds: 3_600, until: later };
  for (const type of ['MuteWord', 'UnmuteWord', 'MuteWord'] as const) await does(type, { word: secret });
  for (const type of ['FollowTag', 'UnfollowTag', 'FollowTag'] as const) await does(type, { tag: secret });
  for (const text of [secret, '', secret]) await does('SetPrivateNote', { otherId: other, text });
  for (const filterId of ['100000000000000001', '100000000000000002']) {
    const keywords = ['100000000000000003', '100000000000000004'].map((id) => ({ id, keyword: secret, wholeWord: true }));
    const filter = { id: filterId, title: secret, action: 'warn', contexts: ['home'], expiresAt: null, keywords };
    await does('CreateFilter', { filter, replacedWords: [], inputHash: filterId });
    await does('UpdateFilter', { filterId, settings: null, savedKeywords: [], removedKeywordIds: [keywords[0]!.id], inputHash: filterId });
  }
  await does('DeleteFilter', { filterId: '100000000000000001' });
  await does('MuteUser', { otherId: me, term }, friend);
  await does('UpdateProfile', { bio: said });
  for (const visibility of ['unlisted', 'followers']) await does('ChooseDefaultVisibility', { visibility, whileLocked: false });
  await does('ChangePrivacy', { strangersApart: true });
  const list = { listId: newId(), memberId: other };
  await does('CreateList', { ...list, title: 'first' });
  await does('SetListReplyPolicy', { ...list, replyPolicy: 'none' });
  for (const type of ['RenameList', 'AddToList', 'RemoveFromList', 'DeleteList'] as const) await does(type, { ...list, title: secret });
  await does('CreateList', { listId: newId(), title: secret });

  const poll = { options: ['yes', 'no'], seconds: 3_600, endsAt: later };
  const question = await say(friend, 'Well, @june_moves?', { poll });
  await does('Vote', { ...question.post, choices: [1], isLate: false });
  await does('EndPoll', question.post, friend);
  const closed = await say(person, said, { parent: question, visibility: 'followers' });
  await say(friend, 'I see', { parent: closed, visibility: 'followers' });
  const own = await say(person, said, { poll: { ...poll, options: [said, 'no'] }, answers: 'followed' });
  await does('Vote', { ...own.post, choices: [0], isLate: false }, friend);
  await does('ChangeAnswerRule', { ...own.post, rule: 'everybody' });
  const answer = await say(friend, 'Really?', { parent: own, quote: own.post });
  for (const type of ['HideAnswer', 'UnhideAnswer'] as const) await does(type, answer.post);
  for (const type of ['LeaveThread', 'RejoinThread', 'PinPost', 'UnpinPost'] as const) await does(type, own.post);
  await does('RevokeQuote', { postId: answer.post.postId, quotedId: own.post.postId });
  const quoting = await say(person, said, { quote: question.post });
  await does('Repost', quoting.post, friend);
  await does('EditPost', {
    ...quoting.post,
    text: `${said} @${friend}`,
    details: { language: 'en' },
    number: 1,
    asked: 'edit',
    changesNothing: false,
    formerHandles: [],
  });
  await does('ImportPost', { postId: newId(), text: said, history: { parentUnavailable: true } });
  const messageIds = [newId(), newId()];
  for (const messageId of messageIds) await does('SendMessage', { messageId, to: [other], text: secret, standing: 'answered' });
  for (const type of ['LikeMessage', 'UnlikeMessage', 'LikeMessage'] as const) await does(type, { messageId: messageIds[1], senderId: me });
  await does('DeleteMessage', { messageId: messageIds[0] });

  await does('ChangeLock', { locked: true });
  await follow(friend, person);
  for (const type of ['AcceptFollower', 'RemoveFollower'] as const) await does(type, { followerId: other });
  await does('ChangeLock', { locked: false });

  const decided = { decisionId: newId(), by: other, words: 'Be kind' };
  await does('Decide', { ...decided, ...closed.post, measures: ['DELETE', 'LIMIT'], rule: '', until: later, reportIds: [], seen: null });
  for (const type of ['MakeNote', 'Appeal'] as const) await does(type, { ...decided, words: said });
  for (const type of ['AnswerAppeal', 'EndMeasures', 'RecordResetLink'] as const) await does(type, { ...decided, granted: false });
  await does('RecordAdmission', { kind: 'APPLICATION_APPROVED', by: other, count: null, until: null });
  for (const moderator of [true, false]) await does('SetRole', { by: other, moderator });
  await does('SetRateLimitExemption', { exempt: true, byOperator: true });

  if (person === people[0]) return;
  if (person === people[2]) await does('MakeReport', { reportId: newId(), userId: me, reason: 'rude' }, friend);
  await does('RecoverAccount', { codeHash: digest, passwordHash: await hashPassword(secret) });
  await does('DeleteAccount');
}
