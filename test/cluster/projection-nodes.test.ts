import { expect, onTestFinished, test } from 'vitest';
import { projections } from '../../src/network/tables.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { findPgBouncer, startPgBouncer } from '../support/pgbouncer.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { launchStarling, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { signUp, type UserClient } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';

const pgBouncer = await findPgBouncer();

/** Posts, and reads the post back through the search and network projections. The read may time out only if `isFailingOver`. */
async function readOwnWrite(user: UserClient, word: string, isFailingOver: boolean): Promise<void> {
  const { position } = (await user.ask(`mutation { createPost(input: { text: "${word}" }) { position } }`)).createPost;
  const read = () =>
    user.ask(`{ search(text: "${word}", type: POSTS, first: 5, atLeast: "${position}") { edges { node { ... on Post { text } } } } }`);
  const { search } = await (isFailingOver ? eventually(read, 'the projections catch up', 30_000) : read());
  expect(search.edges).toEqual([{ node: { text: word } }]);
}

test.for(['PostgreSQL', 'PgBouncer'])(
  'projection nodes share the work and fail over, with %s',
  { tags: 'costly' },
  async (server, { skip }) => {
    if (server === 'PgBouncer' && pgBouncer === undefined) skip('install PgBouncer to run this test');
    const [nats, postgres] = await Promise.all([startNatsServer({ jetStream: true }), startTestPostgres()]);
    onTestFinished(async () => void (await Promise.all([nats.remove(), postgres.stop()])));
    const { database, target } = await postgres.createDatabase();
    const pooler = server === 'PgBouncer' ? await startPgBouncer(pgBouncer!, target, 'session') : undefined;
    onTestFinished(() => pooler?.stop());
    const direct = `postgresql:///${target.database}?user=${target.user}&host=${encodeURIComponent(target.host)}`;
    const env = { NATS_URL: nats.url, DATABASE_URL: direct, STARLING_LOG: 'jetstream', STARLING_RATES: 'off' };

    async function join(name: string) {
      const args = ['start', '--roles', 'projections', '--name', name, '--log-level', 'info', '--data', await tempDir(name)];
      const DATABASE_URL = pooler ? `postgresql://starling@127.0.0.1:${pooler.port}/${target.database}` : direct;
      const { child, ended, output } = launchStarling(args, { ...env, DATABASE_URL });
      onTestFinished(async () => void (child.kill('SIGKILL'), await ended));
      await eventually(() => output().includes('is ready'), `${name} is ready`, 60_000);
      return { child, output };
    }

    const one = await join('one');
    const gateway = await startStarling({ dataDirectory: await tempDir('gateway'), env, args: ['--roles', 'gateway,actors'] });
    onTestFinished(async () => void (await gateway.stop()));
    const [ada] = await signUp(gateway.url, 'ada');

    /** Returns the projections of each node, such as `network | search statistics`. */
    async function readLayout(): Promise<string> {
      const nodes = await database.query<{ names: string }>({
        text: `select string_agg(name, ' ' order by name) as names from unnest($1::text[], $2::text[]) as known (name, projection)
             join starling.leases using (projection) where expires_at > now() group by node_id order by names`,
        values: [projections.map(({ name }) => name), projections.map(({ schema }) => schema)],
      });
      return nodes.map(({ names }) => names).join(' | ');
    }
    let posts = 0;
    async function writeUntil(layout: string, { isFailingOver = false } = {}): Promise<void> {
      while ((await readLayout()) !== layout) await readOwnWrite(ada, `word${posts++}x`, isFailingOver);
      await readOwnWrite(ada, `word${posts++}x`, isFailingOver);
    }

    const two = await join('two');
    await writeUntil('network | search statistics');
    expect((await runStarling(['status'], { env })).output).toMatch(/network .* running on two[\s\S]*search .* running on one/);
    expect(one.output()).not.toContain('waiting for the database');

    two.child.kill('SIGSTOP');
    await writeUntil('network search statistics', { isFailingOver: true });
    two.child.kill('SIGCONT');
    await writeUntil('network | search statistics');

    await join('three');
    await writeUntil('network | search | statistics');
    two.child.kill('SIGKILL');
    await writeUntil('network | search statistics', { isFailingOver: true });
    one.child.kill('SIGTERM');
    await writeUntil('network search statistics');

    const verified = await runStarling(['verify'], { env });
    expect(verified.exitCode, verified.output).toBe(0);
  },
);
