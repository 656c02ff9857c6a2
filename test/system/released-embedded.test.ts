import { beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { freshData } from '../support/fresh-data.ts';
import { gql } from '../support/graphql-client.ts';
import { releasedProgram } from '../support/released-version.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { createRetryingClient, type CommandField, type RetryingClient } from '../support/retrying-client.ts';

// The first start records the site's settings in the log, which rules out a downgrade. The test uses npm's PostgreSQL, which is the only one
// that the released version supports.

let released: Awaited<ReturnType<typeof releasedProgram>>;
beforeAll(async () => void (released = await releasedProgram('0.1.0')));
beforeEach((context) => ('missing' in released ? context.skip(released.missing) : undefined));

const everything = `query ($atLeast: Position) {
  publicTimeline(first: 100, atLeast: $atLeast) { edges { cursor node { id text createdAt author { id handle name bio createdAt postCount } } } }
  ada: user(handle: "ada", atLeast: $atLeast) { followerCount followers { edges { followedAt node { handle } } } }
  bo: user(handle: "bo", atLeast: $atLeast) { followingCount following { edges { followedAt node { handle } } } }
}`;

/** Sends every kind of command as two users, and returns the last position. */
async function write(clients: readonly [RetryingClient, RetryingClient], round: string): Promise<string> {
  const [ada, bo] = clients;
  const accepted = async (client: RetryingClient, field: CommandField, input: object) => {
    const result = await client.command(field, input);
    if (typeof result === 'string') throw new Error(`${field}: ${result}`);
    return result;
  };
  await accepted(ada, 'createPost', { text: `${round}: Grüße 🐦` });
  const { postId } = await accepted(bo, 'createPost', { text: `${round}: soon gone` });
  await accepted(bo, 'deletePost', { id: postId });
  await accepted(ada, 'follow', { handle: 'bo' });
  await accepted(bo, 'follow', { handle: 'ada' });
  return (await accepted(ada, 'unfollow', { handle: 'bo' })).position;
}

test('an upgraded data directory keeps its data, and the released version then refuses it', async () => {
  const program = 'program' in released ? released.program : undefined;
  const dataDirectory = await freshData('back', { packaged: true });
  onTestFinished(() => endOrphans(dataDirectory));
  let url = '';
  const clients = [
    createRetryingClient({ handle: 'ada', url: () => url }),
    createRetryingClient({ handle: 'bo', url: () => url }),
  ] as const;
  const runWith = async <Result>(version: string | undefined, work: () => Promise<Result>): Promise<Result> => {
    const node = await startStarling({ dataDirectory, program: version });
    onTestFinished(() => node.kill());
    ({ url } = node);
    const result = await work();
    expect(await node.stop(), node.output()).toBe(0);
    return result;
  };

  // A node that has just started may still be catching up.
  let atLeast = '';
  const read = () => gql(url, everything, { atLeast });
  const written = await runWith(program, async () => {
    for (const client of clients) await client.command('register', { handle: client.handle, password: 'correct horse battery' });
    atLeast = await write(clients, 'released');
    return read();
  });
  await runWith(undefined, async () => {
    expect(await read()).toEqual(written);
    await write(clients, 'new');
  });
  const verified = await runStarling(['verify', '--data', dataDirectory]);
  expect(verified, verified.output).toMatchObject({ exitCode: 0 });

  const failedStart = await runStarling(['start', '--data', dataDirectory, '--port', '0'], { program });
  expect(failedStart).toMatchObject({ exitCode: 1, output: expect.stringContaining('does not know') });
  expect(failedStart.output).not.toContain('ready');
});
