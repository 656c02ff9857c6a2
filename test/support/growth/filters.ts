import type { DirectPost } from '../direct-writes.ts';
import type { Step } from './channels.ts';
import { field, fieldPages, type Probe } from './probe.ts';
import type { Site } from './site.ts';

const correspondent = 'correspondent@remote.example';

/**
 * Each source of the curator's home timeline, and each part of `<gallery>`, has one old match, which is one in 1,200 on the large site. The
 * painter also has a page of threads in `<square>`, where everyone can read them.
 */
export async function createFilteredTimelines(site: Site): Promise<void> {
  const { ids, direct } = site;
  for (const handle of ['curator', 'painter', 'passerby', 'lurker']) await site.signUp(handle);
  await direct.addRemoteUser('correspondent');
  for (const [name, access] of Object.entries({ gallery: 'APPROVAL', square: 'OPEN', salon: 'OPEN' }))
    ids[name] = (await site.mutate('painter', 'createChannel', { name, access }, 'channel { id }')).channel.id;
  await site.mutate('painter', 'setChannelRole', { id: '<gallery>', user: 'curator', role: 'INVITED' });
  await site.mutate('curator', 'joinChannel', { id: '<gallery>' });
  await site.mutate('painter', 'setChannelRole', { id: '<salon>', user: 'passerby', role: 'BANNED' });
  for (const handle of ['painter', correspondent]) await direct.send('curator', { type: 'FollowUser', followeeId: direct.idOf(handle) });
  await direct.send(correspondent, { type: 'AcceptFollower', followerId: direct.idOf('curator') });
  await site.mutate('curator', 'followTag', { tag: 'street' });
  await site.mutate('lurker', 'followTag', { tag: '*' });
  await site.mutate('lurker', 'mute', { handle: 'painter' });
  await postInEachSource(site, { text: '#street #fresco #paint', hasMedia: true }, 1);
  for (let count = 0; count < 25; count += 1) ids['mural'] = await site.post('painter', { channel: '<square>' });
}

async function postInEachSource({ ids, direct }: Site, post: DirectPost, historyAt: number): Promise<void> {
  const channel = ids['gallery']!;
  for (const more of [{}, { channel }, { channel, historyAt }]) await direct.post('painter', { ...post, ...more });
  await direct.post(correspondent, { ...post, historyAt });
  await direct.send('painter', { type: 'Repost', postId: await direct.post('passerby', post), authorId: direct.idOf('passerby') });
}

export const growFilteredTimelines = (site: Site, step: Step): Promise<void> =>
  step(() => postInEachSource(site, { text: '#street #paint' }, 2));

/** Buries the painter's threads under replies, and under posts in `<salon>`, which has banned the passerby. */
export async function growOpenChannels({ ids, direct }: Site, step: Step): Promise<void> {
  const inOpen = (name: string) => ({ channel: ids[name]!, isOpen: true });
  await step(() => direct.post('painter', inOpen('salon')));
  await step(() => direct.post('painter', { ...inOpen('square'), inReplyTo: { postId: ids['mural']!, authorId: direct.idOf('painter') } }));
}

const edges = '{ edges { cursor node { __typename } } }';
const filters = { media: 'onlyMedia: true', topic: 'topic: "fresco"', 'media and a common topic': 'onlyMedia: true, topic: "paint"' };
const profile = (handle: string, more = 'first: 20') => `user(handle: "${handle}") { posts(${more}) ${edges} }`;

export const filterProbes: readonly Probe[] = [
  ...Object.entries(filters).flatMap(([name, filter]) => [
    field(`Query.homeTimeline, rare ${name}`, 'curator', `homeTimeline(${filter}) ${edges}`),
    field(`Query.homeTimeline, rare ${name}, with fetched posts`, 'curator', `homeTimeline(${filter}) ${edges}`, { caches: true }),
    field(`Channel.posts, rare ${name}`, 'curator', `channel(id: "<gallery>") { posts(${filter}) ${edges} }`),
  ]),
  field('Query.homeTimeline, without replies', 'curator', `homeTimeline(replies: false) ${edges}`),
  field('Query.publicTimeline, without replies', 'curator', `publicTimeline(replies: false, scope: ALL, includeChannels: true) ${edges}`),
  field('Query.homeTimeline, rare topic, following everyone', 'lurker', `homeTimeline(${filters.topic}) ${edges}`),
  field('Query.homeTimeline, common topic that no followed tag shares', 'curator', `homeTimeline(topic: "birds") ${edges}`, {
    isZero: true,
  }),
  fieldPages('Query.homeTimeline, common topic', 'curator', `homeTimeline(topic: "paint", $page) ${edges}`),
  fieldPages('User.posts, with channels', 'curator', profile('painter', '$page')),
  fieldPages('User.posts, with channels, most posts unreadable', 'passerby', profile('painter', 'replies: false, $page'), { share: 0 }),
  fieldPages('User.posts, with channels, by a muted author', 'lurker', profile('painter', '$page'), { share: 0 }),
  fieldPages('User.posts, in all of many channels', 'archivist', profile('scribe', '$page'), {
    share: 0,
    exemption: 'A profile looks up the newest post in each channel that the viewer shares with its owner.',
    buffersPerItemMax: 2.5,
  }),
  field('User.posts, with channels, rare media', 'curator', profile('painter', 'onlyMedia: true')),
  field('User.posts, with channels, all posts unreadable', 'reader', profile('archivist'), { isZero: true }),
].flat();
