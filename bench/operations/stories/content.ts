import { createECDH, randomBytes } from 'node:crypto';
import type { TimedClient } from '../client.ts';
import type { Story } from '../writes.ts';

export const text = 'Hello #birds';
export const inHours = (hours: number): string => new Date(Date.now() + hours * 3_600_000).toISOString();

export const createPost = async (client: TimedClient, user: string, input: object = {}): Promise<string> =>
  (await client.mutate(user, 'createPost', { text, ...input })).post.id;

export const contentStories: Readonly<Record<string, Story>> = {
  async posts(client, handle) {
    const id = await createPost(client, 'star');
    await client.mutate('star', 'editPost', { id, text: 'Hello https://remote.example/' });
    await client.mutateEach('star', 'removeLinkPreview pin unpin', { id });
    await client.query(
      'reader',
      'postByUrl',
      `(url: "${(await client.site.query('star', `{ post(id: "${id}") { url } }`)).post.url}") { id }`,
    );
    const quote = await createPost(client, 'newcomer', { quote: id });
    await client.mutate('star', 'revokeQuote', { id: quote });
    await client.mutate('star', 'revokeHiddenQuotes', { id: '<quoted>' });
    await client.mutate('star', 'setQuotePolicy', { id, policy: 'NOBODY' });
    await client.mutate('star', 'setWhoMayAnswer', { id, whoMayAnswer: 'FOLLOWED' });
    await client.mutate('star', 'deletePost', { id });
    await client.mutate('newcomer', 'setDefaultQuotePolicy', { policy: 'NOBODY' });
    await client.mutate('newcomer', 'vote', { id: '<poll>', choices: [0] });
    await client.mutate('star', 'closePoll', { id: await createPost(client, 'star', { poll: { options: ['a', 'b'], seconds: 600 } }) });
    await client.mutateEach('newcomer', 'like unlike repost undoRepost bookmark removeBookmark followThread unfollowThread', {
      id: '<post>',
    });
    const reply = await createPost(client, 'newcomer', { inReplyTo: '<post>' });
    await client.mutateEach('star', 'hideAnswer unhideAnswer', { id: reply });
    await client.mutate('star', 'hideAnswersOf', { handle });
    await client.mutateEach('star', 'leaveThread rejoinThread', { id: '<post>' });
    await client.mutate('newcomer', 'deletePost', { id: reply });
    const { scheduledPost } = await client.mutate('star', 'schedulePost', { text }, { scheduledAt: inHours(1) });
    await client.mutate('star', 'updateScheduledPost', { id: scheduledPost.id, scheduledAt: inHours(2) });
    await client.mutate('star', 'cancelScheduledPost', { id: scheduledPost.id });
  },

  async relationships(client, handle) {
    await client.mutate('newcomer', 'follow', { handle: 'star' });
    await client.mutate('newcomer', 'setFollowOptions', { handle: 'star', notify: true });
    await client.mutateEach('newcomer', 'unfollow follow', { handle: 'star' });
    await client.mutateEach('star', 'removeFollower block unblock', { handle });
    for (const decision of ['refuseFollower', 'acceptFollower']) {
      await client.mutate('newcomer', 'follow', { handle: 'private' });
      await client.mutate('private', decision, { handle });
    }
    await client.mutateEach('star', 'lockAccount unlockAccount');
    await client.mutate('friend', 'follow', { handle });
    await client.mutateEach('friend', 'addToList removeFromList', { id: '<list>', handle });
    await client.mutate('friend', 'setPrivateNote', { handle, text });
    await client.mutateEach('friend', 'mute unmute unfollow', { handle });
    await client.mutateEach('friend', 'blockDomain unblockDomain', { domain: 'other.example' });
    await client.mutateEach('friend', 'followTag unfollowTag', { tag: 'birds' });
    await client.mutate('newcomer', 'importAccountList', { kind: 'MUTES', accounts: [{ address: 'hermit' }] });
    await client.mutate('newcomer', 'clearAccountListImport');
  },

  async feeds(client) {
    const { list } = await client.mutate('friend', 'createList', { title: 'Birds' });
    await client.mutate('friend', 'renameList', { id: list.id, title: 'Owls' });
    await client.mutate('friend', 'setListReplyPolicy', { id: list.id, replyPolicy: 'NONE' });
    await client.mutate('friend', 'deleteList', { id: list.id });
    await client.mutateEach('friend', 'muteWord unmuteWord', { word: 'spoiler' });
    const { filter } = await client.mutate('friend', 'createFilter', { title: 'Spoilers', keywords: [{ keyword: 'spoiler' }] });
    await client.mutate('friend', 'updateFilter', { id: filter.id, title: 'Endings' });
    await client.mutate('friend', 'deleteFilter', { id: filter.id });
    await client.mutate('newcomer', 'like', { id: '<post>' });
    const [{ cursor, node }] = (await client.site.query('star', '{ notifications { edges { cursor node { id } } } }')).notifications.edges;
    await client.mutate('star', 'markNotificationRead', { id: node.id });
    await client.mutate('star', 'markNotificationsRead', { upTo: cursor });
    const { tracker } = await client.mutate('root', 'launchTracker', { track: ['sunset'] });
    await client.mutate('root', 'stopTracker', { id: tracker.id });
    // The account gets no notification, so nothing is sent to this address.
    const endpoint = 'https://push.example/1';
    const keys = { p256dh: createECDH('prime256v1').generateKeys('base64url'), auth: randomBytes(16).toString('base64url') };
    await client.mutate('newcomer', 'subscribeWebPush', { endpoint, ...keys, mentions: true, answers: true });
    await client.mutate('newcomer', 'unsubscribeWebPush');
    await client.call('newcomer', 'POST push/subscription', [], { subscription: { endpoint, keys } });
    await client.call('newcomer', 'PUT push/subscription', [], { data: { alerts: { mention: true } } });
    for (const method of ['GET', 'DELETE']) await client.call('newcomer', `${method} push/subscription`);
  },

  async channels(client, user) {
    const id = '<channel>';
    const since = inHours(0);
    const { link } = await client.mutate('star', 'createChannelLink', { id });
    await client.query('newcomer', 'channelLink', `(code: "${link.code}") { __typename }`);
    await client.mutate('newcomer', 'joinChannelByLink', { code: link.code });
    await client.mutate('star', 'revokeChannelLink', { id, code: link.code });
    await client.mutate('newcomer', 'setChannelOptions', { id, hideFromHome: true });
    await client.mutate('star', 'updateChannel', { id, description: user });
    const post = await createPost(client, 'newcomer', { channel: id });
    await client.mutate('member', 'markPostsRead', { ids: [post] });
    await client.mutate('member', 'markChannelRead', { id });
    await client.mutate('joiner', 'markAllChannelsRead');
    await client.mutateEach('star', 'pinChannelPost lockThread removePost', { id: post });
    await client.query('star', 'removedPost', `(id: "${post}") { id }`);
    await client.mutateEach('star', 'restorePost removeChannelPost', { id: post });
    await client.mutate('newcomer', 'deleteRemovedPost', { id: post });
    await client.mutate('star', 'setChannelRole', { id, user, role: 'MANAGER' });
    await client.mutate('star', 'revertChannelActions', { id, manager: user, since });
    await client.mutateEach('newcomer', 'leaveChannel joinChannel', { id });

    const own = { id: (await client.mutate('star', 'createChannel', { name: user, access: 'OPEN' })).channel.id };
    await client.mutate('newcomer', 'joinChannel', own);
    await client.mutate('star', 'setChannelRole', { ...own, user, role: 'MANAGER' });
    await client.mutate('star', 'transferChannel', { ...own, user });
    await client.mutate('newcomer', 'deleteChannel', own);
  },

  async messages(client, handle) {
    const { message } = await client.mutate('star', 'sendMessage', { conversationId: '<conversation>', text });
    await client.query('reader', 'message', `(id: "${message.id}") { text }`);
    await client.mutateEach('reader', 'likeMessage unlikeMessage', { id: message.id });
    await client.mutateEach('reader', 'markConversationRead archiveConversation unarchiveConversation', { id: '<conversation>' });
    for (const muted of [true, false]) await client.mutate('reader', 'muteConversation', { id: '<conversation>', muted });
    await client.mutate('star', 'deleteMessage', { id: message.id });
    for (const [user, decision] of Object.entries({ private: 'acceptMessageRequest', star: 'declineMessageRequest' })) {
      const request = await client.mutate('newcomer', 'sendMessage', { to: [user], text });
      await client.mutate(user, decision, { id: request.message.conversation.id });
    }
    const { id } = (await client.mutate('friend', 'sendMessage', { to: [handle, 'fan1'], newGroup: true, text })).message.conversation;
    await client.mutate('friend', 'renameGroup', { id, name: 'Birds' });
    await client.mutate('friend', 'addGroupMembers', { id, handles: ['fan2'] });
    await client.mutate('friend', 'removeGroupMember', { id, handle: 'fan2' });
    await client.mutateEach('fan1', 'leaveGroup allowGroupRejoin', { id });
  },
};
