import { createClient } from 'graphql-ws';
import type { ExecutionResult } from 'graphql';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { errorCodes } from '../../../src/gateway/errors.ts';
import { createSchema } from '../../../src/gateway/graphql/schema.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { gql, gqlResponse, register, type GraphqlResponse } from '../../support/graphql-client.ts';
import { eventually } from '../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';
import { generateOperation, oneOf, type GeneratedOperation, type OperationKind } from './generate-operation.ts';
import { networkApi } from '../../support/network-api.ts';
import { seed } from '../../support/seeds.ts';
import { sized } from '../../support/soak.ts';

// Whatever is asked, by whomever: never INTERNAL, and never what is another user's alone.

const again = `(STARLING_SEED=${seed})`;
const random = seededRandom(seed);
const schema = createSchema(networkApi);
const password = 'correct horse battery';
/** In all posts of `keeper`, who blocks `stranger`. */
const hidden = 'nobody who is blocked reads this';
const operationCount = sized(400, { soak: 2_000 });

interface ClientInfo {
  handle: string;
  token: string | undefined;
  readonly isBlocked?: true;
}

const known = {
  handles: ['keeper', 'friend', 'stranger', 'private', 'nobody', 'KEEPER'],
  ids: ['none'],
  cursors: ['none'],
  positions: ['none'],
  passwords: ['wrong password', password],
};
const loggedOut: ClientInfo = { handle: '', token: undefined };
const friend: ClientInfo = { handle: 'friend', token: undefined };
const stranger: ClientInfo = { handle: 'stranger', token: undefined, isBlocked: true };
const revoked: ClientInfo = { handle: 'revoked', token: undefined };
/** Nobody acts as this one but the last test. */
const secretive: ClientInfo = { handle: 'private', token: undefined };
let system: WholeSystem;
let url: string;
let keeper: string;

beforeAll(async () => {
  system = await startWholeSystem();
  [url] = system.urls;
  for (const clientInfo of [friend, stranger, revoked, secretive])
    clientInfo.token = (await register(url, clientInfo.handle, password)).token;
  await act(revoked.token!, 'logout { userErrors { code } }');
  keeper = (await register(url, 'keeper', password)).token;
  const own = await post(stranger.token!, 'by a stranger #sky');
  await act(stranger.token!, 'follow(input: { handle: "keeper" }) { position }');
  for (const more of ['', `inReplyTo: "${own}"`, `contentWarning: "${hidden}"`, 'visibility: UNLISTED']) {
    const id = await post(keeper, `${hidden} #sky @friend @stranger`, more);
    known.ids.push(id, await post(friend.token!, 'an answer', `inReplyTo: "${id}"`));
    await act(friend.token!, `repost(input: { id: "${id}" }) { position }`);
    await act(stranger.token!, `bookmark(input: { id: "${id}" }) { position }`);
    await act(stranger.token!, `like(input: { id: "${id}" }) { position }`);
  }
  await act(friend.token!, 'follow(input: { handle: "keeper" }) { position }');
  await act(stranger.token!, 'follow(input: { handle: "friend" }) { position }');
  await block('stranger');
});
afterAll(() => system?.stop());

const act = (token: string, mutation: string) => gql(url, `mutation { ${mutation} }`, {}, token);
const post = async (token: string, text: string, more = ''): Promise<string> =>
  (await act(token, `createPost(input: { text: "${text}" ${more} }) { post { id } }`)).createPost.post.id;
const block = (handle: string) => act(keeper, `block(input: { handle: "${handle}" }) { user { viewerBlocks } }`);

/** What an answer may never have. Keeps its ids, cursors and positions for later arguments. */
function check(clientInfo: ClientInfo, operation: GeneratedOperation, answer: object): void {
  const text = JSON.stringify(answer);
  const what = `${clientInfo.handle || 'nobody'} asks ${operation.query} with ${JSON.stringify(operation.variables).slice(0, 2_000)}: ${text.slice(0, 5_000)}`;
  expect(text, what).not.toContain('$argon2');
  if (clientInfo.isBlocked) expect(text, what).not.toContain(hidden);
  const { errors = [] } = answer as { errors?: readonly { extensions?: { code?: string } }[] };
  for (const { extensions } of errors) {
    expect(errorCodes, what).toContain(extensions?.code);
    expect(extensions?.code, what).not.toBe('INTERNAL');
  }
  collect(answer);
}

function collect(value: unknown): void {
  if (typeof value !== 'object' || value === null) return;
  for (const [name, inner] of Object.entries(value)) {
    if (typeof inner !== 'string') collect(inner);
    else if (name === 'id') known.ids.push(inner);
    else if (/cursor/i.test(name)) known.cursors.push(inner);
    else if (/position/i.test(name)) known.positions.push(inner);
  }
}

/** After a log-out, a changed password or the end of the account: somebody else takes the place. */
async function renew(clientInfo: ClientInfo): Promise<void> {
  clientInfo.handle = `${clientInfo.handle.split('_')[0]}_${Math.floor(random.float() * 1e9)}`;
  clientInfo.token = (await register(url, clientInfo.handle, password)).token;
  if (clientInfo.isBlocked) await block(clientInfo.handle);
  else await act(clientInfo.token, 'follow(input: { handle: "keeper" }) { position }');
}

test(`any query and mutation, as anybody ${again}`, async () => {
  let answered = 0;
  const asked = new Set<string>();
  for (let count = 0; count < operationCount; count += 1) {
    const kind: OperationKind = random.float() < 0.6 ? 'query' : 'mutation';
    const clientInfo = oneOf([loggedOut, friend, friend, stranger, stranger, stranger, revoked], random);
    const operation = generateOperation(schema, kind, known, random);
    const answer = await gqlResponse(url, operation.query, operation.variables, clientInfo.token);
    check(clientInfo, operation, answer);
    asked.add(operation.field);
    if (answer.data !== null) answered += 1;
    const isRefused = answer.errors.some(({ extensions }) => extensions?.code === 'UNAUTHENTICATED');
    if (clientInfo === revoked)
      expect(isRefused || answer.data === null || /login|register/.test(operation.field), operation.query).toBe(true);
    else if (isRefused && clientInfo.token !== undefined) await renew(clientInfo);
  }
  expect(asked.size).toBeGreaterThanOrEqual(20);
  expect(answered).toBeGreaterThanOrEqual(20);
});

/** What anybody may ask for. All the rest is somebody's own. */
const open = new Set(
  `node viewer viewerRole user post posts postByUrl publicTimeline search hashtagTimeline followsTag suggestions trendingHashtags trendingPosts feed
    resolve statistics cluster channel channels mayCreateChannels channelTimeline inviterName channelLink
  uploadLimits staff userTimeline throughput threadChanges postChanges postStates
  about invitationValid register login loginByLink recoverAccount beginPasskeyLogin loginByPasskey
  appRequest identityProvider beginProviderLogin loginByProvider joinByProvider
  setupLink redeemSetupLink sendsMail accountLink confirmEmail undoEmailChange requestPasswordReset resetPassword`.split(/\s+/),
);

test.each(['query', 'mutation', 'subscription'] as const)(
  `each %s of one's own is refused to nobody, and to who has logged out ${again}`,
  async (kind) => {
    const own = Object.keys(schema.getRootType(kind as never)!.getFields()).filter((field) => !open.has(field));
    expect(own.length).toBeGreaterThan(3);
    for (const { handle, token } of kind === 'subscription' ? [loggedOut] : [loggedOut, revoked])
      for (const field of own) {
        let refused = '';
        // Some arguments are refused before anybody looks who asks.
        for (let tries = 0; tries < 50 && !/UNAUTHENTICATED|FORBIDDEN/.test(refused); tries += 1) {
          const { query, variables } = generateOperation(schema, kind, known, random, field);
          const { data, errors } =
            kind === 'subscription' ? await subscribeOnce({ query, variables }) : await gqlResponse(url, query, variables, token);
          expect(data?.[field] ?? null, `${handle || 'nobody'} asks ${query}`).toBeNull();
          refused = errors[0]?.extensions?.code ?? '';
        }
        // Operators alone see the machine room.
        expect
          .soft(refused, `${handle || 'nobody'}: ${kind} ${field}`)
          .toBe(field === 'machineRoom' && token === undefined ? 'FORBIDDEN' : 'UNAUTHENTICATED');
      }
  },
);

/** The first that comes, as nobody. */
async function subscribeOnce(operation: {
  query: string;
  variables: Readonly<Record<string, unknown>>;
}): Promise<GraphqlResponse<Record<string, unknown>>> {
  const client = createClient({ url: `${url.replace('http', 'ws')}/graphql`, webSocketImpl: WebSocket, retryAttempts: 0 });
  try {
    return await new Promise((resolve, reject) => {
      const answered = ({ data, errors }: object & Partial<GraphqlResponse<Record<string, unknown>>>) =>
        resolve({ status: 200, data: data ?? null, errors: errors ?? [], extensions: {} });
      client.subscribe(operation, {
        next: (answer) => answered(answer as object),
        error: (error) => (Array.isArray(error) ? answered({ errors: error }) : reject(new Error(`closed: ${String(error)}`))),
        complete: () => answered({}),
      });
    });
  } finally {
    await client.dispose();
  }
}

test(`any subscription, as anybody, while its token is revoked ${again}`, async () => {
  // The test before may have ended their sessions.
  for (const clientInfo of [friend, stranger]) await renew(clientInfo);
  const over = new Map<ClientInfo, boolean>();
  let pushed = 0;
  const clients = [loggedOut, friend, stranger].map((clientInfo) => {
    const connectionParams = clientInfo.token === undefined ? {} : { authorization: `Bearer ${clientInfo.token}` };
    const client = createClient({
      url: `${url.replace('http', 'ws')}/graphql`,
      webSocketImpl: WebSocket,
      retryAttempts: 0,
      // Otherwise it would leave by itself when its last subscription has ended.
      lazy: false,
      onNonLazyError: () => undefined,
      connectionParams,
    });
    client.on('closed', () => over.set(clientInfo, true));
    for (let count = 0; count < 12; count += 1) {
      const operation = generateOperation(schema, 'subscription', known, random);
      const listen = (answer: object) => {
        pushed += 1;
        check(clientInfo, operation, answer);
      };
      client.subscribe(operation, {
        next: (answer: ExecutionResult) => listen(answer),
        error: (error) => Array.isArray(error) && listen({ errors: error }),
        complete: () => undefined,
      });
    }
    return client;
  });
  for (let count = 0; count < 10; count += 1) {
    await post(keeper, `${hidden} ${count} #sky @stranger`);
    await post(friend.token!, `by a friend ${count} #sky`);
  }
  await eventually(() => pushed > 10, 'something is pushed');
  await act(stranger.token!, 'logout { userErrors { code } }');
  await eventually(() => over.get(stranger), 'the WebSocket of a token that is revoked is closed');
  expect(over.get(friend)).toBeUndefined();
  await Promise.all(clients.map(async (client) => client.dispose()));
});

test(`what somebody does in private changes no answer to others ${again}`, async () => {
  const token = secretive.token!;
  await renew(friend);
  const posts = [await post(friend.token!, 'to be bookmarked'), await post(friend.token!, 'to be bookmarked too')];
  await act(friend.token!, 'follow(input: { handle: "private" }) { position }');
  const { bookmark } = await act(token, `bookmark(input: { id: "${posts[0]}" }) { position }`);
  const { position } = bookmark;
  const own = `{ notifications(atLeast: "${position}") { edges { cursor node { id } } } bookmarkedPosts { edges { cursor } } }`;
  const { notifications, bookmarkedPosts } = await gql(url, own, {}, token);
  const cursors = [...notifications.edges, ...bookmarkedPosts.edges].map(({ cursor }: { cursor: string }) => cursor);
  const ownIds = notifications.edges.map(({ node }: { node: { id: string } }) => node.id);
  const about = { ...known, ids: [...posts, ...ownIds], cursors, positions: [position], handles: ['private', friend.handle] };
  const asked = Array.from({ length: 80 }, () => generateOperation(schema, 'query', about, random)).filter(
    // They count what everybody does.
    ({ query }) => !/\b(statistics|cluster)\b/.test(query),
  );
  await system.caughtUp();
  // One after the other: a busy gateway would refuse some.
  const answers = async () => {
    const all: object[] = [];
    for (const [at, { query, variables }] of asked.entries()) {
      const answer = await gqlResponse(url, query, variables, at % 2 === 0 ? friend.token : undefined);
      for (const id of ownIds) expect(JSON.stringify(answer), query).not.toContain(id);
      // If several items of a list fail, the error's path names whichever failed first.
      all.push({
        query,
        variables,
        answer: JSON.stringify(answer, (name, value: unknown) => (/position|^path$/i.test(name) ? null : value)),
      });
    }
    return all;
  };
  const before = await answers();
  await act(token, `bookmark(input: { id: "${posts[1]}" }) { position }`);
  await act(token, `removeBookmark(input: { id: "${posts[0]}" }) { position }`);
  await act(token, `markNotificationsRead(upTo: "${cursors[0]}") { userErrors { code } }`);
  await act(token, `mute(input: { handle: "${friend.handle}" }) { user { viewerMutes } }`);
  expect(await answers()).toEqual(before);
});
