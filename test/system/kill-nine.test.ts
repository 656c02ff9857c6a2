import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parsePosition } from '../../src/events/position.ts';
import { seededRandom } from '../../src/platform/random.ts';
import { readLines } from '../../bench/input.ts';
import { testData } from '../support/data.ts';
import { gql } from '../support/graphql-client.ts';
import { endOrphans, launchStarling, runStarling, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createRetryingClient, type RetryingClient } from '../support/retrying-client.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { readWholeLog } from '../support/whole-log.ts';
import { sized } from '../support/soak.ts';
import { seed } from '../support/seeds.ts';

// Repeatedly kills the process while an import and several clients are writing. Set STARLING_SEED to reproduce the timing.
const followLines = sized(1_500, { soak: 3_000 });
const postLines = sized(1_000, { soak: 2_000 });
const killsOfRunningNodes = sized(2, { soak: 5 });
const clientCount = 3;

test(`every acknowledged write is stored exactly once after kill -9 (STARLING_SEED=${seed})`, async ({ onTestFinished }) => {
  const folder = await tempDir('kill');
  const data = join(folder, 'data');
  const random = seededRandom(seed);
  const input = await takeSlice(folder);
  const importArgs = () => ['import', '--data', data, '--follows', input.follows, '--posts', input.posts];

  // First kill an import that runs its own node, possibly before PostgreSQL is initialized.
  const reached = ['event log open', 'node started', 'users: ', 'follows: '][Math.floor(random.float() * 4)]!;
  const first = launchStarling(importArgs());
  await Promise.race([eventually(() => first.output().includes(reached), `the import prints "${reached}"`, 60_000, 5), first.ended]);
  first.child.kill('SIGKILL');
  expect(await first.ended, first.output()).toBe('SIGKILL');

  let running: Promise<StarlingProcess> = startStarling({ dataDirectory: data });
  let isDone = false;
  onTestFinished(async () => {
    isDone = true;
    await (await running.catch(() => undefined))?.kill();
    await endOrphans(data);
  });
  const url = async () => (await running).url;
  const clients = Array.from({ length: clientCount }, (_, index) => createRetryingClient({ handle: `client_${index}`, url }));
  const simulations = clients.map((client, index) => simulateUser(client, seededRandom(seed + index + 1), input.handles, () => isDone));
  const failed = new Promise<never>((_, reject) => {
    for (const simulation of simulations) simulation.catch(reject);
  });
  failed.catch(() => undefined);

  const sum = () => clients.reduce((total, { acknowledged }) => total + acknowledged.length, 0);
  for (let kill = 1; kill <= killsOfRunningNodes; kill += 1) {
    const node = await running;
    const before = sum();
    const importing = runStarling(importArgs(), { timeoutMs: 120_000 });
    let importIsOver = false;
    void importing.then(() => (importIsOver = true));
    // Each import first repeats the earlier ones' commands, so the target grows with each kill, but stays below the total.
    const target = Math.floor((input.commands * (kill - random.float())) / (killsOfRunningNodes + 1));
    await Promise.race([
      eventually(async () => (await countAccepted(node)) >= target, `${target} commands are accepted`, 60_000, 5),
      importing.then(({ output }) => Promise.reject(new Error(`the import ended first: ${output}`))),
    ]);
    await Promise.race([eventually(() => sum() > before, 'a client got a response', 30_000), failed]);
    // On a busy machine, the import may finish before a client gets its response.
    const expectedCode = importIsOver ? 0 : 1;
    await node.kill();
    // Every second restart is killed during startup.
    const killedStart = kill % 2 === 0 ? killDuringStartup(data, 100 + random.float() * 900) : Promise.resolve();
    running = killedStart.then(() => startStarling({ dataDirectory: data }));
    const interrupted = await importing;
    expect(interrupted.exitCode, interrupted.output).toBe(expectedCode);
  }
  await running;
  const last = await runStarling(importArgs(), { timeoutMs: 120_000 });
  expect(last.exitCode, last.output).toBe(0);
  isDone = true;
  const expected = await Promise.all(simulations);
  for (const [index, client] of clients.entries()) expect(await fetchProfile(await url(), client)).toEqual(expected[index]);
  expect(await (await running).stop()).toBe(0);

  const log = await readWholeLog(data);
  const commands = log.byCommand();
  for (const client of clients) {
    for (const ack of client.acknowledged) {
      const commit = commands.get(ack.commandId);
      expect(parsePosition(ack.position), `${ack.field} ${ack.commandId}`).toEqual({ logId: log.id, commit: commit?.commit, index: 0 });
      if (ack.postId !== undefined) expect(commit!.events[0]).toMatchObject({ postId: ack.postId });
    }
  }
  // The log contains no client command that was not acknowledged.
  const acknowledged = new Set(clients.flatMap((client) => client.acknowledged.map(({ commandId }) => commandId)));
  expect([...commands.keys()].filter((id) => id.startsWith('test-') && !acknowledged.has(id))).toEqual([]);
  expect(log.events('RunStarted').length).toBeGreaterThanOrEqual(killsOfRunningNodes + 1);
  expect(log.events('RunEnded').length).toBe(log.events('RunStarted').length);

  const registered = log.events('UserRegistered').map(({ handle }) => handle);
  expect(registered.toSorted()).toEqual([...input.handles, ...clients.map(({ handle }) => handle)].toSorted());
  const isImported = (commit: { metadata?: { commandId: string } }) => commit.metadata?.commandId.startsWith('import:') ?? false;
  const importedEvents = log.commits.filter(isImported).flatMap(({ events }) => events);
  expect(importedEvents.filter(({ type }) => type === 'UserFollowed')).toHaveLength(followLines);
  const texts = importedEvents.flatMap((event) => (event.type === 'PostCreated' ? [event.text] : []));
  expect(texts.toSorted()).toEqual(input.texts.toSorted());

  const replayed = await runStarling(['replay', '--data', data]);
  expect(replayed.output).toMatch(/network: the rows are equal[\s\S]*statistics: the rows are equal/);
  expect(replayed.exitCode, replayed.output).toBe(0);
  const repeated = clients.flatMap((client) => client.acknowledged.filter((ack) => ack.tries > 1)).length;
  console.log(
    `STARLING_SEED=${seed}: ${acknowledged.size} acknowledged, ${repeated} of them after a retry, and ${input.commands} imported`,
  );
});

/** Writes the first lines of both data files, and returns the expected result of importing them. */
async function takeSlice(folder: string) {
  const files = await testData(folder);
  const follows = (await readLines(files.follows)).slice(0, followLines + 1);
  const texts = (await readLines(files.posts)).slice(0, postLines);
  const paths = { follows: join(folder, 'follows.tsv'), posts: join(folder, 'posts.txt') };
  await writeFile(paths.follows, `${follows.join('\n')}\n`);
  await writeFile(paths.posts, `${texts.join('\n')}\n`);
  const handles = [...new Set(follows.slice(1).flatMap((line) => line.split('\t')))].map((number) => `u${number}`);
  return { ...paths, texts, handles, commands: handles.length + follows.length - 1 + texts.length };
}

async function countAccepted(node: StarlingProcess): Promise<number> {
  const metrics = await (await fetch(`${node.url}/metrics`)).text();
  return [...metrics.matchAll(/^starling_commands_total\{.*outcome="accepted".*\} (\d+)$/gm)].reduce(
    (sum, [, count]) => sum + Number(count),
    0,
  );
}

async function killDuringStartup(dataDirectory: string, afterMs: number): Promise<void> {
  // If the node starts sooner than that, it is killed once it is ready.
  const node = await startStarling({ dataDirectory, readyTimeoutMs: afterMs }).catch(() => undefined);
  await node?.kill();
}

interface Profile {
  readonly posts: readonly string[];
  readonly following: number;
}

/** Posts, deletes, follows and unfollows at random, and returns the expected profile. */
async function simulateUser(
  client: RetryingClient,
  random: { float(): number },
  handles: readonly string[],
  isDone: () => boolean,
): Promise<Profile> {
  const posts: string[] = [];
  const following = new Set<string>();
  const someone = () => handles[Math.floor(random.float() * handles.length)]!;
  await client.command('register', { handle: client.handle, password: 'correct horse battery' });
  for (let act = 1; !isDone(); act += 1) {
    const drawn = random.float();
    if (drawn < 0.6) {
      const done = await client.command('createPost', { text: `${client.handle} says ${act}` });
      if (typeof done === 'string') throw new Error(`createPost: ${done}`);
      posts.push(done.postId!);
    } else if (drawn < 0.7 && posts.length > 0) {
      await client.command('deletePost', { id: posts.splice(Math.floor(random.float() * posts.length), 1)[0]! });
    } else if (drawn < 0.85 || following.size === 0) {
      const handle = someone();
      // The import may not have created this user yet.
      if ((await client.command('follow', { handle })) !== 'user-not-found') following.add(handle);
    } else {
      const handle = [...following][Math.floor(random.float() * following.size)]!;
      await client.command('unfollow', { handle });
      following.delete(handle);
    }
  }
  return { posts: posts.toReversed(), following: following.size };
}

async function fetchProfile(url: string, client: RetryingClient): Promise<Profile> {
  const query = `query ($handle: String!, $after: String, $atLeast: Position) {
    user(handle: $handle, atLeast: $atLeast) { postCount followingCount posts(first: 50, after: $after) { edges { node { id } } pageInfo { hasNextPage endCursor } } }
  }`;
  const atLeast = client.acknowledged.at(-1)!.position;
  const posts: string[] = [];
  for (let after: string | undefined; ;) {
    const { user } = await gql(url, query, { handle: client.handle, after, atLeast }, client.token());
    posts.push(...user.posts.edges.map((edge: { node: { id: string } }) => edge.node.id));
    if (!user.posts.pageInfo.hasNextPage) {
      expect(user.postCount).toBe(posts.length);
      return { posts, following: user.followingCount };
    }
    after = user.posts.pageInfo.endCursor;
  }
}
