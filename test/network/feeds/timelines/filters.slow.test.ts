import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { filteredOutMax } from '../../../../src/network/feeds/timelines/memory/pages.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { freeOrigins } from '../../../support/federation/system.ts';
import { gqlResponse } from '../../../support/graphql-client.ts';
import { quietOperation, type Member } from '../../../support/moderated-site.ts';
import { seedsToRun } from '../../../support/seeds.ts';
import { textsOf, useClubSite } from '../../content/channels/club-site.ts';
import { createRandomNetwork } from './random-network.ts';

interface Edge {
  readonly cursor: string;
  readonly repostedBy: object | null;
  readonly node: {
    isReply: boolean;
    text: string;
    topics: string[];
    media: object[];
    author: { handle: string };
    channel: { id: string } | null;
  };
}

const edge = '{ cursor repostedBy { handle } node { isReply text topics media { id } author { handle } channel { id } } }';

const filters = [true, false]
  .flatMap((onlyMedia) => [undefined, 'owl', '#Elk', 'book:1'].map((topic) => ({ onlyMedia, topic })))
  .filter(({ onlyMedia, topic }) => onlyMedia || topic)
  .map(({ onlyMedia, topic }) => ({
    args: `onlyMedia: ${onlyMedia} ${topic ? `topic: "${topic}"` : ''}`,
    matches: ({ node }: Edge) =>
      (!onlyMedia || node.media.length > 0) &&
      (!topic || node.topics.includes(topic) || node.text.includes(`#${topic.replace('#', '').toLowerCase()}`)),
  }));

const withoutReplies = [{ args: '', matches: () => true }, filters[0]!, filters.at(-1)!].map(({ args, matches }) => ({
  args: `replies: false ${args}`,
  matches: (each: Edge) => !each.node.isReply && matches(each),
}));
const homeFilters = [...filters, ...withoutReplies];
const publicFilters = withoutReplies.slice(0, 1);
const publicScopes = ['scope: LOCAL', 'scope: ALL includeChannels: true'];

/** Reads a whole list in small pages, each of which must be full and know its neighbors. `select` gets the arguments of one page. */
async function readAll(user: Member, select: (page: string) => string, isForward = true, size = 6): Promise<Edge[]> {
  const edges: Edge[] = [];
  for (;;) {
    const cursor = edges.at(isForward ? -1 : 0)?.cursor;
    const page = `${isForward ? 'first' : 'last'}: ${size} ${cursor ? `${isForward ? 'after' : 'before'}: "${cursor}"` : ''}`;
    const data = await user.ask(`{ ${select(page).replace('PAGE', `{ edges ${edge} pageInfo { hasNextPage hasPreviousPage } }`)} }`);
    const { edges: found, pageInfo } = data.page ?? data.parent.page;
    const { hasNextPage, hasPreviousPage } = pageInfo;
    const [hasMore, hasPassed] = isForward ? [hasNextPage, hasPreviousPage] : [hasPreviousPage, hasNextPage];
    edges.splice(isForward ? edges.length : 0, 0, ...found);
    expect(hasPassed, select(page)).toBe(cursor !== undefined);
    if (!hasMore) return edges;
    expect(found, select(page)).toHaveLength(size);
  }
}

const keysOf = (edges: readonly Edge[]) => edges.map(({ cursor, node }) => `${node.text} ${cursor}`);

const [publicUrl] = (await freeOrigins(1)) as [string];

describe.each([
  ['memory', {}],
  ['SQL', { timelineMemory: '0' }],
])('from %s', (source, settings) => {
  const club = useClubSite({
    ...settings,
    rates: 'off',
    federation: 'true',
    publicUrl,
    federationOrigins: publicUrl,
    port: new URL(publicUrl).port,
  });
  const { site, join } = club;

  test.for(seedsToRun(3))('a filter removes exactly the entries that do not match, seed %i', async (seed) => {
    const network = await createRandomNetwork(club, seed);
    const { viewer, channels } = network;
    const replies = `includeChannelReplies: ${seed % 2 === 0}`;
    const since = (await viewer.ask('{ homeTimeline { pageInfo { position } } }')).homeTimeline.pageInfo.position;

    /** Each subscription under each filter must receive the matching part of what it receives without one. */
    async function checkSubscriptions(posts: number, withChanges: boolean): Promise<void> {
      const listen = (tested: typeof filters, field: (args: string) => string) =>
        ['', ...tested.map(({ args }) => args)].map((args) => viewer.listen<Edge & { edge?: Edge }>(field(`since: "${since}" ${args}`)));
      const groups = [
        listen(homeFilters, (args) => `homeTimeline(${replies} ${args}) ${edge}`),
        ...(withChanges
          ? [listen(homeFilters, (args) => `homeTimelineChanges(${replies} ${args}) { ... on PostAdded { edge ${edge} } }`)]
          : []),
        listen(filters, (args) => `channelTimeline(id: "${channels[0]}" ${args}) ${edge}`),
      ];
      const edgesOf = ({ entries }: (typeof groups)[0][0]) => entries.map((each) => each.edge ?? each).filter(({ node }) => node);
      const drain = async () => {
        const text = await network.postMatchingAll();
        for (const stream of groups.flat()) await expect.poll(() => edgesOf(stream).at(-1)?.node.text).toBe(text);
      };
      await drain();
      await network.write(posts);
      await drain();
      await Promise.all(groups.flat().map((stream) => stream.stop()));
      for (const [all, ...filtered] of groups.map((streams) => streams.map(edgesOf)))
        for (const [index, { args, matches }] of homeFilters.slice(0, filtered.length).entries())
          expect(keysOf(filtered[index]!), args).toEqual(keysOf(all!.filter(matches)));
    }

    await network.write(50);
    await checkSubscriptions(50, true);
    await network.change(60);
    // After a deletion, `homeTimelineChanges` resumes with a reset, because the viewer follows tags.
    await checkSubscriptions(0, false);

    const home = (args: string) => (page: string) => `page: homeTimeline(${replies} own: ${seed % 3 > 0} ${args} ${page}) PAGE`;
    const channel = (id: string) => (args: string) => (page: string) =>
      `parent: channel(id: "${id}") { page: posts(replies: true ${args} ${page}) PAGE }`;
    const everyone = (scope: string) => (args: string) => (page: string) => `page: publicTimeline(${scope} ${args} ${page}) PAGE`;
    const lists = [
      { list: home, tested: homeFilters },
      ...channels.map((id) => ({ list: channel(id), tested: filters })),
      ...publicScopes.map((scope) => ({ list: everyone(scope), tested: publicFilters })),
    ];
    for (const { list, tested } of lists) {
      const all = await readAll(viewer, list(''), true, 50);
      for (const { args, matches } of tested)
        for (const isForward of [true, false])
          expect(keysOf(await readAll(viewer, list(args), isForward)), list(args)('')).toEqual(keysOf(all.filter(matches)));
    }
    const matching = (await readAll(viewer, home('onlyMedia: true'), true, 50)).map(({ repostedBy, node }) =>
      repostedBy ? 'repost' : node.text.split(' ')[0],
    );
    if (seed === 1) expect(matching).toEqual(expect.arrayContaining(['repost', 'Post', 'Fetched', 'Channel']));

    const inChannels = (await Promise.all(channels.map((id) => readAll(viewer, channel(id)(''), true, 50)))).flat();
    for (const { handle } of network.users) {
      const profile = (args: string) => (page: string) => `parent: user(handle: "${handle}") { page: posts(${args} ${page}) PAGE }`;
      for (const onlyMedia of [false, true]) {
        const outside = await readAll(viewer, profile(`onlyMedia: ${onlyMedia} includeChannels: false`), true, 50);
        const inside = inChannels.filter(({ node }) => node.author.handle === handle && (!onlyMedia || node.media.length > 0));
        const all = await readAll(viewer, profile(`onlyMedia: ${onlyMedia}`));
        const textsIn = (edges: Edge[], id: string) => textsOf({ edges: edges.filter(({ node }) => node.channel?.id === id) });
        expect(keysOf(all.filter(({ node }) => !node.channel))).toEqual(keysOf(outside));
        expect(channels.map((id) => textsIn(all, id))).toEqual(channels.map((id) => textsIn(inside, id)));
        expect(await readAll(viewer, profile(`onlyMedia: ${onlyMedia}`), false)).toEqual(all);
      }
    }
  });

  test('only a rare filter needs PostgreSQL if the entries are in memory', async () => {
    const [user, direct] = [await join(), directWrites(site.system.node)];
    await direct.post(user.handle, { text: 'Photo', hasMedia: true });
    await Promise.all(Array.from({ length: filteredOutMax + 1 }, () => direct.post(user.handle, { text: '#words' })));
    await site.system.caughtUp();
    const query = vi.spyOn(site.system.node.readSide!.database, 'query');
    onTestFinished(() => query.mockRestore());
    const read = async (args: string) => ({
      texts: textsOf((await user.ask(`{ homeTimeline(first: 1, ${args}) { edges { node { text } } } }`)).homeTimeline),
      usesSql: query.mock.calls.some(([{ name }]) => name?.startsWith('home-timeline')),
    });
    expect(await read('topic: "words"')).toEqual({ texts: ['#words'], usesSql: source === 'SQL' });
    expect(await read('onlyMedia: true')).toEqual({ texts: ['Photo'], usesSql: true });
  });

  test.for(publicScopes)('a public subscription with %s omits replies while it catches up, and afterwards', async (scope) => {
    const [user, direct] = [await join(), directWrites(site.system.node)];
    await site.system.caughtUp();
    const since = (await user.ask('{ publicTimeline { pageInfo { position } } }')).publicTimeline.pageInfo.position;
    const write = async (text: string) => {
      const postId = await direct.post(user.handle, { text });
      await direct.post(user.handle, { text: 'Reply', inReplyTo: { postId, authorId: direct.idOf(user.handle) } });
      await site.system.caughtUp();
    };
    await write('Missed');
    const streams = [true, false].map((replies) =>
      user.listen<Edge>(`publicTimeline(${scope} since: "${since}" replies: ${replies}) ${edge}`),
    );
    const received = () => streams.map(({ entries }) => entries.map(({ node }) => node.text));
    await expect.poll(received).toEqual([['Missed', 'Reply'], ['Missed']]);
    await write('Live');
    await direct.post(user.handle, { text: 'Last' });
    await expect.poll(received).toEqual([
      ['Missed', 'Reply', 'Live', 'Reply', 'Last'],
      ['Missed', 'Live', 'Last'],
    ]);
    await Promise.all(streams.map((stream) => stream.stop()));
  });

  test('omitting replies needs PostgreSQL only after a long run of them, also for a viewer who follows a tag', async () => {
    const [user, stranger, direct] = [await join(), await join(), directWrites(site.system.node)];
    const postMany = (handle: string, post: object) =>
      Promise.all(Array.from({ length: filteredOutMax + 1 }, () => direct.post(handle, post)));
    await user.act('followTag', 'tag: "rare"');
    await direct.post(user.handle, { text: 'Earlier' });
    const postId = await direct.post(user.handle, { text: 'Question' });
    await postMany(stranger.handle, { text: 'Noise' });
    const query = vi.spyOn(site.system.node.readSide!.database, 'query');
    onTestFinished(() => query.mockRestore());
    const read = async (field: string) => {
      await site.system.caughtUp();
      query.mockClear();
      const texts = textsOf(
        (await user.ask(`{ ${field}Timeline(first: 1, replies: false) { edges { node { text } } } }`))[`${field}Timeline`],
      );
      return [...texts, query.mock.calls.some(([{ name }]) => name?.startsWith(`${field}-timeline`)) ? 'SQL' : 'memory'];
    };
    expect([await read('home'), await read('public')]).toEqual([
      ['Question', source],
      ['Noise', source],
    ]);
    await postMany(user.handle, { inReplyTo: { postId, authorId: direct.idOf(user.handle) } });
    expect([await read('home'), await read('public')]).toEqual([
      ['Question', 'SQL'],
      ['Noise', 'SQL'],
    ]);
  });

  test('a topic must be a topic or a hashtag', async () => {
    for (const topic of ['', 'two words', '*']) {
      const { errors } = await gqlResponse(site.system.urls[0], `{ homeTimeline(topic: "${topic}") { __typename } }`, {}, site.root.token);
      expect(errors[0]?.extensions?.code).toBe('BAD_USER_INPUT');
    }
  });

  test('a replay builds the same tables', async () => {
    const { log, readSide } = site.system.node;
    const report = await verifySystem({ log, database: readSide!.database }, { sample: { users: 0, seed: 1 } }, quietOperation);
    expect(report).toMatchObject({ sound: true });
    const replay = JSON.stringify(await site.system.runOperation({ job: 'replay', arguments: {} }, quietOperation));
    expect(replay).toMatch(/"outcome":"equal/);
    expect(replay).not.toMatch(/"outcome":"(?!equal)/);
  });
});
