import { setTimeout as pause } from 'node:timers/promises';
import { expect } from 'vitest';
import { gql } from '../graphql-client.ts';
import { download, postImages, upload } from '../images.ts';
import { createRetryingClient } from '../retrying-client.ts';
import { eventually } from '../wait-for.ts';

/** A site whose members remember every write that it has acknowledged. */
export interface Site {
  /** The session of the operator, `ada`. */
  readonly token: string;
  /** Lets the members post from before `work` until after it. */
  underLoad(work: () => Promise<unknown>): Promise<Disruption>;
  /** Checks that each acknowledged post exists once, that the image can be downloaded, and that the sessions work. */
  expectEverythingKept(): Promise<void>;
}

/** What the members noticed. They repeat a request that fails. */
export interface Disruption {
  readonly longestMs: number;
  readonly repeatedPosts: number;
}

const handles = ['ben', 'cleo', 'dan', 'eve', 'finn', 'gus'];
const postIntervalMs = 200;
const waitMs = 180_000;

/** Follows the setup link in `output`, and fills the site. `starling` runs a command of the command line. */
export async function setUpSite(url: string, output: string, starling: (args: string) => Promise<string>): Promise<Site> {
  const [secret] = /(?<=\/setup#)\w+/.exec(output)!;
  const input = `token: "${secret}", account: { handle: "ada", password: "correct horse" }`;
  const { token } = (await gql(url, `mutation { redeemSetupLink(input: { ${input} }) { token } }`)).redeemSetupLink as { token: string };
  await starling('registration open');

  const members = handles.map((handle) => createRetryingClient({ handle, url: () => url, timeoutMs: waitMs }));
  for (const member of members) {
    const signUp = async () => typeof (await member.command('register', { handle: member.handle, password: 'correct horse' })) !== 'string';
    await eventually(signUp, 'every gateway knows that registration is open', waitMs, 200);
    await starling(`user exempt ${member.handle}`);
  }
  const image = await upload(url, token);
  const { post } = await postImages(url, token, [{ id: image.id }]);
  const imageUrl = new URL(new URL(post.media[0].url, url).pathname, url).href;
  const { bytes } = await download(imageUrl);
  expect(bytes.length).toBeGreaterThan(100);

  const postsOf = (member: (typeof members)[number]) => member.acknowledged.filter(({ field }) => field === 'createPost');

  async function underLoad(work: () => Promise<unknown>): Promise<Disruption> {
    let repeatedPosts = 0;
    let isDone = false;
    let longestMs = 0;
    const writers = Promise.all(
      members.map(async (member) => {
        for (let isLast = false; !isLast;) {
          isLast = isDone;
          const result = await member.command('createPost', { text: `Post ${postsOf(member).length} of ${member.handle}` });
          if (typeof result === 'string') throw new Error(`a post of ${member.handle} was rejected: ${result}`);
          longestMs = Math.max(longestMs, result.afterMs);
          if (result.tries > 1) repeatedPosts += 1;
          await pause(postIntervalMs);
        }
      }),
    );
    await Promise.all([writers, work().finally(() => (isDone = true))]);
    return { longestMs: Math.round(longestMs), repeatedPosts };
  }

  async function readPosts(member: (typeof members)[number]): Promise<string[]> {
    const query = `query ($after: String) { viewer { posts(first: 100, after: $after) { edges { node { id } } pageInfo { hasNextPage endCursor } } } }`;
    const ids: string[] = [];
    for (let after: string | undefined; ;) {
      const { edges, pageInfo } = (await gql(url, query, { after }, member.token())).viewer.posts;
      ids.push(...edges.map(({ node }: { node: { id: string } }) => node.id));
      if (!pageInfo.hasNextPage) return ids.toSorted();
      after = pageInfo.endCursor;
    }
  }

  async function expectEverythingKept(): Promise<void> {
    for (const member of members) {
      const acknowledged = postsOf(member).map(({ postId }) => postId!);
      expect(acknowledged).not.toEqual([]);
      await expect.poll(() => readPosts(member), { timeout: waitMs, interval: 500 }).toEqual(acknowledged.toSorted());
    }
    expect(await download(imageUrl)).toMatchObject({ status: 200, bytes });
    expect(await gql(url, '{ viewerRole }', {}, token)).toEqual({ viewerRole: 'OPERATOR' });
  }

  return { token, underLoad, expectEverythingKept };
}
