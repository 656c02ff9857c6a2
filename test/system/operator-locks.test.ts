import { expect, test } from 'vitest';
import { limits } from '../../src/config/limits.ts';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { livedInData } from '../support/lived-in/lived-in-data.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';

test('an operator can close and open registration, and clear login lockouts', async ({ onTestFinished }) => {
  const data = await livedInData('locks');
  const { url, stop } = await startStarling({ dataDirectory: data });
  onTestFinished(async () => {
    await stop();
    await endOrphans(data);
  });
  const run = async (...command: string[]) => runStarling([...command, '--data', data]);
  const registering = 'mutation ($input: RegisterInput!) { register(input: $input) { token userErrors { code field } } }';
  const alma = { handle: 'alma', password: 'correct horse', commandId: 'once' };
  const signUp = async (input: object) => (await gql(url, registering, { input })).register;

  expect((await signUp(alma)).token).toMatch(/^st_/);
  expect(await run('registration', 'close')).toEqual({ exitCode: 0, output: 'Registration is closed.\n' });
  expect(await signUp({ ...alma, handle: 'bert', commandId: 'other' })).toEqual({
    token: null,
    userErrors: [{ code: 'registration-closed', field: null }],
  });
  expect(await gql(url, '{ about { joining } }')).toEqual({ about: { joining: 'CLOSED' } });
  // Retrying an earlier sign-up still succeeds, because its response may have been lost.
  expect((await signUp(alma)).token).toMatch(/^st_/);
  expect(await run('registration', 'open')).toEqual({ exitCode: 0, output: expect.stringMatching(/^Registration is open, so anyone/) });
  expect(await gql(url, '{ about { joining } }')).toEqual({ about: { joining: 'OPEN' } });
  await register(url, 'bert');
  expect(await run('registration', 'maybe')).toMatchObject({ exitCode: 2 });

  const logIn = (password: string) =>
    gqlResponse(url, 'mutation ($input: LoginInput!) { login(input: $input) { token } }', { input: { handle: 'alma', password } });
  for (let time = 0; time < limits.logInAttemptsPerHandleMax; time++) await logIn('wrong horse');
  expect((await logIn('correct horse')).errors).toMatchObject([{ extensions: { code: 'RATE_LIMITED' } }]);
  expect(await run('unlock')).toEqual({ exitCode: 0, output: 'Cleared all login lockouts.\n' });
  expect(await run('unlock')).toEqual({ exitCode: 0, output: 'Nobody was locked out.\n' });
  expect((await logIn('correct horse')).data).toMatchObject({ login: { token: expect.stringMatching(/^st_/) } });
});
