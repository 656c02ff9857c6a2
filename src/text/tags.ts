import { extractEntities, parseHashtag, type Hashtag } from './entities.ts';

// A tag is a hashtag from a post's text, or a topic that the product's server has attached. Both have timelines and followers.

/** Size of a topic in UTF-8. */
export const topicBytesMax = 255;

/** No hashtag can contain a colon. At the start of a key, it also keeps topics out of every range of hashtags that share a prefix. */
const topicMark = ':';

const topicPattern = /^[a-z][a-z\d_-]*:[^\s\p{C},]+$/u;

/** Unlike hashtags, topics are case-sensitive, because they contain the product's ids. */
export function parseTopic(name: string): Hashtag | undefined {
  return Buffer.byteLength(name) <= topicBytesMax && topicPattern.test(name) ? { key: topicMark + name, name } : undefined;
}

export const parseTag = (input: string): Hashtag | undefined => parseTopic(input) ?? parseHashtag(input);

/** Following this tag adds every local public post that is not a reply to the home timeline. It is its own key, and has no timeline. */
export const everyoneTag = '*';

export const parseFollowedTag = (input: string): Hashtag | undefined =>
  input === everyoneTag ? { key: input, name: input } : parseTag(input);

export const isTopicKey = (key: string): boolean => key.startsWith(topicMark);

/** `isTopicKey` in SQL. */
export const isTopicKeySql = (key: string): string => `starts_with(${key}, '${topicMark}')`;

/** The keys of all of a post's tags, whatever its audience. */
export function tagKeysOf(text: string, topics: readonly string[] | undefined): string[] {
  const keys = extractEntities(text).hashtags.map(({ key }) => key);
  return topics ? [...keys, ...topics.map((topic) => topicMark + topic)] : keys;
}

export const withEveryoneTag = (keys: string[], startsLocalThread: boolean): string[] =>
  startsLocalThread ? [...keys, everyoneTag] : keys;
