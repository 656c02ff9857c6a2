import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { getEvents, getPage } from '../../../support/event-feed.ts';
import { useProduct, type Customer } from '../../../support/product.ts';
import { textsOf } from './club-site.ts';

const product = useProduct({ extension: join(import.meta.dirname, 'clubs-extension.mjs') });

async function ensureChannel(externalId: string, access = 'INVITATION'): Promise<string> {
  const mutation = `mutation ($externalId: ID) { createChannel(input: { externalId: $externalId, name: "Club", access: ${access} }) { channel { id } } }`;
  return (await product.server.request(mutation, { externalId })).createChannel.channel.id;
}

const setRole = async (id: string, user: Customer, role: string) =>
  (
    await product.server.request(
      `mutation { setChannelRole(input: { id: "${id}", user: "${user.id}", role: ${role} }) { channel { memberCount } } }`,
    )
  ).setChannelRole.channel.memberCount;

async function rowsOf(table: string, text: string) {
  await product.system.caughtUp();
  return (await product.server.request('query ($table: String!, $text: String!) { extRows(table: $table, text: $text) }', { table, text }))
    .extRows.rows;
}

describe('channels', () => {
  test('retrying a request that found the user a member does not add them again after their removal', async () => {
    const user = await product.customer();
    const id = await ensureChannel(user.externalId);
    const retried = () => setRole(id, user, 'MEMBER commandId: "retried"');
    expect([await setRole(id, user, 'MEMBER'), await retried(), await setRole(id, user, 'NONE'), await retried()]).toEqual([1, 1, 0, 0]);
    expect(await setRole(id, user, 'MEMBER commandId: "later"')).toBe(1);
  });

  test('an external id names one channel, also in concurrent requests, and is free again after a deletion', async () => {
    const user = await product.customer();
    const [id, ...others] = await Promise.all([1, 2, 3].map(() => ensureChannel(user.externalId)));
    expect(others).toEqual([id, id]);
    const lookUp = `{ channel(externalId: "${user.externalId}") { id externalId } userByExternalId(externalId: "${user.externalId}") { id } }`;
    expect(await product.server.request(lookUp)).toEqual({
      channel: { id, externalId: user.externalId },
      userByExternalId: { id: user.id },
    });
    await expect(user.ask(`{ channel(externalId: "${user.externalId}") { id } }`)).rejects.toThrow(/server key/);

    await product.server.request(`mutation { deleteChannel(input: { id: "${id}" }) { position } }`);
    expect((await product.server.request(lookUp)).channel).toBeNull();
    expect(await ensureChannel(user.externalId)).not.toBe(id);
  });

  test('the server adds and removes members without asking them, and a token needs the scope', async () => {
    const [id, ann, ben] = [await ensureChannel('club:members'), await product.customer(), await product.customer({}, ['POSTS'])];
    const counts = [];
    for (const role of ['MANAGER', 'MANAGER', 'NONE', 'MEMBER', 'BANNED', 'MEMBER']) counts.push(await setRole(id, ann, role));
    expect(counts).toEqual([1, 1, 0, 1, 0, 1]);
    await setRole(id, ben, 'MEMBER');
    await ben.post('Hello', { channel: id });
    await expect(ben.act('leaveChannel', `id: "${id}"`)).rejects.toThrow('CHANNELS');
    expect(textsOf((await ann.viaServer.request(`{ channel(id: "${id}") { posts { edges { node { text } } } } }`)).channel.posts)).toEqual([
      'Hello',
    ]);
    const asUser = ann.viaServer.request(
      `mutation { setChannelRole(input: { id: "${id}", user: "${ben.id}", role: NONE }) { userErrors { code } } }`,
    );
    await expect(asUser).rejects.toMatchObject({ code: 'not-a-channel-manager' });
  });

  test('the event feed never presents a channel as a user, or its posts as public or for followers', async () => {
    const ann = await product.customer();
    const after = (await getPage(product.url, { after: 'now' })).next;
    const id = await ensureChannel('club:feed');
    await setRole(id, ann, 'MANAGER');
    const post = await ann.post('Hello', { channel: id });
    await ann.act('editPost', `id: "${post.id}" text: "Hi"`);
    await ann.act('like', `id: "${post.id}"`);
    await ann.ask(`mutation { extClap(postId: "${post.id}") }`);
    await setRole(id, ann, 'BANNED');
    for (const mutation of ['suspendChannel', 'deleteChannel'])
      await product.server.request(`mutation { ${mutation}(input: { id: "${id}" }) { position } }`);
    const ofChannel = (type: string, data = {}) => ({ type: `channel.${type}`, userId: id, externalId: 'club:feed', data });
    const inChannel = { userId: ann.id, data: { visibility: 'CHANNEL', channelId: id } };
    expect(await getEvents(product.url, { after })).toMatchObject([
      ofChannel('created', { access: 'INVITATION' }),
      ofChannel('updated', { name: 'Club' }),
      { type: 'channel.joined', userId: ann.id, data: { channelId: id } },
      ...['member_accepted', 'manager_added'].map((type) => ofChannel(type, { memberId: ann.id })),
      { type: 'post.created', ...inChannel },
      { type: 'post.edited', ...inChannel },
      ...['like.created', 'record.created'].map((type) => ({ type, data: { postId: post.id, channelId: id } })),
      ...['manager_removed', 'member_removed', 'member_banned', 'suspended', 'deleted'].map((type) => ofChannel(type)),
    ]);
  });

  test('an extension gets posts from channels only if it asks, and its rule knows the channel', async () => {
    const [id, ann] = [await ensureChannel('club:tables'), await product.customer()];
    await setRole(id, ann, 'MEMBER');
    const post = await ann.post('First', { channel: id });
    await ann.act('editPost', `id: "${post.id}" text: "In a table"`);
    expect([await rowsOf('older', 'In a table'), await rowsOf('newer', 'In a table')]).toEqual([
      [],
      [{ channel: id, topics: [], visibility: 'CHANNEL' }],
    ]);
    const { createPost } = await ann.ask(
      `mutation { createPost(input: { text: "echo", inReplyTo: "${post.id}" }) { userErrors { message } } }`,
    );
    expect(createPost.userErrors).toEqual([{ message: `CHANNEL ${id}` }]);
    await product.server.request(`mutation { suspendChannel(input: { id: "${id}" }) { position } }`);
    expect(await rowsOf('newer', 'In a table')).toEqual([]);
  });

  test('the notification feed follows the option of a member, and omits outsiders', async () => {
    const [id, ann, ben, outsider] = [
      await ensureChannel('club:push'),
      await product.customer(),
      await product.customer(),
      await product.customer(),
    ];
    for (const user of [ann, ben]) await setRole(id, user, 'MEMBER');
    await ben.act('setChannelOptions', `id: "${id}" notify: true`);
    const read = await product.watchFeed();
    await ann.post('Hello', { channel: id, mentions: [outsider.id] });
    expect(await read()).toMatchObject([{ kind: 'POST', userId: ben.id, actor: { id: ann.id } }]);
  });
});

describe('topics', () => {
  const review = async (author: Customer, text: string, topics: readonly string[], more = {}) =>
    (
      await author.viaServer.request('mutation ($input: CreatePostInput!) { createPost(input: $input) { post { id topics } } }', {
        input: { text, topics, ...more },
      })
    ).createPost.post;
  const timelineOf = async (user: Customer, tag: string) =>
    textsOf((await user.ask('query ($tag: String!) { hashtagTimeline(tag: $tag) { edges { node { text } } } }', { tag })).hashtagTimeline);

  test('a topic has a timeline, followers and live updates, and only public posts appear', async () => {
    const [author, reader] = [await product.customer(), await product.customer()];
    const topic = 'book:{97\'8"\\Ä}';
    await reader.ask('mutation ($tag: String!) { followTag(input: { tag: $tag }) { position } }', { tag: topic });
    const since = (await reader.ask('{ homeTimeline { pageInfo { position } } }')).homeTimeline.pageInfo.position;
    await review(author, 'Missed', [topic]);
    const streams = [`homeTimeline(since: "${since}")`, `hashtagTimeline(tag: ${JSON.stringify(topic)}, since: "${since}")`].map((field) =>
      reader.listen<{ node: { text: string } }>(`${field} { cursor node { text } }`),
    );
    for (const { entries } of streams) await expect.poll(() => entries).toHaveLength(1);
    await review(author, 'Quiet', [topic], { visibility: 'UNLISTED' });
    expect((await review(author, 'Live', [topic, topic])).topics).toEqual([topic]);
    for (const { entries } of streams) await expect.poll(() => entries.map(({ node }) => node.text)).toEqual(['Missed', 'Live']);
    expect([await timelineOf(reader, topic), await timelineOf(reader, topic.toLowerCase())]).toEqual([['Live', 'Missed'], []]);
    const { homeTimeline, ...followed } = await reader.ask('{ followedTags followedTopics homeTimeline { edges { node { text } } } }');
    expect([textsOf(homeTimeline), followed]).toEqual([['Live', 'Missed'], { followedTags: [], followedTopics: [topic] }]);
    expect(await rowsOf('older', 'Live')).toEqual([{ channel: null, topics: [topic], visibility: 'PUBLIC' }]);
  });

  test('users can neither forge nor remove a topic, but the server can change it', async () => {
    const user = await product.customer();
    await expect(user.post('Spam', { topics: ['film:1'] })).rejects.toThrow('server key');
    await user.post('#film:1 film:1');
    const { id } = await review(user, 'Good', ['film:1']);
    await expect(user.act('editPost', `id: "${id}" topics: []`)).rejects.toThrow('server key');
    await user.act('editPost', `id: "${id}" text: "Very good"`);
    await product.system.caughtUp();
    expect(await timelineOf(user, 'film:1')).toEqual(['Very good']);
    const { search } = await user.ask('{ search(type: HASHTAGS, text: "film") { edges { cursor } } }');
    expect(search.edges, 'only the hashtag #film').toHaveLength(1);

    await user.viaServer.request(`mutation { editPost(input: { id: "${id}", topics: ["film:2"] }) { post { id } } }`);
    expect([await timelineOf(user, 'film:1'), await timelineOf(user, 'film:2')]).toEqual([[], ['Very good']]);
  });

  test.each([
    [['book']],
    [['Book:1']],
    [['book:a b']],
    [['book:1,2']],
    [[`book:${'x'.repeat(251)}`]],
    [Array.from({ length: 11 }, (_, at) => `a:${at}`)],
  ])('the topics %j are refused with their rule', async (topics) => {
    await expect(review(await product.customer(), 'Text', topics)).rejects.toThrow('such as "book:9780141439518"');
  });
});
