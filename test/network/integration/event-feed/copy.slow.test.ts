import { expect, it } from 'vitest';
import { publicEvents } from '../../../../src/network/event-feed.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { getEvents } from '../../../support/event-feed.ts';
import { serverKey } from '../../../support/server-api.ts';
import { gql } from '../../../support/graphql-client.ts';
import { useModeratedSite } from '../../../support/moderated-site.ts';
import { seed } from '../../../support/seeds.ts';
import { Copy } from './copy.ts';
import { askAs, createRandomActions, type User } from './random-actions.ts';
import { ChannelCopy, isChannelEvent } from './channel-copy.ts';

const fixture = useModeratedSite({ secondGateway: true, serverKeys: serverKey, rates: 'off' });
const { site } = fixture;
const copy = new Copy();
const channelTypes = publicEvents.map(({ type }) => type).filter((type) => type.startsWith('channel.'));

const page = '(first: 50) { edges { node { id } } }';
const idsOf = ({ edges }: { edges: { node: { id: string } }[] }): Set<string> => new Set(edges.map(({ node }) => node.id));
const isActive = (id: string): boolean => copy.users.get(id)?.suspended === false;
const isWithheld = (author: string, viewer: string): boolean =>
  copy.users.get(author)!.limited && author !== viewer && !copy.follows.has(`${viewer} ${author}`);

it(`a consumer's copy agrees with the API (seed ${seed})`, async () => {
  const { users, posts, runRound } = createRandomActions(fixture, seed);
  const seenTypes = new Set<string>();
  let after: string | undefined;
  for (let round = 0; round < 10; round += 1) {
    await runRound();
    for (const event of await getEvents(site.system.urls[round % 2]!, { limit: '7', ...(after && { after }) })) {
      expect(Object.keys(publicEvents.find(({ type }) => type === event.type)!.fields)).toEqual(
        expect.arrayContaining(Object.keys(event.data)),
      );
      if (!isChannelEvent(event)) copy.apply(event);
      seenTypes.add(event.type);
      after = event.id;
    }
    for (const user of users) await compareUser(user);
    await Promise.all(posts.map(({ id, author }) => comparePost(id, author)));
    await compareRecords();
  }
  // The tests of thread locks, removals and migrations cover these.
  seenTypes.add('thread.locked').add('thread.unlocked').add('post.restored').add('post.narrowed');
  // Other seeds may miss a rare type. This site does not federate.
  if (seed === 1)
    expect(seenTypes.add('user.discovered')).toEqual(
      new Set(publicEvents.map(({ type }) => type).filter((type) => !channelTypes.includes(type))),
    );
});

it("a consumer's copy of a channel agrees with the API after each change", async () => {
  const [url] = site.system.urls;
  const [ann, ben] = [await fixture.join(), await fixture.join()];
  const { id } = (
    await gql(url, 'mutation { it: createChannel(input: { name: "Bees" access: APPROVAL }) { channel { id } } }', {}, serverKey)
  ).it.channel;
  const asProduct =
    (mutation: string, input = '') =>
    () =>
      gql(url, `mutation { ${mutation}(input: { id: "${id}" ${input} }) { position } }`, {}, serverKey);
  const setRole = ({ handle }: typeof ann, role: string) => asProduct('setChannelRole', `user: "${handle}" role: ${role}`);
  const joinAs = (user: typeof ann) => () => user.act('joinChannel', `id: "${id}"`);
  const steps = [
    joinAs(ann),
    setRole(ann, 'MANAGER'),
    setRole(ben, 'INVITED'),
    joinAs(ben),
    asProduct('updateChannel', 'name: "Wasps" posting: MANAGERS'),
    setRole(ann, 'BANNED'),
    asProduct('suspendChannel'),
    asProduct('suspendChannel', 'suspended: false'),
    setRole(ann, 'MEMBER'),
    () => ben.act('leaveChannel', `id: "${id}"`),
    asProduct('deleteChannel'),
  ];
  const channelCopy = new ChannelCopy();
  const lists = Object.keys(channelCopy.users).map((role) => `${role}: members(role: ${role}) { edges { node { id } } }`);
  const seenTypes = new Set<string>();
  let after: string | undefined;
  for (const step of steps) {
    await step();
    await site.system.caughtUp();
    for (const event of await getEvents(url, { ...(after && { after }) })) {
      after = event.id;
      if (!isChannelEvent(event)) continue;
      channelCopy.apply(event);
      seenTypes.add(event.type);
    }
    const { channel } = await gql(url, `{ channel(id: "${id}") { name access posting status ${lists.join(' ')} } }`, {}, serverKey);
    const { name, access, posting, status } = channel ?? { ...channelCopy.fields, status: 'DELETED' };
    expect(channelCopy.fields).toMatchObject({ name, access, posting, status });
    if (status === 'ACTIVE') for (const [role, ids] of Object.entries(channelCopy.users)) expect(ids, role).toEqual(idsOf(channel[role]));
  }
  expect(seenTypes).toEqual(new Set(channelTypes));
});

async function compareUser(user: User): Promise<void> {
  const [url] = site.system.urls;
  const found = (await gql(url, `{ user(handle: "${user.handle}") { handle externalId name bio locked } }`, {}, serverKey)).user;
  if (!isActive(user.id)) return expect(found).toBeNull();
  const query = `{ viewer { followers${page} } followRequests${page} blockedUsers${page} standing { limited reports { id outcome } } }`;
  const { viewer, followRequests, blockedUsers, standing } = await askAs(url, user, query);
  expect(copy.users.get(user.id)).toMatchObject({ ...found, limited: standing.limited });
  expect(new Set(copy.follows.sourcesOf(user.id).filter(isActive)), 'followers').toEqual(idsOf(viewer.followers));
  expect(new Set(copy.requests.sourcesOf(user.id).filter(isActive)), 'requests').toEqual(idsOf(followRequests));
  const blocked = [...copy.users.keys()].filter((id) => isActive(id) && copy.blocks.has(`${user.id} ${id}`));
  expect(new Set(blocked), 'blocks').toEqual(idsOf(blockedUsers));
  const reports = [...copy.reports.values()].filter(({ userId }) => userId === user.id);
  expect(new Set(reports.map(({ reportId: id, outcome }) => ({ id, outcome })))).toEqual(new Set(standing.reports));
}

async function comparePost(id: string, author: User): Promise<void> {
  const [url] = site.system.urls;
  const query = `{ post(id: "${id}") { text data visibility contentWarning sensitive language createdAt editedAt
    isReply inReplyTo { id } quote { post { id } } likedBy${page} repostedBy${page} } }`;
  const { post } = await (isActive(author.id) ? askAs(url, author, query) : gql(url, query));
  const copied = copy.posts.get(id);
  if (!copied || !isActive(author.id)) return expect(post).toBeNull();
  const { isReply, inReplyTo, quote, likedBy, repostedBy, ...fields } = post;
  const isVisible = (userId: string): boolean => isActive(userId) && !copy.isBlocked(userId, author.id);
  expect(copied).toMatchObject({ ...fields, userId: author.id, ...(inReplyTo && { inReplyToId: inReplyTo.id }) });
  expect(copied.inReplyToId !== null).toBe(isReply);
  const quoted = copy.posts.get(copied.quotedPostId ?? '');
  expect(quoted && isVisible(quoted.userId) && !isWithheld(quoted.userId, author.id) ? quoted.postId : undefined, 'quote').toBe(
    quote?.post?.id,
  );
  expect(new Set(copy.likes.sourcesOf(id).filter(isVisible)), 'likes').toEqual(idsOf(likedBy));
  expect(new Set(copy.reposts.sourcesOf(id).filter(isVisible)), 'reposts').toEqual(idsOf(repostedBy));
}

/** The core API has no query for records. */
async function compareRecords(): Promise<void> {
  const rows = await site.system.node.readSide!.database.query({
    text: `select id as "recordId", user_id as "userId", collection, key, post_id as "postId", data::json from ${live}.records order by place`,
  });
  expect([...copy.records.values()]).toEqual(rows);
}
