import { afterAll, beforeAll, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startSystem } from '../../../integration/gateway/system.ts';
import type { System } from '../../../integration/gateway/system.ts';

let system: System;
beforeAll(async () => (system = await startSystem()));
afterAll(() => system?.stop());

const old = 'correct horse';
const changed = 'battery staple';

async function startUser(handle: string) {
  const { token } = await system.register(handle);
  const logIn = async (password: string) =>
    (
      await system.gql('mutation ($input: LoginInput!) { login(input: $input) { token userErrors { code } } }', {
        input: { handle, password },
      })
    ).login;
  const change = async (input: object) =>
    (
      await system.gql(
        `mutation ($input: ChangePasswordInput!) { changePassword(input: $input) {
          token expiresAt user { handle } position userErrors { code field } } }`,
        { input },
        token,
      )
    ).changePassword;
  return { token, logIn, change };
}

const isSignedIn = async (token: string) => (await system.ask('{ viewer { id } }', {}, token)).errors.length === 0;

test('a new password opens the account, the old one does not, and others who were logged in are logged out', async () => {
  const { token, logIn, change } = await startUser('ada');
  const { token: elsewhere } = await logIn(old);
  expect(await isSignedIn(elsewhere)).toBe(true);
  expect(await change({ oldPassword: old, newPassword: changed })).toEqual({
    token: null,
    expiresAt: expect.any(String),
    user: { handle: 'ada' },
    position: expect.any(String),
    userErrors: [],
  });
  expect(await isSignedIn(elsewhere)).toBe(false);
  expect(await isSignedIn(token)).toBe(true);
  expect((await logIn(old)).userErrors).toEqual([{ code: 'wrong-credentials' }]);
  expect(await isSignedIn((await logIn(changed)).token)).toBe(true);
});

const leaveDocument = 'mutation ($input: DeleteAccountInput!) { deleteAccount(input: $input) { userErrors { code } } }';

test('others who fail to log in, also at the same address, keep nobody who is signed in from it or from deleting the account', async () => {
  const { token, logIn, change } = await startUser('besieged');
  for (let time = 0; time < limits.logInAttemptsPerHandleMax; time++) await logIn('guessed it');
  await expect(logIn(old)).rejects.toThrow('Too many attempts');
  expect((await change({ oldPassword: old, newPassword: changed })).userErrors).toEqual([]);
  expect((await system.gql(leaveDocument, { input: { password: changed } }, token)).deleteAccount.userErrors).toEqual([]);
});

test('who guesses the old password in a session that was left open is stopped in that session alone', async () => {
  const { token, logIn, change } = await startUser('careless');
  for (let time = 0; time < limits.logInAttemptsPerHandleMax; time++) await change({ oldPassword: 'guessed it', newPassword: changed });
  await expect(change({ oldPassword: old, newPassword: changed })).rejects.toThrow('Too many attempts');
  await expect(system.gql(leaveDocument, { input: { password: old } }, token)).rejects.toThrow('Too many attempts');
  const { token: elsewhere } = await logIn(old);
  expect((await system.gql(leaveDocument, { input: { password: old } }, elsewhere)).deleteAccount.userErrors).toEqual([]);
});

test('it takes the old password, and a new one that is long enough', async () => {
  const { logIn, change } = await startUser('eve');
  expect((await change({ oldPassword: 'guessed it', newPassword: changed })).userErrors).toEqual([
    { code: 'wrong-credentials', field: ['input', 'oldPassword'] },
  ]);
  expect((await change({ oldPassword: old, newPassword: 'short' })).userErrors).toEqual([
    { code: 'password-too-short', field: ['input', 'newPassword'] },
  ]);
  expect(await isSignedIn((await logIn(old)).token)).toBe(true);
});

test('a client that repeats the command gets the same answer, and another password with its id is refused', async () => {
  const { logIn, change } = await startUser('bob');
  const input = { oldPassword: old, newPassword: changed, commandId: 'once' };
  const { position } = await change(input);
  expect(await change(input)).toMatchObject({ position, userErrors: [] });
  expect((await change({ oldPassword: changed, newPassword: 'another one', commandId: 'once' })).userErrors).toEqual([
    { code: 'command-id-reused', field: ['input', 'commandId'] },
  ]);
  expect((await logIn(changed)).userErrors).toEqual([]);
});

test('who logs in with the old password while it is changed is not signed in afterwards', async () => {
  const { logIn, change } = await startUser('race');
  const logIns = Array.from({ length: 4 }, () =>
    system.ask('mutation { login(input: { handle: "race", password: "correct horse" }) { token } }'),
  );
  await Promise.all([...logIns, change({ oldPassword: old, newPassword: changed })]);
  for (const { data } of await Promise.all(logIns)) {
    const token = data?.login?.token as string | undefined;
    if (token) await eventually(async () => !(await isSignedIn(token)), 'the session has ended', 1_000);
  }
  expect((await logIn(changed)).userErrors).toEqual([]);
});

test('logging out everywhere ends all sessions', async () => {
  const { token, logIn } = await startUser('cleo');
  const { token: elsewhere } = await logIn(old);
  expect((await system.gql('mutation { logoutEverywhere { userErrors { code } } }', {}, elsewhere)).logoutEverywhere).toEqual({
    userErrors: [],
  });
  expect([await isSignedIn(token), await isSignedIn(elsewhere)]).toEqual([false, false]);
});
