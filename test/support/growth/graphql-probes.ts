import { smallShare, veteran } from './collections.ts';
import { field, fieldPages, type Probe } from './probe.ts';

const user = 'id handle followerCount viewerFollows';
const post = `id text likeCount replyCount viewerLikes viewerReaction reactions { emoji count } author { ${user} }`;
const edges = (node: string) => `{ edges { cursor node { ${node} } } pageInfo { hasNextPage hasPreviousPage } }`;
const [users, posts] = [edges(user), edges(post)];
const notifications = edges(`kind actor { ${user} } post { ${post} }`);
const conversations = edges('unread isRequest others { handle } lastMessage { text }');
const ofPost = (selection: string, id = '<post>') => `post(id: "${id}") { ${selection} }`;
const ofUser = (handle: string, selection: string) => `user(handle: "${handle}") { ${selection} }`;
const channelNotices = edges('kind channel { name viewerInvitedBy { handle } }');
const ofChannel = (selection: string, id = '<channel>') => `channel(id: "${id}") { ${selection} }`;
const channels = edges('name viewerRole memberCount hasManager');
const logEntries = edges('action isReverted actor { handle } user { handle } post { id } removedPost { id }');
const search = (type: string, text: string) => `search(type: ${type}, text: "${text}", $page) ${edges('__typename')}`;

export const graphqlProbes: readonly Probe[] = [
  fieldPages('Query.homeTimeline', 'reader', `homeTimeline($page) ${posts}`),
  fieldPages('Query.homeTimeline, many followees', 'friend', `homeTimeline($page) ${posts}`, { caches: true }),
  fieldPages('Query.homeTimeline, many followees, not in memory', 'friend', `homeTimeline($page) ${posts}`, {
    share: 0,
    exemption: 'Fan-out on read takes the newest posts of every followee.',
  }),
  fieldPages('Query.homeTimeline, many blocks', 'hermit', `homeTimeline($page) ${posts}`, { caches: true }),
  fieldPages('Query.publicTimeline', 'reader', `publicTimeline($page) ${posts}`),
  fieldPages('Query.publicTimeline, remote', 'reader', `publicTimeline(scope: REMOTE, $page) ${posts}`),
  fieldPages('Query.publicTimeline, all', 'reader', `publicTimeline(scope: ALL, $page) ${posts}`),
  fieldPages('Query.hashtagTimeline, mostly remote', 'reader', `hashtagTimeline(tag: "world", $page) ${posts}`),
  fieldPages('Query.hashtagTimeline', 'reader', `hashtagTimeline(tag: "birds", $page) ${posts}`),
  fieldPages('Query.hashtagTimeline, many blocks', 'hermit', `hashtagTimeline(tag: "birds", $page) ${posts}`),
  fieldPages('Query.hashtagTimeline, topic', 'reader', `hashtagTimeline(tag: "sky:sun", $page) ${posts}`),
  fieldPages('Query.listTimeline', 'friend', `listTimeline(id: "<list>", $page) ${posts}`, { share: smallShare, caches: true }),
  fieldPages('Query.likedPosts', 'reader', `likedPosts($page) ${posts}`),
  fieldPages('Query.bookmarkedPosts', 'reader', `bookmarkedPosts($page) ${posts}`),
  fieldPages('Query.search, posts', 'reader', search('POSTS', 'sunrise')),
  fieldPages('Query.search, prefix', 'reader', search('POSTS, broad: true', 'sunri')),
  fieldPages('Query.search, word forms', 'reader', search('POSTS, broad: true', 'sunrises')),
  field('Query.search, word forms without a match', 'reader', search('POSTS, broad: true', 'sunrises quinces').replace('$page', ''), {
    isZero: true,
  }),
  fieldPages('Query.search, users', 'reader', search('USERS', 'fan'), {
    share: 0,
    exemption: 'Ranking reads up to 1,000 matches (rankAllMax).',
  }),
  fieldPages('Query.search, hashtags', 'reader', search('HASHTAGS', 'topic'), {
    share: 0,
    exemption: 'Ranking counts up to 20,000 uses (countedMax).',
  }),
  fieldPages('Query.directory', 'reader', `directory(order: NEW, $page) ${edges('handle staffRole')}`),
  fieldPages('Query.directory, by activity', 'reader', `directory($page) ${edges('handle')}`, { share: 0 }),
  field('Query.trendingHashtags', 'reader', 'trendingHashtags(first: 10) { tag }'),
  field('Query.suggestions', 'reader', 'suggestions { user { handle } }', {
    exemption: 'Ranking reads the newest 2,000 posts (postsMax).',
  }),

  fieldPages('User.posts', 'reader', ofUser('star', `posts($page) ${posts}`)),
  fieldPages('User.posts, behind replies', 'reader', ofUser('replier', `posts(replies: false, $page) ${posts}`), { share: 0 }),
  fieldPages('User.posts, remote with history', 'reader', ofUser(veteran, `posts($page) ${posts}`)),
  fieldPages('User.followers', 'reader', ofUser('star', `followers($page) ${users}`)),
  fieldPages('User.following', 'reader', ofUser('friend', `following($page) ${users}`)),
  field('User.postCount', 'reader', ofUser('star', 'postCount')),
  field('User.followerCount', 'reader', ofUser('star', 'followerCount')),
  field('User.followingCount', 'reader', ofUser('friend', 'followingCount')),
  fieldPages('Query.followRequests', 'private', `followRequests($page) ${users}`),
  fieldPages('Query.blockedUsers', 'hermit', `blockedUsers($page) ${users}`),
  fieldPages('Query.mutedUsers', 'muter', `mutedUsers($page) ${users}`),
  field('Query.suspendedAccounts', 'star', 'suspendedAccounts(among: FOLLOWERS) { handle }', { isZero: true }),
  fieldPages('List.members', 'friend', `list(id: "<list>") { members($page) ${users} }`, { share: smallShare }),
  field('List.memberCount', 'friend', 'list(id: "<list>") { memberCount }', {
    exemption: 'It checks up to limits.listMembersMax members.',
  }),

  fieldPages('Query.channels', 'reader', `channels($page) ${channels}`),
  fieldPages('Query.channels, staff', 'root', `channels($page) ${channels}`),
  fieldPages('Query.channels, joined', 'joiner', `channels(list: JOINED, $page) ${channels}`),
  field('Query.channels, none joined', 'friend', `channels(list: JOINED) ${channels}`, { isZero: true }),
  fieldPages('Query.channels, invited', 'joiner', `channels(list: INVITED, $page) ${channels}`),
  fieldPages('Query.ownChannelPosts', 'star', `ownChannelPosts($page) ${posts}`),
  field('Query.ownChannelPosts, none', 'replier', `ownChannelPosts ${posts}`, { isZero: true }),
  field('Query.pendingChannelCount, invitations', 'joiner', 'pendingChannelCount'),
  field('Query.pendingChannelCount, requests', 'star', 'pendingChannelCount'),
  field('Channel.memberCount', 'member', ofChannel('memberCount')),
  field('Channel.requestCount', 'star', ofChannel('requestCount', '<forum>')),
  field('Channel.pinnedPosts', 'member', ofChannel(`pinnedPosts { ${post} }`, '<forum>')),
  fieldPages('Channel.posts', 'member', ofChannel(`posts($page) ${posts}`)),
  fieldPages('Channel.posts, behind replies', 'member', ofChannel(`posts($page) ${posts}`, '<forum>'), { share: 0 }),
  fieldPages('Channel.posts, with replies', 'member', ofChannel(`posts(replies: true, $page) ${posts}`, '<forum>')),
  field('Channel.posts, outsider', 'reader', ofChannel(`posts ${posts}`), { isZero: true }),
  fieldPages('Channel.log', 'star', ofChannel(`log($page) ${logEntries} latestRevert { reverted }`, '<closed>')),
  fieldPages('Channel.log, of one manager', 'star', ofChannel(`log(by: "star", $page) ${logEntries}`, '<closed>')),
  fieldPages('Channel.log, removed spam', 'warden', ofChannel(`log($page) ${logEntries}`, '<flooded>')),
  field('Channel.log, of an idle manager', 'star', ofChannel(`log(by: "member") ${logEntries}`, '<closed>'), { isZero: true }),
  fieldPages('Channel.members', 'member', ofChannel(`members($page) ${users}`)),
  field('Channel.members, managers', 'member', ofChannel(`members(role: MANAGER) ${users}`)),
  fieldPages('Channel.members, requests', 'star', ofChannel(`members(role: REQUESTED, $page) ${users}`, '<forum>')),
  fieldPages('Channel.members, banned', 'star', ofChannel(`members(role: BANNED, $page) ${users}`, '<closed>')),
  fieldPages('Query.homeTimeline, channel', 'listener', `homeTimeline($page includeChannelReplies: false) ${posts}`),
  fieldPages('Query.homeTimeline, channel with replies', 'listener', `homeTimeline($page) ${posts}`),
  fieldPages('Query.homeTimeline, hidden channel', 'hider', `homeTimeline($page) ${posts}`),
  fieldPages('Query.notifications, requests to join', 'star', `notifications($page) ${channelNotices}`),
  fieldPages('Query.notifications, invitations', 'joiner', `notifications($page) ${channelNotices}`),
  field('Query.unreadNotifications, invitations', 'joiner', 'unreadNotifications'),
  fieldPages('Query.notifications, channel threads', 'member', `notifications($page) ${notifications}`),
  field('Query.unreadNotifications, channel threads', 'member', 'unreadNotifications'),
  fieldPages('User.following, behind channels', 'reader', ofUser('joiner', `following($page) ${users}`), { share: 0 }),

  fieldPages('Post.likedBy', 'reader', ofPost(`likedBy($page) ${users}`)),
  fieldPages('Post.likedBy, a common emoji', 'reader', ofPost(`likedBy(emoji: "👍", $page) ${users}`, '<quoted>'), { share: 0.5 }),
  fieldPages('Post.likedBy, a rare emoji', 'reader', ofPost(`likedBy(emoji: "🎉", $page) ${users}`, '<quoted>'), { share: 0 }),
  fieldPages('Post.likedBy, rare hearts', 'reader', ofPost(`likedBy(emoji: "❤️", $page) ${users}`, '<quoted>'), { share: 0 }),
  field('Post.reactions', 'reader', ofPost('reactions { count }', '<quoted>')),
  fieldPages('Post.repostedBy', 'reader', ofPost(`repostedBy($page) ${users}`)),
  fieldPages('Post.replies', 'reader', ofPost(`replies($page) ${posts}`)),
  fieldPages('Post.replies, oldest first', 'reader', ofPost(`replies(order: OLDEST, $page) ${posts}`)),
  fieldPages('Post.replies, best first', 'reader', ofPost(`replies(order: BEST, $page) ${posts}`)),
  // `skip` is an offset, so only limits.threadWalkStepsMax bounds the cost of a deep page.
  fieldPages('Post.linesBelow', 'reader', ofPost(`linesBelow($page) { cursor: id viewerMayHide post { ${post} } }`)),
  fieldPages('Post.quotes', 'reader', ofPost(`quotes($page) ${posts}`, '<quoted>')),
  ['likeCount', 'repostCount', 'replyCount'].map((count) => field(`Post.${count}`, 'reader', ofPost(count))),
  field('Post.quoteCount', 'reader', ofPost('quoteCount', '<quoted>'), {
    exemption: 'It is an exact count of the quotes that this viewer may see.',
  }),
  field('Poll.voterCount', 'fan0', ofPost('poll { voterCount viewerChoices }', '<poll>')),
  field('PollOption.voteCount', 'fan0', ofPost('poll { options { voteCount } }', '<poll>')),

  fieldPages('Query.notifications', 'star', `notifications($page) ${notifications}`),
  fieldPages('Query.notifications, mentions behind likes', 'star', `notifications(only: MENTIONS, $page) ${notifications}`),
  fieldPages('Query.notifications, strangers', 'shy', `notifications(only: STRANGERS, $page) ${notifications}`),
  fieldPages('Query.notifications, follow requests', 'private', `notifications($page) ${notifications}`),
  fieldPages('Query.notifications, many blocks', 'hermit', `notifications($page) ${notifications}`),
  fieldPages('Query.notifications, new posts', 'reader', `notifications($page) ${notifications}`),
  fieldPages('Query.notifications, follows behind other kinds', 'star', `notifications(kinds: [FOLLOW], $page) ${notifications}`),
  fieldPages('Query.notifications, records behind other kinds', 'celebrity', `notifications(kinds: [RECORD], $page) ${notifications}`),
  fieldPages('Query.notifications, only requests', 'private', `notifications(kinds: [FOLLOW_REQUEST], $page) ${notifications}`),
  fieldPages('Query.notifications, only edits', 'celebrity', `notifications(kinds: [EDIT], $page) ${notifications}`),
  field('Query.notifications, a request among follows', 'celebrity', `notifications(kinds: [FOLLOW_REQUEST]) ${notifications}`),
  field('Query.notifications, no polls among edits', 'celebrity', `notifications(kinds: [POLL]) ${notifications}`, { isZero: true }),
  field('Query.notifications, no removals among invitations', 'joiner', `notifications(kinds: [CHANNEL_POST_REMOVED]) ${channelNotices}`, {
    isZero: true,
  }),
  field('Query.notifications, a follow among requests', 'private', `notifications(kinds: [FOLLOW]) ${notifications}`, {
    exemption: 'A request is stored as a follow, so that accepting it changes no notification.',
  }),
  field('Query.unreadNotifications, records behind other kinds', 'celebrity', 'unreadNotifications(kinds: [RECORD])'),
  field('Query.unreadNotifications, new posts', 'reader', 'unreadNotifications'),
  field('Query.unreadNotifications', 'star', 'unreadNotifications'),
  field('Query.unreadNotifications, follow requests', 'private', 'unreadNotifications'),
  field('Query.unreadNotifications, no mentions', 'private', 'unreadNotifications(only: MENTIONS)', { isZero: true }),
  field('Query.unreadNotifications, all filtered', 'shy', 'unreadNotifications', {
    isZero: true,
    exemption: 'The filter depends on whom the viewer follows now, so every unread notification has to be checked.',
  }),

  fieldPages('Query.conversations', 'friend', `conversations($page) ${conversations}`),
  fieldPages('Query.conversations, requests', 'private', `conversations(requests: true, $page) ${conversations}`),
  fieldPages('Query.conversations, archived groups', 'leaver', `conversations(archived: true, $page) ${conversations}`, {
    share: smallShare,
  }),
  field('Query.conversations, none archived', 'friend', `conversations(archived: true) ${conversations}`, { isZero: true }),
  field('Query.conversations, only requests', 'private', `conversations ${conversations}`, { isZero: true }),
  fieldPages('Conversation.messages', 'reader', `conversation(id: "<conversation>") { messages($page) ${edges('text likeCount')} }`),
  field('Conversation.unread', 'reader', 'conversation(id: "<conversation>") { unread }'),
  field('Query.unreadConversations', 'friend', 'unreadConversations'),
  field('Query.unreadConversations, requests', 'private', 'unreadConversations(requests: true)'),
  field('Query.unreadConversations, only requests', 'private', 'unreadConversations', { isZero: true }),
  field('Query.unreadConversations, no requests', 'friend', 'unreadConversations(requests: true)', { isZero: true }),

  fieldPages('Moderation.cases', 'root', 'moderation { cases($page) { person { handle } post { text } reports { reason } } }', {
    share: 0,
  }),
  fieldPages('Moderation.appeals', 'root', 'moderation { appeals($page) { words viewerMayDecide } }', { share: 0 }),
  fieldPages('Moderation.members', 'root', `moderation { members($page) ${edges('handle invitedBy')} }`),
  field('Moderation.members, by name', 'root', `moderation { members(text: "hermit") ${edges('handle')} }`),
  fieldPages('Moderation.record', 'root', 'moderation { record($page) { cursor: id kind handle } }', { share: smallShare }),
  field('Moderation.waiting', 'root', 'moderation { waiting }', {
    exemption: 'It is an exact count of the open items that this moderator may decide.',
  }),
  fieldPages('Moderation.channelCases', 'root', 'moderation { channelCases($page) { name reports { reason } profiles { name } } }', {
    share: 0,
  }),
  field('Moderation.channelCase', 'root', 'moderation { channelCase(id: "<channel>") { managers { handle } candidates { handle } } }'),
  field('Query.unreadStanding', 'fan0', 'unreadStanding(includeChannels: false)'),
  field('Query.unreadStanding, with channels', 'fan0', 'unreadStanding'),
  field('Standing.unread', 'fan0', 'standing { unread { kind } }'),
  fieldPages('Query.applications', 'root', 'applications($page) { cursor handle }'),
  field('Query.applicationCount', 'root', 'applicationCount', {
    exemption: 'It is an exact count of the applications that have not expired (limits.applicationMs).',
  }),
  fieldPages('Tracker.messages', 'root', `tracker(id: "<tracker>") { messages($page) ${edges('text post { id }')} }`),
].flat();
