import { expect, test } from 'vitest';
import { gql, gqlResponse } from '../support/graphql-client.ts';
import { livedInData } from '../support/lived-in/lived-in-data.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { endOrphans, runScripted, startStarling } from '../support/starling-process.ts';
import { eventually } from '../support/wait-for.ts';

test('the user and report commands work with and without a running node', async ({ onTestFinished }) => {
  const data = await livedInData('operators');
  const running = await startStarling({ dataDirectory: data });
  onTestFinished(async () => {
    await running.stop();
    await endOrphans(data);
  });
  /** `input` is written to standard input. */
  const run = (command: string, input?: string) => runScripted([...command.split(' '), '--data', data], input);
  const json = async (command: string, input?: string) => {
    const result = await run(`${command} --json`, input);
    expect(result).toMatchObject({ exitCode: 0 });
    return JSON.parse(result.results);
  };
  const logIn = async (url: string, handle: string, password: string) =>
    (await gql(url, 'mutation ($input: LoginInput!) { login(input: $input) { token } }', { input: { handle, password } })).login.token;

  const token = await tokenOf(running.url, 'ada');
  const iris = await tokenOf(running.url, 'iris');
  const reason = 'spam \u001B[2J\u009B2J\nand more';
  const reporting = 'mutation ($input: ReportInput!) { report(input: $input) { userErrors { code } } }';
  await gql(running.url, reporting, { input: { handle: 'iris', reason } }, token);

  const shown = await run('report list');
  expect(shown.results).toContain('ada reported iris');
  // oxlint-disable-next-line no-control-regex -- the output must contain no control characters
  expect(shown.results).not.toMatch(/[\u0000-\u0009\u000B-\u001F\u007F-\u009F]/);
  const { reports } = await json('report list');
  const reportsByAda = reports.filter(({ reporter }: { reporter: string }) => reporter === 'ada');
  expect(reportsByAda).toMatchObject([{ user: 'iris', reason, closedAt: null }]);
  expect(await run('user create bert', 'correct horse\n')).toMatchObject({ exitCode: 0, results: 'bert can log in.\n' });
  expect(await logIn(running.url, 'bert', 'correct horse')).toMatch(/^st_/);
  expect(await run('user create bert', 'correct horse\n')).toMatchObject({ exitCode: 1, results: '' });
  expect(await run('user create cat')).toMatchObject({ exitCode: 2, messages: expect.stringContaining('--generate') });
  expect(await run('user password berd --generate')).toMatchObject({
    exitCode: 1,
    messages: expect.stringContaining('did you mean bert?'),
  });

  expect((await gql(running.url, '{ viewer { handle } }', {}, iris)).viewer).toEqual({ handle: 'iris' });
  expect(await run('user password iris --generate')).toMatchObject({ exitCode: 0 });
  const isRejected = async () => (await gqlResponse(running.url, '{ viewer { handle } }', {}, iris)).errors.length > 0;
  await eventually(isRejected, 'the session of iris has ended', 2_000);

  const posting = 'mutation { createPost(input: { text: "hello" }) { post { id } } }';
  const { id } = (await gql(running.url, posting, {}, token)).createPost.post;
  await gql(running.url, reporting, { input: { postId: id, reason: 'my mistake' } }, token);
  expect(await run(`post delete ${id}`)).toMatchObject({ exitCode: 0, results: 'Deleted the post by ada.\n' });
  expect((await run('report list')).results).toContain('text     (deleted) hello\n');
  expect(await run('user suspend iris')).toMatchObject({ exitCode: 0, results: 'iris is suspended.\n' });
  expect(await run('user suspend iris')).toMatchObject({ exitCode: 1, results: '', messages: expect.stringContaining('already') });
  expect((await gql(running.url, '{ user(handle: "iris") { id } }')).user).toBeNull();

  await running.stop();
  expect((await json('user list --count 100')).users.map(({ handle }: { handle: string }) => handle)).toEqual(
    expect.arrayContaining(['ada', 'bert', 'iris']),
  );
  const { password } = await json('user password bert --generate');
  expect(await json(`report close ${reportsByAda[0].id}`)).toEqual({ id: reportsByAda[0].id, changed: true });
  expect(await run(`report close ${reportsByAda[0].id}`)).toMatchObject({ exitCode: 0, results: 'The report was already closed.\n' });

  expect(await run('user restore iris')).toMatchObject({ exitCode: 0 });
  expect(await run('user delete ada')).toMatchObject({ exitCode: 0, results: 'ada is deleted.\n' });

  const again = await startStarling({ dataDirectory: data });
  onTestFinished(async () => void (await again.stop()));
  expect(await logIn(again.url, 'bert', 'correct horse')).toBeNull();
  expect(await logIn(again.url, 'bert', password)).toMatch(/^st_/);
  expect(await gql(again.url, '{ iris: user(handle: "iris") { handle } ada: user(handle: "ada") { handle } }')).toEqual({
    iris: { handle: 'iris' },
    ada: null,
  });
});
