import assert from 'node:assert/strict';
import type { UserId } from '../../../src/events/ids.ts';
import { field, fieldPages, type Probe } from './probe.ts';
import type { Site } from './site.ts';

const activity = 'viewerActivity { unreadCount oldestUnreadPostId latestPost { text createdAt author { name } } }';
const channels = `{ edges { cursor node { name ${activity} } } }`;
const ofChannel = (selection: string) => `channel(id: "<channel>") { ${selection} }`;
const unreadCount = ofChannel('viewerActivity { unreadCount latestPost { id } }');

/**
 * `in10` and `in100` are members of that many channels. Two of those grow: `<channel>` has ever more unread threads, and `<forum>` ever
 * more replies. `deaf` mutes the author of all of them.
 */
export async function createChannelMembers(site: Site): Promise<void> {
  const { channelIdOf, idOf, post, send, sendTo } = site.direct;
  async function admit(user: string, followeeId: UserId): Promise<void> {
    await send(user, { type: 'FollowUser', followeeId });
    await sendTo(followeeId, { type: 'SetChannelRole', userId: idOf(user), role: 'MEMBER', absent: [], isWaiting: true });
  }
  for (const handle of ['in10', 'in100', 'deaf', 'diligent', 'regular']) await site.signUp(handle);
  for (const user of ['in10', 'in100', 'deaf', 'diligent'])
    for (const name of ['channel', 'forum']) await admit(user, site.ids[name] as UserId);
  await send('deaf', { type: 'MuteUser', otherId: idOf('star') });
  const create = async (_: unknown, number: number) => {
    const channel = channelIdOf(`club ${number}`);
    await sendTo(channel, {
      type: 'CreateChannel',
      notifyDefault: 'OFF',
      profile: { name: 'Club' },
      access: 'INVITATION',
      posting: 'MEMBERS',
    });
    for (const user of number < 8 ? ['in10', 'in100'] : ['in100']) await admit(user, channel);
    await post('regular', { channel });
  };
  await Promise.all(Array.from({ length: 98 }, create));
}

/** Returns a request that marks all of `<channel>` as read. */
async function prepareReading(site: Site): Promise<() => Promise<unknown>> {
  const { channel } = await site.query('diligent', `{ ${ofChannel('posts(first: 1) { edges { cursor } }')} }`);
  const input = { id: '<channel>', upTo: channel.posts.edges[0].cursor };
  return async () => {
    const marked = await site.mutate('diligent', 'markChannelRead', input, 'channel { viewerActivity { unreadCount } }');
    assert.equal(marked.channel.viewerActivity.unreadCount, 0);
  };
}

const allRead = field('ChannelActivity.unreadCount, all read', 'diligent', unreadCount, { isZero: true });

export const channelActivityProbes: readonly Probe[] = [
  field('Query.channels, unread marks of 10', 'in10', `channels(list: JOINED, first: 100) ${channels}`),
  field('Query.channels, unread marks of 100', 'in100', `channels(list: JOINED, first: 100) ${channels}`),
  ...fieldPages('Query.channels, unread marks of ever more', 'joiner', `channels(list: JOINED, $page) ${channels}`),
  field('ChannelActivity.unreadCount', 'in10', unreadCount),
  field('ChannelActivity.unreadCount, own posts', 'star', unreadCount, { isZero: true }),
  field('ChannelActivity.unreadCount, muted author', 'deaf', unreadCount, { isZero: true }),
  {
    ...allRead,
    async prepare(site) {
      const markAsRead = await prepareReading(site);
      await markAsRead();
      return allRead.prepare(site);
    },
  },
  { name: 'Mutation.markChannelRead', isWrite: true, prepare: prepareReading },
  field('Channel.rolesOf', 'star', ofChannel('rolesOf(users: ["fan0", "fan1", "reader"]) { role user { handle } }')),
];
