import type { Step } from './channels.ts';
import { field, fieldPages, type Probe } from './probe.ts';
import type { Site } from './site.ts';

/** The warden manages `<flooded>`, which has a page of threads about the harvest. `<floodedThread>` is the warden's, and has a page of replies. */
export async function createFloodedChannel(site: Site): Promise<void> {
  const { ids, direct } = site;
  for (const handle of ['warden', 'flooder']) await site.signUp(handle);
  const channel = (ids['flooded'] = (
    await site.mutate('warden', 'createChannel', { name: 'Farm', access: 'APPROVAL' }, 'channel { id }')
  ).channel.id);
  await site.mutate('warden', 'setChannelOptions', { id: channel, notify: true });
  const inReplyTo = { postId: (ids['floodedThread'] = await direct.post('warden', { channel })), authorId: direct.idOf('warden') };
  for (let count = 0; count < 50; count += 1) await direct.post('flooder', { channel, text: '#harvest', ...(count % 2 && { inReplyTo }) });
}

/** Each fan stands for this many threads and replies, which makes more than 10,000 on the large site. */
const spamPerFan = 9;

/** Buries them under spam, which is then removed. */
export function floodChannel({ ids, direct }: Site, step: Step): Promise<void> {
  const [channel, by] = [ids['flooded']!, direct.idOf('warden')];
  const inReplyTo = { postId: ids['floodedThread']!, authorId: by };
  async function spam(_: unknown, number: number): Promise<void> {
    const postId = await direct.post('flooder', { channel, text: '#harvest @warden', ...(number % 2 && { inReplyTo }) });
    await direct.send('flooder', { type: 'RemovePost', postId, authority: 'MANAGER', by, channelId: channel, byOperator: true });
  }
  return step(() => Promise.all(Array.from({ length: spamPerFan }, spam)));
}

const edges = '{ edges { cursor node { __typename } } }';
const page = (name: string, selection: string) => fieldPages(`${name}, under removed spam`, 'warden', selection, { share: 0 });

export const removalProbes: readonly Probe[] = [
  page('Channel.posts', `channel(id: "<flooded>") { posts(replies: true, $page) ${edges} }`),
  page('Query.homeTimeline', `homeTimeline($page) ${edges}`),
  page('Query.notifications', `notifications($page) ${edges}`),
  page('Query.hashtagTimeline', `hashtagTimeline(tag: "harvest", $page) ${edges}`),
  page('Post.replies', `post(id: "<floodedThread>") { replies($page) ${edges} }`),
  field('ChannelActivity.unreadCount, under removed spam', 'warden', 'channel(id: "<flooded>") { viewerActivity { unreadCount } }'),
  fieldPages('Query.removedPosts', 'flooder', 'removedPosts($page) { edges { cursor node { text reason viewerCanRestore } } }'),
].flat();
