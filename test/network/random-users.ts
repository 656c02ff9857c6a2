import { channelAccesses, channelPostings } from '../../src/network/model/values/channel.ts';
import { seededRandom, type Random } from '../../src/platform/random.ts';
import { gql, gqlResponse, register, type GraphqlResponse } from '../support/graphql-client.ts';
import { serverKey } from '../support/server-api.ts';
import { eventually } from '../support/wait-for.ts';

// Simulates users who perform random operations. In each round, a small group acts concurrently through different gateways, so that a
// follow races with a block, or a like with the deletion of its post.

export interface User {
  readonly handle: string;
  readonly token: string;
}

/** The author is tracked because only they can delete the post. */
interface CreatedPost {
  readonly id: string;
  readonly by: User;
  readonly channel: CreatedChannel | undefined;
}

interface CreatedChannel {
  readonly id: string;
  readonly creator: User;
  /** Everyone who has tried to join or was given a role, whatever came of it. */
  readonly visitors: User[];
}

interface Operation {
  readonly user: User;
  readonly mutation: string;
  readonly input: object;
  readonly channel?: CreatedChannel | undefined;
}

interface Options {
  readonly seed: number;
  readonly users: number;
  readonly operations: number;
}

export interface Summary {
  /** The number of accepted operations per mutation. */
  readonly counts: Readonly<Record<string, number>>;
  readonly users: readonly User[];
  readonly channelIds: readonly string[];
}

const server: User = { handle: 'server', token: serverKey };
const concurrencyMax = 6;
const circleSize = 4;
const channelShare = 0.4;

/** The system needs the tests' server key. */
export async function actAtRandom(urls: readonly string[], { seed, users: count, operations }: Options): Promise<Summary> {
  const random = seededRandom(seed);
  const users: User[] = [];
  while (users.length < count) {
    const handles = Array.from({ length: Math.min(4, count - users.length) }, (_, at) => `p${users.length + at}`);
    users.push(...(await Promise.all(handles.map(async (handle) => ({ handle, token: (await register(urls[0]!, handle)).token })))));
  }
  await gql(urls[0]!, 'mutation { setChannelCreators(creators: EVERYONE) { __typename } }', {}, serverKey);
  const written: CreatedPost[] = [];
  const channels: CreatedChannel[] = [];
  const counts: Record<string, number> = {};

  for (let left = operations; left > 0;) {
    // Favor a few users, so that they often block someone they follow, or follow someone they have blocked.
    const circle = Array.from({ length: circleSize }, () => users[Math.floor(random.float() ** 3 * users.length)]!);
    const round = Array.from({ length: Math.min(left, 1 + Math.floor(random.float() * concurrencyMax)) }, () =>
      random.float() < channelShare ? drawInChannel(circle, channels, written, random) : draw(circle, written, random),
    );
    left -= round.length;
    const outcomes = await Promise.all(round.map((operation, at) => execute(urls[at % urls.length]!, operation, `${left} ${at}`)));
    for (const [at, { isAccepted, createdId: id }] of outcomes.entries()) {
      const { mutation, user, channel } = round[at]!;
      if (isAccepted) counts[mutation] = (counts[mutation] ?? 0) + 1;
      if (id && mutation === 'createPost') written.push({ id, by: user, channel });
      if (id && mutation === 'createChannel') channels.push({ id, creator: user, visitors: [user] });
    }
  }
  return { counts, users, channelIds: channels.map(({ id }) => id) };
}

/** The relative frequency of each mutation. */
const postMutations = { like: 8, unlike: 4, repost: 8, undoRepost: 4, bookmark: 3, removeBookmark: 2 };
const userMutations = { follow: 14, unfollow: 5, block: 4, unblock: 4, mute: 3, unmute: 3 };
const ownMutations = { createPost: 12, reply: 12, deletePost: 6, updateProfile: 1, changeHandle: 2 };
const removalMutations = { removePost: 7, restorePost: 14, deleteRemovedPost: 3 };
export const channelMutations = {
  createChannel: 2,
  joinChannel: 22,
  leaveChannel: 3,
  setChannelRole: 20,
  setChannelOptions: 9,
  createPost: 40,
  markChannelRead: 8,
  removeChannelPost: 5,
  restorePost: 6,
  pinChannelPost: 2,
  updateChannel: 2,
  suspendChannel: 3,
  deleteChannel: 1,
};
const inputTypes: Readonly<Record<string, string>> = {
  unlike: 'LikeInput',
  undoRepost: 'RepostInput',
  removeBookmark: 'BookmarkInput',
  unfollow: 'FollowInput',
  unblock: 'BlockInput',
  unmute: 'MuteInput',
  joinChannel: 'ChannelInput',
  leaveChannel: 'ChannelInput',
  deleteChannel: 'ChannelInput',
  removeChannelPost: 'DeletePostInput',
  deleteRemovedPost: 'DeletePostInput',
};

function draw(circle: readonly User[], written: readonly CreatedPost[], random: Random): Operation {
  const user = oneOf(circle, random);
  const other = oneOf(circle, random);
  // Usually pick a recent post, which other users are acting on too.
  const post = oneOf(random.float() < 0.8 ? written.slice(-12) : written, random) as CreatedPost | undefined;
  const mutation = drawMutation({ ...postMutations, ...userMutations, ...ownMutations, ...removalMutations }, random);
  if (mutation in userMutations) return { user, mutation, input: { handle: other.handle } };
  if (mutation === 'updateProfile') return { user, mutation, input: { bio: `bio ${random.float()}` } };
  // A former handle still leads to its user, and is reserved.
  if (mutation === 'changeHandle') return { user, mutation, input: { handle: oneOf([other.handle, `${other.handle}.new`], random) } };
  if (mutation === 'createPost' || post === undefined)
    return { user, mutation: 'createPost', input: { ...textOf(other, random), ...(random.float() < 0.1 && { visibility: 'UNLISTED' }) } };
  if (mutation === 'reply')
    return { user, mutation: 'createPost', input: { ...textOf(other, random), inReplyTo: post.id }, channel: post.channel };
  // Occasionally try to delete another user's post, which is rejected.
  if (mutation === 'deletePost') return { user: random.float() < 0.9 ? post.by : user, mutation, input: { id: post.id } };
  return { user: mutation in removalMutations ? server : user, mutation, input: { id: post.id } };
}

function drawInChannel(
  circle: readonly User[],
  channels: readonly CreatedChannel[],
  written: readonly CreatedPost[],
  random: Random,
): Operation {
  const newcomer = oneOf(circle, random);
  const mutation = channels.length < 3 ? 'createChannel' : drawMutation(channelMutations, random);
  if (mutation === 'createChannel')
    return { user: newcomer, mutation, input: { name: `channel ${channels.length}`, access: channelAccesses[channels.length % 3] } };
  const channel = oneOf(channels.slice(-5), random);
  const { id, creator, visitors } = channel;
  const visitor = oneOf(visitors.slice(-6), random);
  // A visitor may have become a manager. Otherwise the operation is rejected.
  const manager = random.float() < 0.85 ? creator : visitor;
  const post = oneOf(
    written.filter((each) => each.channel === channel),
    random,
  ) as CreatedPost | undefined;
  const subject = random.float() < (mutation === 'joinChannel' ? 0.35 : 0.75) ? visitor : newcomer;
  switch (mutation) {
    case 'joinChannel':
      visitors.push(subject);
      return { user: subject, mutation, input: { id } };
    case 'setChannelRole': {
      visitors.push(subject);
      const role = oneOf(['MEMBER', 'MEMBER', 'MEMBER', 'INVITED', 'INVITED', 'MANAGER', 'NONE', 'BANNED'], random);
      return { user: random.float() < 0.3 ? server : manager, mutation, input: { id, user: subject.handle, role } };
    }
    case 'leaveChannel':
      return { user: visitor, mutation, input: { id } };
    case 'markChannelRead':
      return { user: visitor, mutation, input: { id }, channel };
    case 'setChannelOptions':
      return { user: visitor, mutation, input: { id, notify: random.float() < 0.7, hideFromHome: random.float() < 0.4 } };
    case 'updateChannel':
      return { user: manager, mutation, input: { id, description: `about ${random.float()}`, posting: oneOf(channelPostings, random) } };
    case 'suspendChannel':
      return { user: server, mutation, input: { id, suspended: random.float() < 0.4 } };
    case 'deleteChannel':
      return { user: server, mutation, input: { id: oneOf(channels.slice(0, -2), random).id } };
    default: {
      if (post && mutation !== 'createPost') return { user: manager, mutation, input: { id: post.id } };
      const place = post && random.float() < 0.4 ? { inReplyTo: post.id } : { channel: id };
      return {
        user: random.float() < 0.2 ? creator : visitor,
        mutation: 'createPost',
        input: { ...textOf(subject, random), ...place },
        channel,
      };
    }
  }
}

function drawMutation(frequencies: Readonly<Record<string, number>>, random: Random): string {
  const weights = Object.entries(frequencies);
  let left = random.float() * weights.reduce((sum, [, weight]) => sum + weight, 0);
  for (const [mutation, weight] of weights) {
    left -= weight;
    if (left < 0) return mutation;
  }
  return 'createPost';
}

function textOf({ handle }: User, random: Random) {
  const kinds = [
    'nothing else',
    `with @${handle}`,
    `with @${handle}.new`,
    `with @nobody and @${handle} #Tag${Math.floor(random.float() * 5)}`,
    '#Über #uber',
  ];
  return {
    text: `text ${Math.floor(random.float() * 1e6)} ${oneOf(kinds, random)}`,
    ...(random.float() < 0.1 && { contentWarning: 'careful' }),
  };
}

/**
 * Retries transient errors with the same command id. User errors are expected.
 * @throws for any other GraphQL error.
 */
async function execute(url: string, { user, mutation, input, channel }: Operation, commandId: string): Promise<Outcome> {
  const more = mutation === 'markChannelRead' ? await findSecondNewest(url, user, channel!) : { commandId };
  if (more === undefined) return { isAccepted: false, createdId: undefined };
  const type = inputTypes[mutation] ?? `${mutation[0]!.toUpperCase()}${mutation.slice(1)}Input`;
  const fields = `${{ createPost: 'created: post { id }', createChannel: 'created: channel { id }' }[mutation] ?? ''} userErrors { code }`;
  const document = `mutation ($input: ${type}!) { ${mutation}(input: $input) { ${fields} } }`;
  const isBusy = ({ errors: [error] }: GraphqlResponse<unknown>) => /OVERLOADED|TIMEOUT|NOT_CAUGHT_UP/.test(error?.extensions?.code ?? '');
  const attempt = async () => {
    const response = await gqlResponse(url, document, { input: { ...input, ...more } }, user.token);
    return !isBusy(response) && response;
  };
  const { data, errors } = await eventually(attempt, `${mutation} completes`, 60_000, 500);
  if (errors.length > 0) throw new Error(`${mutation} ${JSON.stringify(input)}: ${JSON.stringify(errors)}`);
  const { created, userErrors } = data[mutation];
  return { isAccepted: userErrors.length === 0, createdId: created?.id };
}

async function findSecondNewest(url: string, { token }: User, { id }: CreatedChannel): Promise<{ upTo: string } | undefined> {
  const { channel } = await gql(url, `{ channel(id: "${id}") { posts(first: 2) { pageInfo { endCursor } } } }`, {}, token);
  const upTo = channel?.posts.pageInfo.endCursor;
  return upTo ? { upTo } : undefined;
}

interface Outcome {
  readonly isAccepted: boolean;
  readonly createdId: string | undefined;
}

function oneOf<Item>(items: readonly Item[], random: Random): Item {
  return items[Math.floor(random.float() * items.length)]!;
}
