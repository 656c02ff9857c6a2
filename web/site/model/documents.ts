// Everything that the site asks of the API. A unit test holds each against the schema.

export const person = `fragment Person on User { id handle name avatar { previewUrl } locked viewerRequested viewerFollows viewerBlocks viewerMutes }`;

const words = 'text contentWarning sensitive editedAt viewerFilters { title action contexts }';

/** What may change of a post, besides its counts. */
export const content = `${words} language
  media { url previewUrl width height animated description focus { x y } blurhash }
  poll { options { text voteCount } multiple endsAt ended voterCount viewerChoices changedAfterVoting }
  quote { state post { id url createdAt ${words} poll { ended } media { previewUrl description } author { handle name } } }`;

export const post = `fragment Post on Post {
  id url createdAt visibility isReply ${content}
  replyCount repostCount likeCount viewerLikes viewerReposted viewerBookmarked
  inReplyTo { id url author { handle name } } author { ...Person }
} ${person}`;

const edge = `fragment Edge on PostEdge { cursor repostedBy { handle name } node { ...Post } } ${post}`;
const entries = `fragment Entries on PostConnection { edges { ...Edge } pageInfo { hasNextPage endCursor position } } ${edge}`;
const people = `fragment People on UserConnection {
  edges { cursor node { ...Person bio followsViewer } } pageInfo { hasNextPage endCursor position }
} ${person}`;
const header = 'header { url description }';
const profile = `fragment Profile on User {
  ...Person bio ${header} createdAt postCount followerCount followingCount followsViewer pinnedPosts { id }
}`;

/** A timeline of the query type. The variables are those that it takes beside its page. */
const timeline = (field: string, variables = '', inputs = '') =>
  `query ($first: Int, $after: String ${variables}) { page: ${field}(first: $first, after: $after ${inputs}) { ...Entries } } ${entries}`;
/** The same, with replies grouped below the posts that they reply to. */
export const groupedTimeline = (field: string, { variables = '', inputs = '', publicOnly = false } = {}) =>
  `query ($first: Int, $after: String, $atLeast: Position ${variables}) {
    page: ${field}(first: $first, after: $after, atLeast: $atLeast ${inputs}) {
      edges { cursor repostedBy { handle name } node { id } } grouped${publicOnly ? '(publicOnly: true)' : ''} { startsGroup foldedIds node { ...Post } }
      pageInfo { hasNextPage endCursor position }
    }
  } ${post}`;
export const liveTimeline = (field: string, variables = '', inputs = '') =>
  `subscription ($after: String, $since: Position ${variables}) { edge: ${field}(after: $after, since: $since ${inputs}) { ...Edge } } ${edge}`;
const peopleOf = (field: string) =>
  `query ($handle: String!, $first: Int, $after: String) { user(handle: $handle) { page: ${field}(first: $first, after: $after) { ...People } } } ${people}`;
const myPeople = (field: string) =>
  `query ($first: Int, $after: String) { page: ${field}(first: $first, after: $after) { ...People edges { node { viewerMutesUntil } } } } ${people}`;

const search = (type: string, node: string, fragments = '') =>
  `query ($text: String!, $first: Int, $after: String) {
    page: search(text: $text, type: ${type}, first: $first, after: $after) {
      edges { cursor node { ${node} } } pageInfo { hasNextPage endCursor position }
    }
  } ${fragments}`;
export const notification = `fragment News on Notification { id kind group createdAt actor { ...Person } post { ...Post } } ${post}`;

export const queries = {
  viewer: `{ viewer { ...Profile } unreadNotifications } ${profile} ${person}`,
  unread: `{ unreadNotifications }`,
  mayWatch: `{ machineRoom { __typename } }`,
  home: groupedTimeline('homeTimeline'),
  everyone: groupedTimeline('publicTimeline', { publicOnly: true }),
  hashtag: timeline('hashtagTimeline', '$tag: String!', 'tag: $tag'),
  liked: timeline('likedPosts'),
  bookmarked: timeline('bookmarkedPosts'),
  postsOf: `query ($handle: String!, $replies: Boolean!, $first: Int, $after: String) {
    user(handle: $handle) { page: posts(replies: $replies, first: $first, after: $after) { ...Entries } }
  } ${entries}`,
  profile: `query ($handle: String!) { user(handle: $handle) { ...Profile pins: pinnedPosts { ...Post } } } ${profile} ${post}`,
  followers: peopleOf('followers'),
  following: peopleOf('following'),
  blocked: myPeople('blockedUsers'),
  muted: myPeople('mutedUsers'),
  post: `query ($id: ID!) { post(id: $id) { ...Post } } ${post}`,
  searchPosts: search('POSTS', '... on Post { ...Post }', post),
  searchPeople: search('USERS', '... on User { ...Person bio followsViewer }', person),
  searchHashtags: search('HASHTAGS', '... on Hashtag { tag postCount }'),
  searchBeside: `query ($text: String!) {
    people: search(text: $text, type: USERS, first: 3) { edges { node { ... on User { ...Person bio followsViewer } } } }
    hashtags: search(text: $text, type: HASHTAGS, first: 3) { edges { node { ... on Hashtag { tag } } } }
  } ${person}`,
  sessions: `{ sessions { id device app { name scopes } createdAt lastUsedAt current } }`,
  notificationsBegin: `{ page: notifications(first: 0) { pageInfo { position } } }`,
} as const;

export const subscriptions = {
  notifications: `subscription ($after: String, $since: Position) {
    edge: notifications(after: $after, since: $since) { cursor node { ...News } }
  } ${notification}`,
  home: `subscription ($since: Position) {
    change: homeTimelineChanges(since: $since) {
      ... on PostAdded { position edge { ...Edge } } ... on PostRemoved { position cursor id } ... on TimelineReset { position }
    }
  } ${edge}`,
  everyone: liveTimeline('publicTimeline'),
  hashtag: liveTimeline('hashtagTimeline', '$tag: String!', 'tag: $tag'),
} as const;

/** Each answers as `result`, so that all are read the same way. */
const mutation = (field: string, input: string, answer: string) =>
  `mutation ($input: ${input}!) { result: ${field}(input: $input) { ${answer} userErrors { code message field } } }`;
const likes = 'post { id likeCount viewerLikes }';
const reposts = 'post { id repostCount viewerReposted }';
const bookmarks = 'post { id viewerBookmarked }';
const pins = 'post { author { pinnedPosts { id } } }';
const relation = 'user { handle locked viewerRequested viewerFollows viewerBlocks viewerMutes viewerMutesUntil followerCount }';

export const mutations = {
  register: mutation('register', 'RegisterInput', 'token'),
  login: mutation('login', 'LoginInput', 'token pass'),
  logout: `mutation { result: logout { userErrors { code message } } }`,
  logoutEverywhere: `mutation { result: logoutEverywhere { userErrors { code message } } }`,
  changePassword: mutation('changePassword', 'ChangePasswordInput', ''),
  updateProfile: mutation('updateProfile', 'UpdateProfileInput', `user { name bio avatar { previewUrl } ${header} }`),
  createPost: `${mutation('createPost', 'CreatePostInput', 'post { ...Post }')} ${post}`,
  deletePost: mutation('deletePost', 'DeletePostInput', 'deletedId'),
  like: mutation('like', 'LikeInput', likes),
  unlike: mutation('unlike', 'LikeInput', likes),
  repost: mutation('repost', 'RepostInput', reposts),
  undoRepost: mutation('undoRepost', 'RepostInput', reposts),
  bookmark: mutation('bookmark', 'BookmarkInput', bookmarks),
  removeBookmark: mutation('removeBookmark', 'BookmarkInput', bookmarks),
  pin: mutation('pin', 'PinInput', pins),
  unpin: mutation('unpin', 'PinInput', pins),
  follow: mutation('follow', 'FollowInput', relation),
  unfollow: mutation('unfollow', 'FollowInput', relation),
  block: mutation('block', 'BlockInput', relation),
  unblock: mutation('unblock', 'BlockInput', relation),
  mute: mutation('mute', 'MuteInput', relation),
  unmute: mutation('unmute', 'MuteInput', relation),
  endSession: `mutation ($id: ID!) { result: endSession(id: $id) { userErrors { code message } } }`,
  deleteAccount: mutation('deleteAccount', 'DeleteAccountInput', 'position'),
  report: mutation('report', 'ReportInput', 'commandId'),
  markNotificationsRead: `mutation ($upTo: String!) { result: markNotificationsRead(upTo: $upTo) { userErrors { code message } } }`,
} as const;
