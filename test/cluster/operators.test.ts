import { expect, onTestFinished, test } from 'vitest';
import { gql, register } from '../support/graphql-client.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';

test("an operator can manage a cluster's users from another machine", async () => {
  const [server, postgres] = await Promise.all([startNatsServer({ jetStream: true }), startTestPostgres()]);
  onTestFinished(async () => {
    await server.remove();
    await postgres.stop();
  });
  const { target } = await postgres.createDatabase();
  const env = {
    NATS_URL: server.url,
    DATABASE_URL: `postgresql:///${target.database}?user=${target.user}&host=${encodeURIComponent(target.host)}`,
    STARLING_LOG: 'jetstream',
  };
  const node = await startStarling({ dataDirectory: await tempDir('node'), env });
  onTestFinished(async () => void (await node.stop()));
  const elsewhere = await tempDir('elsewhere');
  const run = (command: string) => runStarling([...command.split(' '), '--data', elsewhere], { env });

  const { token } = await register(node.url, 'ada');
  expect(await run('user create eve --generate')).toMatchObject({ exitCode: 0, output: expect.stringContaining('eve can log in') });
  await gql(node.url, 'mutation { report(input: { handle: "eve", reason: "spam" }) { userErrors { code } } }', {}, token);
  expect((await run('report list')).output).toContain('ada reported eve');
  expect(await run('user suspend eve')).toEqual({ exitCode: 0, output: 'eve is suspended.\n' });
  expect((await gql(node.url, '{ user(handle: "eve") { id } }')).user).toBeNull();
  expect(await run('user suspend eva')).toMatchObject({ exitCode: 1, output: expect.stringContaining('did you mean eve?') });
});
