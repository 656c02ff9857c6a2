import type { Command } from '../../../../src/actors/decider.ts';
import { newTimedId, type UserId } from '../../../../src/events/ids.ts';
import type { RecordId } from '../../../../src/network/content/records/keys.ts';
import type { PostId } from '../../../../src/network/model/values/post-id.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { ensureUser, gqlAs, serverKey } from '../../../support/server-api.ts';
import { gql, register } from '../../../support/graphql-client.ts';
import { importerFor } from '../../../support/imported-history.ts';
import { quietOperation, type Member, type useModeratedSite } from '../../../support/moderated-site.ts';

export interface User {
  readonly id: UserId;
  /** Also the external id. */
  readonly handle: string;
}

export async function askAs(url: string, { handle }: User, query: string): ReturnType<Member['ask']> {
  const { data, errors } = await gqlAs(url, handle, query);
  if (errors.length > 0) throw new Error(`${query}: ${JSON.stringify(errors)}`);
  return data;
}

/** Users who do everything that the feed reports. Many attempts are rejected, such as a reply to a deleted post. */
export function createRandomActions({ site, decide }: ReturnType<typeof useModeratedSite>, seed: number) {
  const { system, mod } = site;
  const {
    node,
    urls: [url],
  } = system;
  const random = seededRandom(seed);
  const pick = <T>(list: readonly T[]): T => list[Math.floor(random.float() * list.length)]!;
  const users: User[] = [];
  const active = new Set<User>();
  const posts: { id: PostId; author: User }[] = [];
  let suspended: User | undefined;
  let count = 0;

  const recentPost = () => pick(posts.slice(-8));
  const act = async (user: User, mutation: string, input = '', fields = '') =>
    active.has(user)
      ? (await askAs(url, user, `mutation { it: ${mutation}(input: { ${input} }) { ${fields} userErrors { code } } }`)).it
      : {};
  const send = (user: User, command: Command) => node.commands.send(user.id, command);
  const moderate = (user: User, measures: string, more = '') => decide(mod, { ...mod, handle: user.handle }, measures, more);
  const content = () =>
    `text: "Post ${(count += 1)}" ${pick(['', `data: { run: { meters: ${count} } }`, 'data: null', 'contentWarning: "Spoiler" language: "de"'])}`;

  async function join(): Promise<void> {
    const handle = `runner${users.length}`;
    if (users.length === 0) {
      await register(url, handle);
      await gql(
        url,
        `mutation { linkUser(input: { externalId: "${handle}", handle: "${handle}" }) { userErrors { code } } }`,
        {},
        serverKey,
      );
    }
    const user = { id: (await ensureUser(url, handle, { handle })).user.id, handle };
    users.push(user);
    active.add(user);
    // The actions go on using the first handle, which still leads to the user.
    if (users.length % 3 === 0) {
      for (const next of [`${handle}.passing`, `${handle}.new`]) await act(user, 'changeHandle', `handle: "${next}"`);
      await act(user, 'forgetHandle', `handle: "${handle}.passing"`);
    }
    await post(user);
  }

  async function post(author: User, more = ''): Promise<PostId | undefined> {
    const visibility = pick(['PUBLIC', 'PUBLIC', 'UNLISTED', 'FOLLOWERS']);
    const id = (await act(author, 'createPost', `${content()} visibility: ${visibility} ${more}`, 'post { id }')).post?.id;
    if (id) posts.push({ id, author });
    return id;
  }

  type Action = (user: User, other: User, post: (typeof posts)[number]) => Promise<unknown>;
  const onUser =
    (mutation: string): Action =>
    (user, other) =>
      act(user, mutation, `handle: "${other.handle}"`);
  const onPost =
    (mutation: string): Action =>
    (user, _, { id }) =>
      act(user, mutation, `id: "${id}"`);
  const frequent: Action[] = [
    ...['follow', 'follow', 'follow', 'unfollow', 'acceptFollower', 'acceptFollower', 'removeFollower', 'unblock'].map(onUser),
    ...['like', 'unlike', 'repost', 'undoRepost'].map(onPost),
    (user) => act(user, pick(['lockAccount', 'unlockAccount'])),
    (user, _, { id }) => post(user, pick(['', `inReplyTo: "${id}"`, `quote: "${id}"`])),
    (_, __, { id, author }) => act(author, 'editPost', `id: "${id}" ${content()}`),
    // A gateway sends these after checks on a stale read model, so they can follow a block or a deletion.
    (user) => send(user, { type: 'FollowUser', followeeId: pick(users).id, again: true }),
    (user, _, { id, author }) => send(user, { type: pick(['LikePost', 'Repost'] as const), postId: id, authorId: author.id }),
  ];
  const rare: Action[] = [
    onUser('block'),
    async (user, other) => {
      for (const mutation of ['block', 'unblock']) await act(user, mutation, `handle: "${other.handle}"`);
    },
    (user) => act(user, 'updateProfile', `${pick(['name', 'bio'])}: "Changed ${(count += 1)}"`),
    (_, __, { id, author }) => act(author, 'deletePost', `id: "${id}"`),
    async (user, _, { id, author }) => act(author, 'revokeQuote', `id: "${(await post(user, `quote: "${id}"`)) ?? id}"`),
    async (author) => {
      const history = pick([{}, { editedAt: Date.UTC(2016, 0) }]);
      const { postId } = await importerFor(system, author.handle).post(`Old ${(count += 1)}`, '2015-03-01', { history });
      posts.push({ id: postId, author });
    },
    async (user, _, { id: postId }) => {
      const record = { recordId: newTimedId(node.clock, random) as RecordId, collection: 'kudos', key: postId };
      await send(user, { type: 'CreateRecord', ...record, ...pick([{}, { postId, data: '{"stars":5}' }]) });
      if (pick([true, false])) await send(user, { type: 'DeleteRecord', ...record });
    },
    async (user, _, { id, author }) => {
      await act(user, 'report', `postId: "${id}" reason: "Spam"`);
      await system.caughtUp();
      if (active.has(author)) await moderate(author, pick(['DELETE', '']), `postId: "${id}"`);
    },
    async (user, other) => {
      await act(user, 'report', `handle: "${other.handle}" reason: "Spam"`);
      await system.caughtUp();
      const [report] = (await askAs(url, user, '{ standing { reports { id outcome } } }')).standing.reports;
      if (report?.outcome === 'OPEN' && pick([true, false]))
        await system.runOperation({ job: 'close-report', arguments: { id: report.id } }, quietOperation);
    },
    async (user) => moderate(user, (await askAs(url, user, '{ standing { limited } }')).standing.limited ? 'UNLIMIT' : 'LIMIT'),
    async (user) => {
      if (suspended) await moderate(suspended, 'RESTORE').then(() => active.add(suspended!));
      await moderate((suspended = user), 'SUSPEND');
      active.delete(user);
    },
    async (user) => {
      if (pick([true, true, false])) return;
      await act(user, 'deleteAccount');
      active.delete(user);
      await join();
    },
  ];

  /** Runs every action in a random order, and the frequent ones three times. */
  async function runRound(): Promise<void> {
    while (active.size < 5) await join();
    const remaining = [...rare, ...frequent, ...frequent, ...frequent];
    while (remaining.length > 0) {
      const [action] = remaining.splice(Math.floor(random.float() * remaining.length), 1);
      const user = pick([...active]);
      await action!(user, pick([...active].filter((other) => other !== user)), recentPost());
      await system.caughtUp();
    }
  }

  return { users, posts, runRound };
}
