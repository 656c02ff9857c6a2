import { seededRandom } from '../../src/platform/random.ts';
import type { Random } from '../../src/platform/random.ts';
import { gqlAnswer, register } from '../support/graphql-client.ts';
import type { GraphqlAnswer } from '../support/graphql-client.ts';
import { eventually } from '../support/wait-for.ts';

// People who do everything that the network offers, drawn by chance. Each round belongs to a circle of a few, who act at the same moment through
// different gateways: so a follow meets a block, and a like the end of its post.

interface Person {
  readonly handle: string;
  readonly token: string;
}

/** Somebody's own posts are those that one may delete. */
interface Written {
  readonly id: string;
  readonly by: Person;
}

interface Operation {
  readonly person: Person;
  readonly mutation: string;
  readonly input: object;
}

interface Wanted {
  readonly seed: number;
  readonly people: number;
  readonly operations: number;
}

export interface Done {
  /** Operations by the name of their mutation. */
  readonly asked: Readonly<Record<string, number>>;
}

const atOnceMax = 6;
const circleSize = 4;

export async function actAtRandom(urls: readonly string[], { seed, people: count, operations }: Wanted): Promise<Done> {
  const random = seededRandom(seed);
  const people: Person[] = [];
  while (people.length < count) {
    const handles = Array.from({ length: Math.min(4, count - people.length) }, (_, at) => `p${people.length + at}`);
    people.push(...(await Promise.all(handles.map(async (handle) => ({ handle, token: (await register(urls[0]!, handle)).token })))));
  }
  const written: Written[] = [];
  const asked: Record<string, number> = {};

  for (let left = operations; left > 0;) {
    // A few meet often: so they block whom they follow, and follow whom they have blocked.
    const circle = Array.from({ length: circleSize }, () => people[Math.floor(random.float() ** 3 * people.length)]!);
    const round = Array.from({ length: Math.min(left, 1 + Math.floor(random.float() * atOnceMax)) }, () => draw(circle, written, random));
    left -= round.length;
    const answers = await Promise.all(round.map((operation, at) => ask(urls[at % urls.length]!, operation, `${left} ${at}`)));
    for (const [at, { postId }] of answers.entries()) {
      const { mutation, person } = round[at]!;
      asked[mutation] = (asked[mutation] ?? 0) + 1;
      if (postId !== undefined) written.push({ id: postId, by: person });
    }
  }
  return { asked };
}

/** How often each mutation is drawn, and its opposite. */
const aboutPosts = { like: 8, unlike: 4, repost: 8, undoRepost: 4, bookmark: 3, removeBookmark: 2 };
const aboutPeople = { follow: 14, unfollow: 5, block: 4, unblock: 4, mute: 3, unmute: 3 };
const ownDoing = { createPost: 12, answer: 12, deletePost: 6, updateProfile: 1 };
const weights = Object.entries({ ...aboutPosts, ...aboutPeople, ...ownDoing });
const inputTypes: Readonly<Record<string, string>> = {
  unlike: 'LikeInput',
  undoRepost: 'RepostInput',
  removeBookmark: 'BookmarkInput',
  unfollow: 'FollowInput',
  unblock: 'BlockInput',
  unmute: 'MuteInput',
};

function draw(circle: readonly Person[], written: readonly Written[], random: Random): Operation {
  const person = oneOf(circle, random);
  const other = oneOf(circle, random);
  // Mostly one of the last posts, about which others do something too.
  const post = oneOf(random.float() < 0.8 ? written.slice(-12) : written, random) as Written | undefined;
  const mutation = drawMutation(random);
  if (mutation in aboutPeople) return { person, mutation, input: { handle: other.handle } };
  if (mutation === 'updateProfile') return { person, mutation, input: { bio: `bio ${random.float()}` } };
  if (mutation === 'createPost' || post === undefined)
    return { person, mutation: 'createPost', input: { ...textOf(other, random), ...(random.float() < 0.1 && { visibility: 'UNLISTED' }) } };
  if (mutation === 'answer') return { person, mutation: 'createPost', input: { ...textOf(other, random), inReplyTo: post.id } };
  // Somebody else's is refused, which is tried now and then.
  if (mutation === 'deletePost') return { person: random.float() < 0.9 ? post.by : person, mutation, input: { id: post.id } };
  return { person, mutation, input: { id: post.id } };
}

function drawMutation(random: Random): string {
  let left = random.float() * weights.reduce((sum, [, weight]) => sum + weight, 0);
  for (const [mutation, weight] of weights) {
    left -= weight;
    if (left < 0) return mutation;
  }
  return 'createPost';
}

function textOf({ handle }: Person, random: Random) {
  const kinds = ['nothing else', `with @${handle}`, `with @nobody and @${handle} #Tag${Math.floor(random.float() * 5)}`, '#Über #uber'];
  return {
    text: `text ${Math.floor(random.float() * 1e6)} ${oneOf(kinds, random)}`,
    ...(random.float() < 0.1 && { contentWarning: 'careful' }),
  };
}

/** Asks again, with the same command id, for what a busy machine did not take or could not show yet. @throws for all else but a yes or a no of the rules. */
async function ask(url: string, { person, mutation, input }: Operation, commandId: string): Promise<Answered> {
  const type = inputTypes[mutation] ?? `${mutation[0]!.toUpperCase()}${mutation.slice(1)}Input`;
  const fields = mutation === 'createPost' ? 'post { id } userErrors { code }' : 'userErrors { code }';
  const document = `mutation ($input: ${type}!) { ${mutation}(input: $input) { ${fields} } }`;
  const isBusy = ({ errors: [error] }: GraphqlAnswer<unknown>) => /OVERLOADED|TIMEOUT|NOT_CAUGHT_UP/.test(error?.extensions?.code ?? '');
  const answerInTime = async () => {
    const answer = await gqlAnswer(url, document, { input: { ...input, commandId } }, person.token);
    return !isBusy(answer) && answer;
  };
  const { data, errors } = await eventually(answerInTime, `${mutation} is answered`, 60_000, 500);
  if (errors.length > 0) throw new Error(`${mutation} ${JSON.stringify(input)}: ${JSON.stringify(errors)}`);
  const { post } = data[mutation];
  return post ? { postId: post.id as string } : {};
}

interface Answered {
  readonly postId?: string;
}

function oneOf<Item>(items: readonly Item[], random: Random): Item {
  return items[Math.floor(random.float() * items.length)]!;
}
