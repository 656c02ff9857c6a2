import type { UserId } from '../../../src/events/ids.ts';
import type { Site } from './site.ts';

/** Runs `act` for each new fan. */
export type Step = (act: (fan: string) => Promise<unknown>) => Promise<void>;

export const channelAccounts = [
  // Is in `<channel>` and `<forum>`, and is notified about both.
  'member',
  // Is only in `<channel>`.
  'listener',
  // Keeps `<channel>` out of Home, and follows the star.
  'hider',
  // Follows a page of users, and has since joined a channel of every fan. Is invited to another one of each.
  'joiner',
];

/**
 * The star manages three private channels. Every fan is a member of `<channel>`, has asked to join `<forum>`, and is banned from `<closed>`.
 * The star's posts in `<channel>` bury all the star's other posts, and replies bury the threads of `<forum>`.
 */
export async function createChannels(site: Site): Promise<void> {
  const { ids, direct } = site;
  await site.query('root', 'mutation { setChannelCreators(creators: EVERYONE) { __typename } }');
  for (const name of ['channel', 'forum', 'closed'])
    ids[name] = (await site.mutate('star', 'createChannel', { name, access: 'APPROVAL' }, 'channel { id }')).channel.id;
  for (const [user, id, options] of [
    ['member', '<channel>', { notify: true }],
    ['member', '<forum>', { notify: true }],
    ['listener', '<channel>', { notify: false }],
    ['hider', '<channel>', { hideFromHome: true }],
  ] as const) {
    await site.mutate('star', 'setChannelRole', { id, user, role: 'INVITED' });
    await site.mutate(user, 'joinChannel', { id });
    await site.mutate(user, 'setChannelOptions', { id, ...options });
  }
  await site.mutate('hider', 'follow', { handle: 'star' });
  for (let count = 0; count < 25; count += 1) {
    ids['thread'] = await direct.post('star', { channel: ids['forum']! });
    await direct.send('joiner', { type: 'FollowUser', followeeId: direct.idOf(await site.signUp()) });
  }
  await site.mutate('star', 'pinChannelPost', { id: '<thread>' });
}

export async function growChannels({ ids, direct }: Site, step: Step): Promise<void> {
  const { channelIdOf, idOf, post, send, sendTo } = direct;
  const [channel, forum, closed] = [ids['channel'], ids['forum'], ids['closed']] as [UserId, UserId, UserId];
  const setRole = (id: UserId, user: string, role: string, more = {}) =>
    sendTo(id, { type: 'SetChannelRole', userId: idOf(user), role, absent: [], ...more });
  const create = (name: string, access: string) =>
    sendTo(channelIdOf(name), { type: 'CreateChannel', notifyDefault: 'OFF', profile: { name }, access, posting: 'MEMBERS' });

  await step(async (fan) => {
    for (const followeeId of [channel, forum]) await send(fan, { type: 'FollowUser', followeeId });
    await setRole(channel, fan, 'MEMBER', { isWaiting: true });
    await setRole(closed, fan, 'BANNED', { by: idOf('star'), formerRole: 'NONE' });
  });
  await step(async (fan) => {
    await create(fan, 'OPEN');
    await send('joiner', { type: 'FollowUser', followeeId: channelIdOf(fan) });
  });
  await step(async (fan) => {
    await create(`unlisted ${fan}`, 'INVITATION');
    await setRole(channelIdOf(`unlisted ${fan}`), 'joiner', 'INVITED', { notifies: true });
  });
  await step(() => post('star', { channel, text: 'Between us #birds', hasMedia: true }));
  await step(() => post('star', { channel: forum, inReplyTo: { postId: ids['thread']!, authorId: idOf('star') } }));
}
