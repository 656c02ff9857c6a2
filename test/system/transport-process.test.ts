import { expect, it, onTestFinished } from 'vitest';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { createTempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

const post = 'mutation($input: CreatePostInput!) { createPost(input: $input) { post { id text } userErrors { code } } }';

it('a node that uses NATS recovers after the NATS server is killed and restarted', async () => {
  const directory = await createTempDir('nats-run');
  onTestFinished(() => endOrphans(directory.path).then(() => directory.remove()));
  const nats = await startNatsServer({ user: 'starling', pass: 'secret' });
  onTestFinished(() => nats.remove());
  const address = nats.url.replace('nats://', 'nats://starling:secret@');
  const starling = await startStarling({ dataDirectory: directory.path, env: { NATS_URL: address } });
  onTestFinished(() => starling.kill());
  const { token } = await register(starling.url, 'ann');
  expect(await gql(starling.url, post, { input: { text: 'before' } }, token)).toMatchObject({ createPost: { post: { text: 'before' } } });

  await nats.kill();
  // Queries do not need the transport. A command may fail or time out, so it is retried.
  await eventually(() => starling.output().includes('lost the connection to NATS'), 'the node notices');
  expect(await gql(starling.url, '{ user(handle: "ann") { postCount } }')).toEqual({ user: { postCount: 1 } });
  const pending = gqlResponse(starling.url, post, { input: { text: 'meanwhile', commandId: 'meanwhile' } }, token);
  await nats.restart();
  await pending;

  const repeated = await eventually(
    () => gql(starling.url, post, { input: { text: 'meanwhile', commandId: 'meanwhile' } }, token),
    'commands work again',
    30_000,
    100,
  );
  expect(repeated).toMatchObject({ createPost: { post: { text: 'meanwhile' }, userErrors: [] } });
  expect(await gql(starling.url, '{ viewer { postCount } }', {}, token)).toEqual({ viewer: { postCount: 2 } });
  expect(starling.output()).not.toContain('secret');
  expect(await starling.stop()).toBe(0);
});

it('fails to start if NATS is unreachable, without printing the password', async () => {
  const directory = await createTempDir('nats-run');
  onTestFinished(() => endOrphans(directory.path).then(() => directory.remove()));
  const { exitCode, output } = await runStarling(['start', '--data', directory.path, '--port', '0'], {
    env: { NATS_URL: 'nats://ann:secret@127.0.0.1:1' },
  });
  expect(exitCode).toBe(1);
  expect(output).toContain('cannot connect to NATS at nats://127.0.0.1:1 (connection refused): start nats-server there');
  expect(output).not.toContain('secret');
});
