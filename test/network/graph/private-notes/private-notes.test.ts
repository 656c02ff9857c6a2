import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { createTown } from '../../../../src/operations/demo/town.ts';
import { joinWithApp, type AppUser } from '../../../support/app-users.ts';
import { quiet } from '../../../support/archives.ts';
import { gql } from '../../../support/graphql-client.ts';
import { appAt } from '../../../support/mastodon-app.ts';
import { userClient } from '../../../support/user-client.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { readZip } from '../../../support/zip.ts';

// Backup, restore and erasure are covered by test/network/data-lifecycle.slow.test.ts.

let system: WholeSystem;
let url: string;
let author: AppUser, subject: AppUser, bystander: AppUser;
let notePath: string;
let pairs = 0;

beforeAll(async () => {
  system = await startWholeSystem();
  [url] = system.urls;
  bystander = await joinWithApp(url, 'bystander');
});
afterAll(() => system.stop());

beforeEach(async () => {
  pairs += 1;
  [author, subject] = await Promise.all([joinWithApp(url, `author${pairs}`), joinWithApp(url, `subject${pairs}`)]);
  notePath = `accounts/${subject.id}/note`;
  await author.post(notePath, { comment: 'secret' });
});

async function setNote(input: object, user: { token?: string } = author) {
  const mutation = `mutation ($input: SetPrivateNoteInput!) {
    setPrivateNote(input: $input) { user { privateNote } position userErrors { code field } } }`;
  return (await gql(url, mutation, { input: { handle: subject.handle, ...input } }, user.token)).setPrivateNote;
}

async function noteSeenBy({ token }: { token?: string }, about = subject): Promise<string | null> {
  await system.caughtUp();
  return (await gql(url, `{ user(handle: "${about.handle}") { privateNote } }`, {}, token)).user.privateNote;
}

async function exportOf({ handle }: AppUser): Promise<string> {
  const file = join(await tempDir('private-notes'), 'export.zip');
  await system.runOperation({ job: 'export-user', arguments: { handle, file } }, quiet);
  return readZip(file, 'private_notes.csv');
}

describe('writing', () => {
  test('replaces a note through either API', { tags: 'journey' }, async () => {
    expect((await setNote({ text: ' one\r\ntwo ' })).user.privateNote).toBe('one\ntwo');
    expect(await author.get(`accounts/relationships?id=${subject.id}`)).toMatchObject([{ note: 'one\ntwo' }]);
    expect(await author.post(notePath, { comment: '<b>A & B</b>' })).toMatchObject({ id: subject.id, note: '<b>A & B</b>' });
    expect(await noteSeenBy(author)).toBe('<b>A & B</b>');
  });

  test.each([{ comment: '' }, { comment: ' \n' }, { comment: null }, {}, undefined])('clears a note with the body %j', async (body) => {
    expect((await author.post(notePath, body)).note).toBe('');
    expect(await noteSeenBy(author)).toBeNull();
  });

  test('does not let a retry overwrite a later note', async () => {
    const input = { text: 'first', commandId: 'retried' };
    const { position } = await setNote(input);
    await setNote({ text: 'second' });
    expect(await setNote(input)).toMatchObject({ position, userErrors: [] });
    expect((await setNote({ ...input, text: 'third' })).userErrors).toMatchObject([{ code: 'command-id-reused' }]);
    expect(await noteSeenBy(author)).toBe('second');
  });

  test('limits characters and bytes', async () => {
    const longest = '👍🏽'.repeat(limits.privateNoteGraphemesMax);
    await author.post(notePath, { comment: longest });
    expect(await author.refusal('POST', notePath, { comment: `${longest}a` })).toMatch(/^422 .*2000 characters/);
    const { userErrors } = await setNote({ text: `a${'\u0301'.repeat(limits.privateNoteBytesMax / 2)}` });
    expect(userErrors).toEqual([{ code: 'private-note-too-long', field: ['input', 'text'] }]);
    expect(await noteSeenBy(author)).toBe(longest);
  });

  test('rejects invalid input', async () => {
    expect((await setNote({ handle: 'nobody', text: 'a' })).userErrors).toMatchObject([{ code: 'user-not-found' }]);
    expect(await subject.refusal('POST', notePath, { comment: 'me' })).toMatch(/^422 .*yourself/);
    await expect(setNote({ text: 'a\0' })).rejects.toThrow('NUL');
  });
});

describe('privacy', () => {
  test('shows a note only to its author', async () => {
    expect(await Promise.all([author, subject, bystander, {}].map((user) => noteSeenBy(user)))).toEqual(['secret', null, null, null]);
    expect(await noteSeenBy(subject, author)).toBeNull();
    expect(await bystander.get(`accounts/relationships?id=${subject.id}`)).toMatchObject([{ note: '' }]);
    expect(await subject.get('notifications')).toEqual([]);
    expect(await exportOf(subject)).toBe('Account address,Note\n');
  });

  test('requires authentication and the right scopes', async () => {
    const [reader, writer] = [await author.withScopes('read:follows'), await author.withScopes('write:accounts write:mutes')];
    await expect(setNote({ text: 'a' }, {})).rejects.toThrow('UNAUTHENTICATED');
    expect(await appAt(url).refusal('POST', notePath)).toMatch(/^401/);
    expect(await reader.refusal('POST', notePath)).toMatch(/^403/);
    expect(await reader.get(`accounts/relationships?id=${subject.id}`)).toMatchObject([{ note: 'secret' }]);
    expect((await writer.post(`accounts/${subject.id}/unmute`)).note).toBe('');
    expect((await writer.post(notePath, { comment: 'new' })).note).toBe('new');
  });

  test('does not share a note between subscribers to the same document', async () => {
    await setNote({ text: 'different' }, bystander);
    await subject.say('First');
    const { publicTimeline } = await gql(url, '{ publicTimeline(first: 1) { edges { cursor } } }');
    const field = `publicTimeline(after: "${publicTimeline.edges[0].cursor}") { node { author { privateNote } } }`;
    const subscribers = [author.token, bystander.token, subject.token, undefined].map((token) => userClient(url, '', token).listen(field));
    // The first post may arrive while the subscriptions catch up. The second one is delivered live.
    for (const count of [1, 2]) {
      await subject.say(`Post ${count}`);
      await eventually(() => subscribers.every(({ entries }) => entries.length === count), 'every subscriber receives the post');
    }
    const expected = ['secret', 'different', null, null].map((privateNote) => ({ node: { author: { privateNote } } }));
    expect(subscribers.map(({ entries }) => entries)).toEqual(expected.map((entry) => [entry, entry]));
  });
});

describe('blocks and suspensions', () => {
  test('keeps a note readable and editable when the users block each other', async () => {
    await subject.post(`accounts/${author.id}/block`);
    expect((await author.post(`accounts/${subject.id}/block`)).note).toBe('secret');
    await author.post(notePath, { comment: 'blocked' });
    expect(await noteSeenBy(author)).toBe('blocked');
  });

  test('keeps a note about a suspended user readable and editable', async () => {
    await system.runOperation({ job: 'suspend-user', arguments: { handle: subject.handle } }, quiet);
    await author.post(notePath, { comment: 'suspended' });
    const query = `{ suspendedAccount(idOrHandle: "${subject.handle}") { privateNote } }`;
    expect((await author.gql(query)).suspendedAccount.privateNote).toBe('suspended');
    expect((await bystander.gql(query)).suspendedAccount.privateNote).toBeNull();
    expect(await exportOf(author)).toContain('"suspended"');
  });

  test('rejects a suspended author', async () => {
    await system.runOperation({ job: 'suspend-user', arguments: { handle: author.handle } }, quiet);
    expect(await author.refusal('POST', notePath, { comment: 'new' })).toMatch(/^40[13]/);
  });
});

describe('data lifecycle', () => {
  test('exports a formula as text', async () => {
    await setNote({ text: '=SUM(1,"2")\n@next' });
    expect(await exportOf(author)).toBe(`Account address,Note\n${subject.handle}@${new URL(url).host},"'=SUM(1,""2"")\n'@next"\n`);
  });

  test('deletes the notes by and about a deleted account, including one that arrives late', async () => {
    const { node } = system;
    const { send, idOf } = createTown(node, node.random, quiet.signal);
    const otherId = idOf(subject.handle);
    const rows = async () => {
      await system.caughtUp();
      return node.readSide!.database.query({
        text: `select from ${live}.private_notes where $1 in (user_id, other_id)`,
        values: [otherId],
      });
    };
    await setNote({ handle: author.handle, text: 'mutual' }, subject);
    expect(await rows()).toHaveLength(2);
    await userClient(url, subject.handle, subject.token).act('deleteAccount');
    expect(await rows()).toEqual([]);
    expect(await send(author.handle, { type: 'SetPrivateNote', otherId, text: 'late' })).toBe(true);
    expect(await rows()).toEqual([]);
  });

  test('rebuilds the same notes in a replay', async () => {
    const rows = () => system.node.readSide!.database.query({ text: `select * from ${live}.private_notes order by place` });
    await setNote({ text: 'replaced' });
    const before = await rows();
    await system.runOperation({ job: 'replay', arguments: { force: true } }, quiet);
    expect(await noteSeenBy(author)).toBe('replaced');
    expect(await rows()).toEqual(before);
  });
});
