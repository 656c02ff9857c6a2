// The deliberate differences from the recorded releases. The changelog has an upgrade step for each. README.md describes the exports.

const removedFields = ['Post.ancestors', 'Post.thread', 'Query.registrationOpen', 'Suggestion.reason'];

/** A field is named by graphql-js's description of its removal. */
export const removed = [...removedFields.map((name) => `Field ${name} was removed.`), 'SuggestionReason'];

const line = '{ id parentId post { id } }';
const fewerKinds = 'includeRecords: false, includeChannels: false, includeModeration: false';

/** A request that relied on a former default passes `false`, so that its recorded response is still compared in full. */
const rewrites = [
  [' ancestors { id } thread { id }', ` ancestors: linesAbove ${line} thread: linesBelow(first: 100) ${line}`],
  ['about { joining } registrationOpen', 'about { joining }'],
  ['tag: hashtagTimeline(tag: "starlings")', 'tag: hashtagTimeline(tag: "starlings", includeChannels: false)'],
  ['without: search(', 'without: search(includeChannels: false, '],
  ['{ viewer { name posts {', '{ viewer { name posts(includeChannels: false) {'],
  ['{ homeTimeline(first: 50) { edges { node { id } } } media:', '{ homeTimeline(first: 50, includeChannelReplies: false) { edges { node { id } } } media:'],
  ['{ notifications(first: 30, includeRecords: true)', '{ notifications(first: 30, includeChannels: false)'],
  ['without: notifications(', `without: notifications(${fewerKinds}, `],
  ['{ unreadNotifications storageUse', `{ unreadNotifications(${fewerKinds}) storageUse`],
  [/^GET \/events\/notifications\?limit=1000$/, '$&&includeChannels=false&includeModeration=false'],
  ['withoutChannels: appeals', 'withoutChannels: appeals(includeChannels: false)'],
  ['without: standing', 'without: standing(includeChannels: false)'],
];

export const rewriteQuery = (text) => rewrites.reduce((result, [before, after]) => result.replace(before, after), text);

export function acceptDifference(set, step, path, expected, actual) {
  // `About.joining` is in the same response.
  if (path === '.registrationOpen') return actual === undefined;
  // The total counts the events of the upgrade, which no longer exempts the accounts of 0.1.0 from rate limits.
  if (path === '.statistics.amount') return set === 'v3' && expected === 139 && actual === 144;
  if (path.endsWith('.visibility')) return actual === 'CHANNEL' && (expected === 'UNLISTED' || expected === 'FOLLOWERS');
  if (path === '.post.ancestors') return haveSameIds(expected, actual.slice(actual.findLastIndex(({ post }) => !post) + 1));
  if (path === '.post.thread') return haveSameIds(expected, withoutCutBranches(actual));
  if (set === 'v8' && step === 'the notification feed' && path === '.body.notifications') return lacksOnlyReadPosts(expected, actual);
  // A revert had lifted this member's ban, which wrongly marked two threads as read.
  if (set === 'v8' && step === 'unread for dan' && path.startsWith('.channels.edges.2.node.viewerActivity.unread'))
    return path.endsWith('Count') ? expected === 0 && actual === 2 : expected.length === 0 && actual.length === 2;
  // The log now lists links.
  if (path === '.channel.log.edges') return JSON.stringify(expected) === JSON.stringify(actual.filter(({ node }) => node.action !== 'LINK_CREATED'));
  return false;
}

/** `Post.thread` omitted each placeholder and everything below it. */
function withoutCutBranches(lines) {
  const cut = new Set();
  for (const { id, parentId, post } of lines) if (!post || cut.has(parentId)) cut.add(id);
  return lines.filter(({ id }) => !cut.has(id));
}

/** With `groupThreads`, the feed omits the posts of a thread or channel that have been read. The set has three. */
function lacksOnlyReadPosts(expected, actual) {
  const keyOf = ({ kind, userId, postId }) => `${kind} ${userId} ${postId}`;
  const rest = actual.map(keyOf);
  const gone = expected.filter((item) => keyOf(item) !== rest[0] || !rest.shift());
  return rest.length === 0 && gone.length === 3 && gone.every(({ kind }) => kind === 'THREAD' || kind === 'POST');
}

const haveSameIds = (posts, lines) => posts.map(({ id }) => id).join() === lines.map(({ id }) => id).join();
