import { seededRandom, type Random } from '../../src/platform/random.ts';
import { gqlResponse, register, type GraphqlResponse } from '../support/graphql-client.ts';
import { eventually } from '../support/wait-for.ts';

// Simulates users who perform random operations. In each round, a small group acts concurrently through different gateways, so that a
// follow races with a block, or a like with the deletion of its post.

interface User {
  readonly handle: string;
  readonly token: string;
}

/** The author is tracked because only they can delete the post. */
interface CreatedPost {
  readonly id: string;
  readonly by: User;
}

interface Operation {
  readonly user: User;
  readonly mutation: string;
  readonly input: object;
}

interface Options {
  readonly seed: number;
  readonly users: number;
  readonly operations: number;
}

export interface Summary {
  /** The number of operations per mutation. */
  readonly counts: Readonly<Record<string, number>>;
}

const concurrencyMax = 6;
const circleSize = 4;

export async function actAtRandom(urls: readonly string[], { seed, users: count, operations }: Options): Promise<Summary> {
  const random = seededRandom(seed);
  const users: User[] = [];
  while (users.length < count) {
    const handles = Array.from({ length: Math.min(4, count - users.length) }, (_, at) => `p${users.length + at}`);
    users.push(...(await Promise.all(handles.map(async (handle) => ({ handle, token: (await register(urls[0]!, handle)).token })))));
  }
  const written: CreatedPost[] = [];
  const counts: Record<string, number> = {};

  for (let left = operations; left > 0;) {
    // Favor a few users, so that they often block someone they follow, or follow someone they have blocked.
    const circle = Array.from({ length: circleSize }, () => users[Math.floor(random.float() ** 3 * users.length)]!);
    const round = Array.from({ length: Math.min(left, 1 + Math.floor(random.float() * concurrencyMax)) }, () =>
      draw(circle, written, random),
    );
    left -= round.length;
    const outcomes = await Promise.all(round.map((operation, at) => execute(urls[at % urls.length]!, operation, `${left} ${at}`)));
    for (const [at, { postId }] of outcomes.entries()) {
      const { mutation, user } = round[at]!;
      counts[mutation] = (counts[mutation] ?? 0) + 1;
      if (postId !== undefined) written.push({ id: postId, by: user });
    }
  }
  return { counts };
}

/** The relative frequency of each mutation. */
const postMutations = { like: 8, unlike: 4, repost: 8, undoRepost: 4, bookmark: 3, removeBookmark: 2 };
const userMutations = { follow: 14, unfollow: 5, block: 4, unblock: 4, mute: 3, unmute: 3 };
const ownMutations = { createPost: 12, reply: 12, deletePost: 6, updateProfile: 1 };
const weights = Object.entries({ ...postMutations, ...userMutations, ...ownMutations });
const inputTypes: Readonly<Record<string, string>> = {
  unlike: 'LikeInput',
  undoRepost: 'RepostInput',
  removeBookmark: 'BookmarkInput',
  unfollow: 'FollowInput',
  unblock: 'BlockInput',
  unmute: 'MuteInput',
};

function draw(circle: readonly User[], written: readonly CreatedPost[], random: Random): Operation {
  const user = oneOf(circle, random);
  const other = oneOf(circle, random);
  // Usually pick a recent post, which other users are acting on too.
  const post = oneOf(random.float() < 0.8 ? written.slice(-12) : written, random) as CreatedPost | undefined;
  const mutation = drawMutation(random);
  if (mutation in userMutations) return { user, mutation, input: { handle: other.handle } };
  if (mutation === 'updateProfile') return { user, mutation, input: { bio: `bio ${random.float()}` } };
  if (mutation === 'createPost' || post === undefined)
    return { user, mutation: 'createPost', input: { ...textOf(other, random), ...(random.float() < 0.1 && { visibility: 'UNLISTED' }) } };
  if (mutation === 'reply') return { user, mutation: 'createPost', input: { ...textOf(other, random), inReplyTo: post.id } };
  // Occasionally try to delete another user's post, which is rejected.
  if (mutation === 'deletePost') return { user: random.float() < 0.9 ? post.by : user, mutation, input: { id: post.id } };
  return { user, mutation, input: { id: post.id } };
}

function drawMutation(random: Random): string {
  let left = random.float() * weights.reduce((sum, [, weight]) => sum + weight, 0);
  for (const [mutation, weight] of weights) {
    left -= weight;
    if (left < 0) return mutation;
  }
  return 'createPost';
}

function textOf({ handle }: User, random: Random) {
  const kinds = ['nothing else', `with @${handle}`, `with @nobody and @${handle} #Tag${Math.floor(random.float() * 5)}`, '#Über #uber'];
  return {
    text: `text ${Math.floor(random.float() * 1e6)} ${oneOf(kinds, random)}`,
    ...(random.float() < 0.1 && { contentWarning: 'careful' }),
  };
}

/**
 * Retries transient errors with the same command id. User errors are expected.
 * @throws for any other GraphQL error.
 */
async function execute(url: string, { user, mutation, input }: Operation, commandId: string): Promise<Outcome> {
  const type = inputTypes[mutation] ?? `${mutation[0]!.toUpperCase()}${mutation.slice(1)}Input`;
  const fields = mutation === 'createPost' ? 'post { id } userErrors { code }' : 'userErrors { code }';
  const document = `mutation ($input: ${type}!) { ${mutation}(input: $input) { ${fields} } }`;
  const isBusy = ({ errors: [error] }: GraphqlResponse<unknown>) => /OVERLOADED|TIMEOUT|NOT_CAUGHT_UP/.test(error?.extensions?.code ?? '');
  const attempt = async () => {
    const response = await gqlResponse(url, document, { input: { ...input, commandId } }, user.token);
    return !isBusy(response) && response;
  };
  const { data, errors } = await eventually(attempt, `${mutation} completes`, 60_000, 500);
  if (errors.length > 0) throw new Error(`${mutation} ${JSON.stringify(input)}: ${JSON.stringify(errors)}`);
  const { post } = data[mutation];
  return post ? { postId: post.id as string } : {};
}

interface Outcome {
  readonly postId?: string;
}

function oneOf<Item>(items: readonly Item[], random: Random): Item {
  return items[Math.floor(random.float() * items.length)]!;
}
