import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { launchStarling, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

const nextVersion = { NODE_OPTIONS: `--import ${fileURLToPath(new URL('../support/next-version.js', import.meta.url))}` };

async function startServers() {
  const nats = await startNatsServer({ jetStream: true });
  onTestFinished(() => nats.remove());
  const postgres = await startTestPostgres();
  onTestFinished(() => postgres.stop());
  const { target } = await postgres.createDatabase();
  const database = `postgresql:///${target.database}?user=${target.user}&host=${encodeURIComponent(target.host)}`;
  return { NATS_URL: nats.url, DATABASE_URL: database, STARLING_LOG: 'jetstream' };
}

async function startGateway(env: Record<string, string>) {
  const gateway = await startStarling({ dataDirectory: await tempDir('front'), args: ['--roles', 'gateway,projections'], env });
  onTestFinished(() => gateway.kill());
  return gateway;
}

async function startActors(env: Record<string, string>) {
  const node = launchStarling(['actors'], env);
  onTestFinished(() => {
    node.child.kill('SIGKILL');
    return node.ended.then(() => undefined);
  });
  await eventually(() => node.output().includes('is ready'), 'the actor node is ready', 30_000);
  return async () => {
    node.child.kill('SIGTERM');
    expect(await node.ended, node.output()).toBe(0);
  };
}

const follow = 'mutation ($input: FollowInput!) { follow(input: $input) { position userErrors { code } } }';
const unfollow = 'mutation ($input: FollowInput!) { unfollow(input: $input) { position userErrors { code } } }';
const followersOfAda = 'query ($atLeast: Position) { user(handle: "ada", atLeast: $atLeast) { followerCount } }';
const post = 'mutation ($input: CreatePostInput!) { createPost(input: $input) { post { id } position userErrors { code } } }';

// The next version is simulated by patching the current program when it starts.
test('during a rolling upgrade, no node receives anything that it cannot read', async () => {
  const env = await startServers();
  const oldGateway = await startGateway(env);
  const stopOldActors = await startActors(env);
  await register(oldGateway.url, 'ada');
  const users = await Promise.all(
    Array.from({ length: 24 }, async (_, number) => ({ handle: `u${number}`, ...(await register(oldGateway.url, `u${number}`)) })),
  );
  /** Sends one mutation for every user. Calls with the same `name` reuse the same command ids. */
  const sendForAll = (url: string, name: string, document: string, input: object) =>
    Promise.all(
      users.map(({ handle, token }) => gqlResponse(url, document, { input: { ...input, commandId: `${name} ${handle}` } }, token)),
    );
  const hasErrors = ({ errors }: { errors: readonly object[] }) => errors.length > 0;
  expect((await sendForAll(oldGateway.url, 'follow', follow, { handle: 'ada' })).filter(hasErrors)).toEqual([]);

  const stopNewActors = await startActors({ ...env, ...nextVersion });
  const shardCounts = async (url: string) => {
    const { cluster } = await gql(url, '{ cluster { nodes { roles shards } } }');
    return (cluster.nodes as { shards: number[] }[]).map(({ shards }) => shards.length).filter((count) => count > 0);
  };
  await eventually(async () => (await shardCounts(oldGateway.url)).length === 2, 'both serve users');

  // Until the upgrade ends, the new node rejects commands that would write the new event format. Everything else works.
  const meanwhile = await sendForAll(oldGateway.url, 'unfollow', unfollow, { handle: 'ada' });
  const waiting = meanwhile.filter(hasErrors);
  expect(waiting.length).toBeGreaterThan(0);
  expect(waiting.length).toBeLessThan(users.length);
  expect(new Set(waiting.flatMap(({ errors }) => errors.map(({ extensions }) => extensions?.code)))).toEqual(new Set(['OVERLOADED']));
  expect((await sendForAll(oldGateway.url, 'post', post, { text: 'during the upgrade' })).filter(hasErrors)).toEqual([]);

  // Upgrade the gateway and the projections. The new gateway talks to actors of both versions.
  const newGateway = await startGateway({ ...env, ...nextVersion });
  expect(await oldGateway.stop()).toBe(0);
  expect((await sendForAll(newGateway.url, 'second post', post, { text: 'through the new gateway' })).filter(hasErrors)).toEqual([]);
  // A command that the old actors do not support is not sent to any node.
  const unsent = await sendForAll(newGateway.url, 'unfollow', unfollow, { handle: 'ada' });
  expect(new Set(unsent.map(({ errors }) => errors[0]?.extensions?.code))).toEqual(new Set(['OVERLOADED']));
  await stopOldActors();
  await eventually(async () => (await shardCounts(newGateway.url)).length === 1, 'the old node is gone');

  // Retrying executes the rejected commands, and returns the original results of the others.
  const results = await eventually(
    async () => {
      const responses = await sendForAll(newGateway.url, 'unfollow', unfollow, { handle: 'ada' });
      return responses.some(hasErrors) ? undefined : responses;
    },
    'all commands succeed',
    60_000,
  );
  for (const { data } of results) await gql(newGateway.url, followersOfAda, { atLeast: data.unfollow.position });
  expect(await gql(newGateway.url, followersOfAda)).toEqual({ user: { followerCount: 0 } });
  const verified = await runStarling(['verify'], { env: { ...env, ...nextVersion } });
  expect(verified, verified.output).toMatchObject({ exitCode: 0 });
  // Only now does the log contain events that the old version cannot read.
  const late = await runStarling(['verify'], { env });
  expect(late.output).toMatch(/\(UserUnfollowed\) has a schema version that this version of Starling does not know/);
  expect(late.exitCode).toBe(1);
  // An old node that is started by mistake takes over neither shards nor projections.
  for (const args of [['actors'], ['start', '--roles', 'gateway,projections', '--port', '0', '--data', await tempDir('late')]]) {
    const node = launchStarling(args, env);
    expect(await node.ended, node.output()).toBe(1);
    expect(node.output()).toContain('Start this node with the same version as the others');
  }
  expect(await shardCounts(newGateway.url)).toEqual([256]);
  await stopNewActors();
  expect(await newGateway.stop()).toBe(0);
});
