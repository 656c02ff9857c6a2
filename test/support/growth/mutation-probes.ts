import type { Probe } from './probe.ts';
import type { Site } from './site.ts';

type Mutation = readonly [user: string, name: string, input: object, selection?: string];

/** Measures the last of the mutations. Each repetition gets a new account, because repeating a mutation often changes nothing. */
function write(name: string, list: (newcomer: string, site: Site) => Mutation[] | Promise<Mutation[]>, exemption?: string): Probe {
  async function prepare(site: Site) {
    const mutations = await list(await site.signUp(), site);
    for (const mutation of mutations.slice(0, -1)) {
      await site.caughtUp();
      await site.mutate(...mutation);
    }
    return () => site.mutate(...mutations.at(-1)!);
  }
  return { name: `Mutation.${name}`, isWrite: true, prepare, ...(exemption && { exemption }) };
}

/** A mutation and its opposite, by `user` or else by the new account. */
function toggle(on: string, off: string, situation: string, input: (newcomer: string) => object, user?: string): Probe[] {
  const list = (names: string[]) => (newcomer: string) => names.map((name): Mutation => [user ?? newcomer, name, input(newcomer)]);
  return [write(`${on}, ${situation}`, list([on])), write(`${off}, ${situation}`, list([on, off]))];
}

const text = 'Hello #birds';
const follow = (user: string, handle: string): Mutation => [user, 'follow', { handle }];

const join = (user: string, id = '<channel>'): Mutation => [user, 'joinChannel', { id }];
const setRole = (user: string, role: string, id = '<channel>'): Mutation => ['star', 'setChannelRole', { id, user, role }];
const admit = (user: string) => [join(user), setRole(user, 'MEMBER')];
const postInChannel = (site: Site) => site.post('star', { channel: '<channel>' });

export const mutationProbes: readonly Probe[] = [
  write('createPost', () => [['star', 'createPost', { text }, 'post { id }']]),
  write('createPost, reply', (user) => [[user, 'createPost', { text, inReplyTo: '<post>' }]]),
  write('createPost, nested reply', async (user, site) => [
    ['star', 'createPost', { text, inReplyTo: await site.post(user, { inReplyTo: '<post>' }) }],
  ]),
  write('createPost, quote', (user) => [[user, 'createPost', { text: 'Look, @shy', quote: '<quoted>' }]]),
  write('editPost', async (_, site) => [['star', 'editPost', { id: await site.post('star'), text }]]),
  write('deletePost', async (_, site) => [['star', 'deletePost', { id: await site.post('star', { text, inReplyTo: '<post>' }) }]]),
  write('vote', (user) => [[user, 'vote', { id: '<poll>', choices: [0] }, 'post { poll { options { voteCount } } }']]),
  write('vote, changing it', (user) => [0, 1].map((choice) => [user, 'vote', { id: '<poll>', choices: [choice] }])),
  toggle('like', 'unlike', 'popular post', () => ({ id: '<post>' })),
  write('like, changing the emoji', (user) =>
    ['🎉', '👍'].map((emoji) => [user, 'like', { id: '<quoted>', emoji }, 'post { reactions { count } }']),
  ),
  toggle('repost', 'undoRepost', 'popular post', () => ({ id: '<post>' })),
  write('bookmark', async (user, site) => [['reader', 'bookmark', { id: await site.post(user) }]]),

  toggle('follow', 'unfollow', 'many followers', () => ({ handle: 'star' })),
  toggle('follow', 'unfollow', 'many followees', (handle) => ({ handle }), 'friend'),
  toggle('follow', 'unfollow', 'many requests', () => ({ handle: 'private' })),
  write('acceptFollower', (handle) => [follow(handle, 'private'), ['private', 'acceptFollower', { handle }]]),
  write('refuseFollower', (handle) => [follow(handle, 'private'), ['private', 'refuseFollower', { handle }]]),
  write('block, many followers', (handle) => [follow(handle, 'star'), ['star', 'block', { handle }]]),
  toggle('block', 'unblock', 'many blocks', (handle) => ({ handle }), 'hermit'),
  toggle('mute', 'unmute', 'many conversations', (handle) => ({ handle }), 'friend'),
  write('addToList', (handle) => [follow('friend', handle), ['friend', 'addToList', { id: '<list>', handle }]]),
  write('updateProfile', (name) => [['star', 'updateProfile', { name }]]),

  write('createChannel', (name) => [['joiner', 'createChannel', { name, access: 'OPEN' }]]),
  write('updateChannel', (name) => [['star', 'updateChannel', { id: '<channel>', name }]]),
  write('joinChannel, many requests', (user) => [join(user, '<forum>')]),
  write('joinChannel, many members', (user) => [setRole(user, 'INVITED'), join(user)]),
  write('joinChannelByLink', async (user, site) => {
    const { link } = await site.mutate('star', 'createChannelLink', { id: '<channel>' }, 'link { code }');
    return [[user, 'joinChannelByLink', { code: link.code }]];
  }),
  write('leaveChannel', (user) => [...admit(user), [user, 'leaveChannel', { id: '<channel>' }]]),
  write('setChannelRole, many requests', (user) => [join(user, '<forum>'), setRole(user, 'MEMBER', '<forum>')]),
  write('setChannelRole, many members', (user) => [...admit(user), setRole(user, 'BANNED')]),
  write('setChannelRole, many bans', (user) => [setRole(user, 'BANNED', '<closed>'), setRole(user, 'NONE', '<closed>')]),
  write('setChannelOptions', (user) => [...admit(user), [user, 'setChannelOptions', { id: '<channel>', hideFromHome: true }]]),
  write('lockThread', () => [true, false].map((locked) => ['star', 'lockThread', { id: '<thread>', locked }])),
  write('createPost, channel', () => [['star', 'createPost', { text, channel: '<channel>' }, 'post { id }']]),
  write('createPost, reply in a channel', () => [['member', 'createPost', { text, inReplyTo: '<thread>' }]]),
  write('removeChannelPost', async (_, site) => [['star', 'removeChannelPost', { id: await postInChannel(site) }]]),
  write('restorePost', async (_, site) => {
    const id = await site.direct.post('member', { channel: site.ids['channel']! });
    return ['removePost', 'restorePost'].map((mutation) => ['star', mutation, { id }]);
  }),
  write('pinChannelPost', async (_, site) => {
    const id = await postInChannel(site);
    return [true, false].map((pinned) => ['star', 'pinChannelPost', { id, pinned }]);
  }),
  write('decideChannel', () => [['root', 'decideChannel', { id: '<channel>', measures: ['REPLACE_MANAGERS'], manager: 'star' }]]),
  write('suspendChannel', () => [true, false].map((suspended) => ['root', 'suspendChannel', { id: '<channel>', suspended }])),

  write('sendMessage, many requests', (user) => [[user, 'sendMessage', { to: ['private'], text }]]),
  write('sendMessage, many conversations', (user) => [['friend', 'sendMessage', { to: [user], text }]]),
  write('sendMessage, long conversation', () => [['star', 'sendMessage', { conversationId: '<conversation>', text }]]),
  write('markConversationRead', async (user, site) => {
    const { message } = await site.mutate(user, 'sendMessage', { to: ['private'], text }, 'message { conversation { id } }');
    return [['private', 'markConversationRead', { id: message.conversation.id }]];
  }),
  write('report', (user) => [[user, 'report', { handle: 'star', reason: 'Spam' }]]),
].flat();
