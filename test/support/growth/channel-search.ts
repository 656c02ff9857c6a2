import type { UserId } from '../../../src/events/ids.ts';
import { field, fieldPages, type Probe } from './probe.ts';
import type { Site } from './site.ts';

/** Runs `act` for each new fan. */
type Step = (act: (fan: string) => Promise<unknown>) => Promise<void>;

/** The archivist is in 10 channels on the small site, and in 100 on the large one. */
const fansPerChannel = 12;

async function joinNewChannel({ direct }: Site, name: string): Promise<UserId> {
  const id = direct.channelIdOf(name);
  await direct.sendTo(id, { type: 'CreateChannel', notifyDefault: 'OFF', profile: { name }, access: 'APPROVAL', posting: 'MEMBERS' });
  await direct.send('archivist', { type: 'FollowUser', followeeId: id });
  await direct.sendTo(id, { type: 'SetChannelRole', userId: direct.idOf('archivist'), role: 'MEMBER', absent: [], isWaiting: true });
  return id;
}

/** `<attic>` has a page of old posts with images about the logbook. */
export async function createArchive(site: Site): Promise<void> {
  for (const handle of ['archivist', 'scribe']) await site.signUp(handle);
  const channel = (site.ids['attic'] = await joinNewChannel(site, 'Attic'));
  for (let count = 0; count < 25; count += 1) await site.direct.post('scribe', { channel, text: 'The logbook #regatta', hasMedia: true });
  const cellar = (site.ids['cellar'] = await joinNewChannel(site, 'Cellar'));
  for (let count = 0; count < 25; count += 1) await site.direct.post('scribe', { channel: cellar, text: '#vintage' });
}

/** Buries those posts under others without images, and under the same words in `<closed>`, which the archivist cannot read. */
export async function growArchive(site: Site, step: Step): Promise<void> {
  const { ids, direct } = site;
  await step(() => direct.post('scribe', { channel: ids['attic']!, text: 'Small talk' }));
  await step(() => direct.post('scribe', { channel: ids['closed']!, text: 'The logbook #regatta' }));
  await step((fan) => direct.post('archivist', { channel: ids['cellar']!, text: '#vintage', historyAt: 1, details: { migratedId: fan } }));
  await step(async (fan) => {
    if (Number(fan.slice('fan'.length)) % fansPerChannel !== 0) return;
    const channel = await joinNewChannel(site, `Shelf ${fan}`);
    for (let count = 0; count < 3; count += 1) await direct.post('scribe', { channel, text: 'The minutes #agenda' });
  });
}

const edges = '{ edges { cursor node { __typename } } }';
const posts = '{ edges { cursor node { id text likeCount replyCount viewerLikes author { id handle followerCount viewerFollows } } } }';
const search = (text: string, where = '') => `search(type: POSTS, text: "${text}", ${where}, $page) ${edges}`;
const tagged = (tag: string) => `hashtagTimeline(tag: "${tag}", $page) ${posts}`;
const onePage = { share: 0 };

export const channelSearchProbes: readonly Probe[] = [
  fieldPages('Query.search, in all of many channels', 'archivist', search('minutes'), onePage),
  fieldPages('Query.search, in channels, most matches unreadable', 'archivist', search('logbook'), onePage),
  field('Query.search, in channels, all matches unreadable', 'reader', search('logbook').replace('$page', ''), { isZero: true }),
  fieldPages('Query.search, in one of many channels', 'archivist', search('logbook', 'channel: "<attic>"'), {
    ...onePage,
    exemption: 'Before it uses the index, a search examines 25 of the newest posts for each result (newestPerEntry).',
    buffersPerItemMax: 2,
  }),
  fieldPages('Query.search, in one channel, common word', 'archivist', search('talk', 'channel: "<attic>"')),
  field('Query.search, channels', 'reader', `search(type: CHANNELS, text: "attic") ${edges}`),
  fieldPages('Query.hashtagTimeline, in all of many channels', 'archivist', tagged('agenda'), onePage),
  fieldPages('Query.hashtagTimeline, in channels, most matches unreadable', 'archivist', tagged('regatta'), onePage),
  fieldPages('Query.hashtagTimeline, in channels and public', 'member', tagged('birds')),
  fieldPages('Query.publicTimeline, with channels', 'reader', `publicTimeline(includeChannels: true, $page) ${edges}`),
  fieldPages('Channel.posts, media in channels', 'archivist', `channel(id: "<attic>") { posts(onlyMedia: true, $page) ${edges} }`, onePage),
  fieldPages('Channel.posts, with history', 'archivist', `channel(id: "<cellar>") { posts($page) ${posts} }`),
  fieldPages('Query.ownChannelPosts, with history', 'archivist', `ownChannelPosts($page) ${posts}`),
  fieldPages('Query.hashtagTimeline, in channels with history', 'archivist', tagged('vintage')),
  fieldPages('Query.search, in one channel with history', 'archivist', search('vintage', 'channel: "<cellar>"')),
].flat();
