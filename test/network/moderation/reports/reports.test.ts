import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import type { OperationContext } from '../../../../src/operations/runtime/context.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { limits } from '../../../../src/config/limits.ts';
import type { Node } from '../../../../src/node/node.ts';
import { projections } from '../../../../src/network/tables.ts';
import { startSystem, type System } from '../../../integration/gateway/system.ts';
import { closeReportOperation, listReportsOperation, deletePostOperation } from '../../../../src/operations/admin/moderation.ts';
import {
  createUserOperation,
  deleteUserOperation,
  listUsersOperation,
  passwordOperation,
  restoreOperation,
  suspendOperation,
} from '../../../../src/operations/admin/users.ts';

// Filing reports, and the command-line jobs that operators use to act on them.

let system: System;
let node: Node;
const job: OperationContext = { signal: new AbortController().signal, report: () => undefined };
beforeAll(async () => {
  system = await startSystem();
  const { log, database, services } = system;
  const readSide = { database, positions: services.readModel, caughtUp: services.caughtUp, projections, running: [] };
  // A partial node, with only the parts that these jobs use.
  node = {
    log,
    commands: services.commands,
    clock: services.clock,
    logger: services.logger,
    readSide,
  } as Partial<Node> as Node;
});
afterAll(() => system?.stop());

const reportMutation = 'mutation ($input: ReportInput!) { report(input: $input) { commandId userErrors { code field } } }';
const report = async (token: string, input: object) => (await system.gql(reportMutation, { input }, token)).report.userErrors;
const errorCodesOf = async (token: string | undefined, input: object) =>
  (await system.request(reportMutation, { input }, token)).errors.map(({ extensions }) => extensions?.code);

describe('a report', () => {
  test('of a post or a user reaches the operators, with the text and the reason', { tags: 'journey' }, async () => {
    const [ada, eve] = [await system.register('ada1'), await system.register('eve1')];
    const post = await system.createPost(eve.token, 'Buy followers');
    expect(await report(ada.token, { postId: post.id, reason: ' spam ' })).toEqual([]);
    expect(await report(ada.token, { handle: '@Eve1', reason: 'all of it' })).toEqual([]);
    const { reports } = await listReportsOperation.run(node, { count: 2 }, job);
    expect(reports).toMatchObject([
      { reporter: 'ada1', user: 'eve1', postId: null, postText: null, reason: 'all of it', closedAt: null },
      { reporter: 'ada1', user: 'eve1', postId: post.id, postText: 'Buy followers', reason: 'spam', closedAt: null },
    ]);
  });

  test('requires a reason and exactly one target that the viewer can see', async () => {
    const [ada, eve] = [await system.register('ada2'), await system.register('eve2')];
    const post = await system.createPost(eve.token, 'hello');
    const reason = 'spam';
    expect(await errorCodesOf(undefined, { postId: post.id, reason })).toEqual(['UNAUTHENTICATED']);
    expect(await errorCodesOf(ada.token, { reason })).toEqual(['BAD_USER_INPUT']);
    expect(await errorCodesOf(ada.token, { postId: post.id, handle: 'eve2', reason })).toEqual(['BAD_USER_INPUT']);
    for (const wrong of ['', ' \n', 'x'.repeat(limits.reportReasonGraphemesMax + 1), 'a\0b'])
      expect(await errorCodesOf(ada.token, { postId: post.id, reason: wrong })).toEqual(['BAD_USER_INPUT']);
    expect(await report(ada.token, { handle: 'nobody2', reason })).toEqual([{ code: 'user-not-found', field: ['input', 'handle'] }]);
    const notFound = [{ code: 'post-not-found', field: ['input', 'postId'] }];
    expect(await report(ada.token, { postId: 'what?', reason })).toEqual(notFound);
    await system.gql('mutation { block(input: { handle: "ada2" }) { position user { id } } }', {}, eve.token);
    expect(await report(ada.token, { postId: post.id, reason })).toEqual(notFound);
    // The profile stays visible despite the block, so it can be reported.
    expect(await report(ada.token, { handle: 'eve2', reason })).toEqual([]);
  });

  test('is filed once when retried with the same commandId', async () => {
    const { token } = await system.register('ada3');
    await system.register('eve3');
    const before = await listReportsOperation.run(node, {}, job);
    const input = { handle: 'eve3', reason: 'spam', commandId: 'once' };
    for (let time = 0; time < 3; time++) expect(await report(token, input)).toEqual([]);
    expect(await report(token, { ...input, reason: 'other' })).toEqual([{ code: 'command-id-reused', field: ['input', 'commandId'] }]);
    expect((await listReportsOperation.run(node, {}, job)).open).toBe(before.open + 1);
  });

  test('is rate limited per user', async () => {
    const [ada, ben] = [await system.register('ada4'), await system.register('ben4')];
    const input = { handle: 'ben4', reason: 'again' };
    for (let time = 0; time < limits.reportsPerUserMax; time++) expect(await report(ada.token, input)).toEqual([]);
    expect(await errorCodesOf(ada.token, input)).toEqual(['RATE_LIMITED']);
    expect(await report(ben.token, { handle: 'ada4', reason: 'reports me' })).toEqual([]);
  });

  test('is closed only once, even concurrently, and is listed after the open reports', async () => {
    const { token } = await system.register('ada5');
    await system.register('eve5');
    for (const reason of ['first', 'second', 'third']) await report(token, { handle: 'eve5', reason });
    const [third, second] = (await listReportsOperation.run(node, { count: 3 }, job)).reports;
    expect(await closeReportOperation.run(node, { id: second!.id }, job)).toEqual({ id: second!.id, changed: true });
    expect(await closeReportOperation.run(node, { id: second!.id }, job)).toEqual({ id: second!.id, changed: false });
    const both = await Promise.all([0, 1].map(() => closeReportOperation.run(node, { id: third!.id }, job)));
    expect(both.map(({ id }) => id)).toEqual([third!.id, third!.id]);
    await expect(closeReportOperation.run(node, { id: 'x' }, job)).rejects.toThrow('there is no report "x"');

    const { open, closed } = await listReportsOperation.run(node, { count: 1 }, job);
    expect(closed).toBe(2);
    const seen = [];
    for (let after: string | null | undefined; after !== null;) {
      const page = await listReportsOperation.run(node, { count: 7, ...(after !== undefined && { after }) }, job);
      seen.push(...page.reports);
      after = page.next;
    }
    expect(new Set(seen.map(({ id }) => id)).size).toBe(open + closed);
    expect(seen.map(({ closedAt }) => closedAt !== null)).toEqual([...Array(open).fill(false), ...Array(closed).fill(true)]);
    expect((await listReportsOperation.run(node, { count: 1_000, onlyOpen: true }, job)).reports.length).toBe(open);
  });
});

describe('an operator', () => {
  const logIn = async (handle: string, password: string) =>
    (await system.gql('mutation ($input: LoginInput!) { login(input: $input) { token } }', { input: { handle, password } })).login.token;

  test('creates accounts, with validation of the handle and name', async () => {
    expect(await createUserOperation.run(node, { handle: 'New_One', name: 'New  One', password: 'correct horse' }, job)).toMatchObject({
      handle: 'new_one',
    });
    expect(await logIn('new_one', 'correct horse')).toMatch(/^st_/);
    await expect(createUserOperation.run(node, { handle: 'new_one', password: 'correct horse' }, job)).rejects.toThrow('taken');
    await expect(createUserOperation.run(node, { handle: 'no-handle', password: 'correct horse' }, job)).rejects.toThrow(
      'is not a valid handle',
    );
    await expect(createUserOperation.run(node, { handle: 'x', name: 'a\nb', password: 'correct horse' }, job)).rejects.toThrow(
      'line breaks',
    );
    await expect(createUserOperation.run(node, { handle: 'x' }, job)).rejects.toThrow('argument "password" is required');
    await expect(createUserOperation.run(node, { bio: 'x' }, job)).rejects.toThrow(
      'argument "bio" is unknown (supported arguments: handle, name, password)',
    );
  });

  test('sets a password, which ends all sessions', async () => {
    const { token } = await system.register('forgetful');
    await passwordOperation.run(node, { handle: 'forgetful', password: 'another horse' }, job);
    expect((await system.request('{ viewer { id } }', {}, token)).errors).toMatchObject([{ extensions: { code: 'UNAUTHENTICATED' } }]);
    expect(await logIn('forgetful', 'correct horse')).toBeNull();
    expect(await logIn('forgetful', 'another horse')).toMatch(/^st_/);
    await expect(passwordOperation.run(node, { handle: 'forgetfull', password: 'another horse' }, job)).rejects.toThrow(
      'there is no user "forgetfull"; did you mean forgetful?',
    );
  });

  test('suspends and restores an account, and gets an error for repeating either', async () => {
    const { token } = await system.register('loud');
    const post = await system.createPost(token, 'LOUD');
    const seen = async () => {
      const { user, post: found } = await system.gql('query ($id: ID!) { user(handle: "loud") { name } post(id: $id) { text } }', {
        id: post.id,
      });
      return [user?.name, found?.text];
    };
    const suspended = async () => (await listUsersOperation.run(node, { suspended: true }, job)).users.map(({ handle }) => handle);
    await suspendOperation.run(node, { handle: 'loud' }, job);
    expect(await seen()).toEqual([undefined, undefined]);
    expect(await suspended()).toEqual(['loud']);
    expect((await listUsersOperation.run(node, { prefix: 'loud' }, job)).users).toMatchObject([{ handle: 'loud', suspended: true }]);
    expect((await system.request('{ viewer { id } }', {}, token)).errors).toMatchObject([{ extensions: { code: 'UNAUTHENTICATED' } }]);
    await expect(suspendOperation.run(node, { handle: 'loud' }, job)).rejects.toThrow('loud is already suspended');
    await restoreOperation.run(node, { handle: 'loud' }, job);
    expect(await seen()).toEqual(['loud', 'LOUD']);
    expect(await suspended()).toEqual([]);
    await expect(restoreOperation.run(node, { handle: 'loud' }, job)).rejects.toThrow('loud is not suspended');
    await expect(restoreOperation.run(node, { handle: 'lout' }, job)).rejects.toThrow('there is no user "lout"; did you mean loud?');
  });

  test('deletes posts and accounts, and still sees what was reported', async () => {
    const [troll, calm] = await Promise.all(['troll', 'calm', 'fan'].map((handle) => system.register(handle)));
    const post = await system.createPost(troll!.token, 'grr');
    const other = await system.createPost(troll!.token, 'grr grr');
    const before = (await listReportsOperation.run(node, {}, job)).open;
    await report(calm!.token, { postId: post.id, reason: 'rude' });
    await report(calm!.token, { postId: other.id, reason: 'rude' });
    await report(calm!.token, { handle: 'troll', reason: 'rude' });
    await report(troll!.token, { handle: 'calm', reason: 'boring' });
    expect(await deletePostOperation.run(node, { id: post.id }, job)).toEqual({ id: post.id, author: 'troll' });
    expect((await listReportsOperation.run(node, { count: 4 }, job)).reports).toMatchObject([
      { reporter: 'troll', user: 'calm', userDeleted: false },
      { user: 'troll', postId: null, postText: null, deletedText: null, userDeleted: false },
      { postText: 'grr grr', deletedText: null },
      { postText: null, deletedText: 'grr' },
    ]);
    expect((await system.gql('query ($id: ID!) { post(id: $id) { text } }', { id: post.id })).post).toBeNull();
    await expect(deletePostOperation.run(node, { id: post.id }, job)).rejects.toThrow('there is no post');

    await deleteUserOperation.run(node, { handle: 'troll' }, job);
    const { open, reports } = await listReportsOperation.run(node, { count: 4 }, job);
    expect(open).toBe(before + 4);
    expect(reports).toMatchObject([
      { reporter: null, user: 'calm', reason: 'boring' },
      { reporter: 'calm', user: 'troll', userDeleted: true },
      { reporter: 'calm', user: 'troll', userDeleted: true, postText: null, deletedText: 'grr grr' },
      { reporter: 'calm', user: 'troll', userDeleted: true, postText: null, deletedText: 'grr' },
    ]);
    for (const { id } of reports) expect(await closeReportOperation.run(node, { id }, job)).toEqual({ id, changed: true });
    expect((await listReportsOperation.run(node, {}, job)).open).toBe(before);
    for (const change of [deleteUserOperation, suspendOperation, restoreOperation])
      await expect(change.run(node, { handle: 'troll' }, job)).rejects.toThrow('the account troll has been permanently deleted');
    await expect(createUserOperation.run(node, { handle: 'troll', password: 'correct horse' }, job)).rejects.toThrow('taken');
    expect((await listUsersOperation.run(node, { prefix: 'troll' }, job)).users).toEqual([]);
  });

  test('paginates users by handle or newest first, filtered by prefix', async () => {
    for (const handle of ['list_b', 'list_c', 'list_a']) await system.register(handle);
    const handles = async (given: object) => {
      const { users, total, next } = await listUsersOperation.run(node, { prefix: 'List_', ...given }, job);
      return [users.map(({ handle }) => handle).join(' '), total, next];
    };
    expect(await handles({})).toEqual(['list_a list_b list_c', 3, null]);
    expect(await handles({ count: 2 })).toEqual(['list_a list_b', 3, 'list_b']);
    expect(await handles({ count: 2, after: 'list_b' })).toEqual(['list_c', 3, null]);
    expect(await handles({ count: 1, newest: true })).toEqual(['list_a', 3, 'list_a']);
    expect(await handles({ newest: true, after: 'list_a' })).toEqual(['list_c list_b', 3, null]);
  });
});

test('`verify` rebuilds the same reports, and finds those that differ from the log', async () => {
  const { log, database } = system;
  const verify = () => verifySystem({ log, database }, { sample: { users: 10, seed: 1 } }, job);
  expect(await verify()).toMatchObject({ sound: true });
  const { reports } = await listReportsOperation.run(node, { count: 3 }, job);
  await database.query({ text: `update ${live}.reports set reason = 'other' where id = $1`, values: [reports[0]!.id] });
  await database.query({ text: `delete from ${live}.reports where id = $1`, values: [reports[1]!.id] });
  expect((await verify()).faults.find(({ kind }) => kind === 'reports')?.count).toBe(2);
});
