import type { Step } from './channels.ts';
import { field, fieldPages, type Probe } from './probe.ts';
import type { Site } from './site.ts';

/**
 * `subscriber` follows ever more threads outside channels, and `talker` has started ever more in `<talk>`. All of them have a reply. Every fan
 * follows `<crowded>`, and has replied to it, which the `host` started. The `lurker` is in `<talk>` and reads nothing.
 */
export async function createFollowedThreads(site: Site): Promise<void> {
  const { ids, direct } = site;
  for (const handle of ['subscriber', 'talker', 'host', 'lurker', 'answerer']) await site.signUp(handle);
  ids['talk'] = (await site.mutate('host', 'createChannel', { name: 'talk', access: 'APPROVAL' }, 'channel { id }')).channel.id;
  for (const user of ['talker', 'lurker', 'answerer']) await admit(site, user);
  await site.mutate('host', 'setChannelOptions', { id: '<talk>', notify: false });
  ids['crowded'] = await site.post('host', { channel: '<talk>' });
  // These fill the host's page behind the crowded thread.
  for (let count = 0; count < 25; count += 1) await direct.post('answerer', { text: '@host' });
}

async function admit(site: Site, user: string): Promise<void> {
  await site.mutate(user, 'joinChannel', { id: '<talk>' });
  await site.mutate('host', 'setChannelRole', { id: '<talk>', user, role: 'MEMBER' });
  await site.mutate(user, 'setChannelOptions', { id: '<talk>', notify: false });
}

export async function growFollowedThreads(site: Site, step: Step): Promise<void> {
  const { idOf, post, send } = site.direct;
  const channel = site.ids['talk']!;
  await step(async () => {
    const threadId = await post('talker');
    await send('subscriber', { type: 'FollowThread', threadId });
    await post('answerer', { inReplyTo: { postId: threadId, authorId: idOf('talker') } });
    await post('answerer', { channel, inReplyTo: { postId: await post('talker', { channel }), authorId: idOf('talker') } });
  });
  await step((fan) => post(fan, { channel, inReplyTo: { postId: site.ids['crowded']!, authorId: idOf('host') } }));
}

const notifications =
  'notifications(groupThreads: true, $page) { edges { cursor node { kind isNew actor { name } post { text } thread { unreadReplyIds } } } }';
const unreadNotifications = 'unreadNotifications(groupThreads: true)';
const thread = 'replyCount isUnread unreadReplyIds firstUnreadReply { url }';

/** A new user joins `<talk>` and follows `<crowded>`, which then gets a reply. */
function write(name: string, mutation: (reply: string) => string): Probe {
  async function prepare(site: Site) {
    const user = await site.signUp();
    await admit(site, user);
    await site.mutate(user, 'followThread', { id: '<crowded>' });
    const reply = await site.post('answerer', { inReplyTo: '<crowded>' });
    return () => site.query(user, `mutation { ${mutation(reply)} { userErrors { code } } }`);
  }
  return { name: `Mutation.${name}`, isWrite: true, prepare };
}

export const threadFollowProbes: readonly Probe[] = [
  ...fieldPages('Query.notifications, many followed threads', 'subscriber', notifications),
  ...fieldPages('Query.notifications, many threads in a channel', 'talker', notifications),
  ...fieldPages('Query.notifications, behind the replies of one thread', 'host', notifications, { share: 0 }),
  field('Query.unreadNotifications, many followed threads', 'subscriber', unreadNotifications),
  field('Query.unreadNotifications, many replies in one thread', 'host', unreadNotifications),
  field('ThreadActivity.unreadReplyIds', 'lurker', 'post(id: "<crowded>") { threadActivity { unreadReplyIds } }'),
  field('ThreadActivity.replyCount', 'lurker', `post(id: "<crowded>") { threadActivity { ${thread} } }`),
  field('ChannelActivity.unreadCount, replies', 'lurker', 'channel(id: "<talk>") { viewerActivity { unreadCount } }'),
  field('ChannelActivity.unreadThreads', 'lurker', `channel(id: "<talk>") { viewerActivity { unreadThreads { ${thread} } } }`),
  field('ChannelActivity.unreadCount, muted replies', 'deaf', 'channel(id: "<forum>") { viewerActivity { unreadCount } }', {
    isZero: true,
  }),
  write('createPost, reply to many followers', () => 'createPost(input: { text: "Yes", inReplyTo: "<crowded>" })'),
  write('unfollowThread', () => 'unfollowThread(input: { id: "<crowded>" })'),
  write('markPostsRead', (reply) => `markPostsRead(ids: ["${reply}"])`),
  write('markAllChannelsRead', () => 'markAllChannelsRead'),
];
