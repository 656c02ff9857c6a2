import { afterAll, beforeAll, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startSystem, type System } from '../../../integration/gateway/system.ts';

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

const isLoggedIn = async (token: string) => (await system.request('{ viewer { id } }', {}, token)).errors.length === 0;

test('changing the password invalidates the old one and ends all other sessions', async () => {
  const { token, logIn, change } = await startUser('ada');
  const { token: otherToken } = await logIn(old);
  expect(await isLoggedIn(otherToken)).toBe(true);
  expect(await change({ oldPassword: old, newPassword: changed })).toEqual({
    token: null,
    expiresAt: expect.any(String),
    user: { handle: 'ada' },
    position: expect.any(String),
    userErrors: [],
  });
  expect(await isLoggedIn(otherToken)).toBe(false);
  expect(await isLoggedIn(token)).toBe(true);
  expect((await logIn(old)).userErrors).toEqual([{ code: 'wrong-credentials' }]);
  expect(await isLoggedIn((await logIn(changed)).token)).toBe(true);
});

const deleteAccountDocument = 'mutation ($input: DeleteAccountInput!) { deleteAccount(input: $input) { userErrors { code } } }';

test('failed logins, even from the same IP address, do not stop a logged-in user from changing the password or deleting the account', async () => {
  const { token, logIn, change } = await startUser('besieged');
  for (let time = 0; time < limits.logInAttemptsPerHandleMax; time++) await logIn('guessed it');
  await expect(logIn(old)).rejects.toThrow('Too many attempts');
  expect((await change({ oldPassword: old, newPassword: changed })).userErrors).toEqual([]);
  expect((await system.gql(deleteAccountDocument, { input: { password: changed } }, token)).deleteAccount.userErrors).toEqual([]);
});

test('guessing the current password is rate limited per session', async () => {
  const { token, logIn, change } = await startUser('careless');
  for (let time = 0; time < limits.logInAttemptsPerHandleMax; time++) await change({ oldPassword: 'guessed it', newPassword: changed });
  await expect(change({ oldPassword: old, newPassword: changed })).rejects.toThrow('Too many attempts');
  await expect(system.gql(deleteAccountDocument, { input: { password: old } }, token)).rejects.toThrow('Too many attempts');
  const { token: otherToken } = await logIn(old);
  expect((await system.gql(deleteAccountDocument, { input: { password: old } }, otherToken)).deleteAccount.userErrors).toEqual([]);
});

test('a password change requires the current password and a long enough new one', async () => {
  const { logIn, change } = await startUser('eve');
  expect((await change({ oldPassword: 'guessed it', newPassword: changed })).userErrors).toEqual([
    { code: 'wrong-credentials', field: ['input', 'oldPassword'] },
  ]);
  expect((await change({ oldPassword: old, newPassword: 'short' })).userErrors).toEqual([
    { code: 'password-too-short', field: ['input', 'newPassword'] },
  ]);
  expect(await isLoggedIn((await logIn(old)).token)).toBe(true);
});

test('a retried password change returns the original result, and reusing its command id is rejected', async () => {
  const { logIn, change } = await startUser('bob');
  const input = { oldPassword: old, newPassword: changed, commandId: 'once' };
  const { position } = await change(input);
  expect(await change(input)).toMatchObject({ position, userErrors: [] });
  expect((await change({ oldPassword: changed, newPassword: 'another one', commandId: 'once' })).userErrors).toEqual([
    { code: 'command-id-reused', field: ['input', 'commandId'] },
  ]);
  expect((await logIn(changed)).userErrors).toEqual([]);
});

test('a login with the old password that races with the change leaves no valid session', async () => {
  const { logIn, change } = await startUser('race');
  const logIns = Array.from({ length: 4 }, () =>
    system.request('mutation { login(input: { handle: "race", password: "correct horse" }) { token } }'),
  );
  await Promise.all([...logIns, change({ oldPassword: old, newPassword: changed })]);
  for (const { data } of await Promise.all(logIns)) {
    const token = data?.login?.token as string | undefined;
    if (token) await eventually(async () => !(await isLoggedIn(token)), 'the session has ended', 1_000);
  }
  expect((await logIn(changed)).userErrors).toEqual([]);
});

test('logging out everywhere ends all sessions', async () => {
  const { token, logIn } = await startUser('cleo');
  const { token: otherToken } = await logIn(old);
  expect((await system.gql('mutation { logoutEverywhere { userErrors { code } } }', {}, otherToken)).logoutEverywhere).toEqual({
    userErrors: [],
  });
  expect([await isLoggedIn(token), await isLoggedIn(otherToken)]).toEqual([false, false]);
});
