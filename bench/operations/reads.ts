import { getNamedType, getNullableType, isListType, isObjectType, isRequiredArgument } from 'graphql';
import { schema } from '../../test/support/growth/operations.ts';
import { Refusal, type TimedClient } from './client.ts';
import { routes } from './coverage.ts';
import { isPaginated, selectionOf, type Field } from './selections.ts';

// Every query and GET route that needs no preparation is sent as each of these accounts, which test/support/growth/collections.ts
// describes. It counts as timed for those that it does not refuse.
const viewers = ['star', 'reader', 'friend', 'member', 'root', 'server'];

/** The collections of the small site fill a page of this size. */
const pageSize = 10;

/** The arguments of each request for a field. Others get one request without any, unless they require some. */
const argumentsOf: Readonly<Record<string, readonly string[]>> = {
  node: ['id: "<post>"'],
  post: ['id: "<post>"', 'id: "<quoted>"'],
  posts: ['ids: ["<post>", "<quoted>", "<poll>"]'],
  user: ['handle: "star"', 'handle: "friend"'],
  channel: ['id: "<channel>"'],
  list: ['id: "<list>"'],
  listTimeline: ['id: "<list>"'],
  conversation: ['id: "<conversation>"'],
  tracker: ['id: "<tracker>"'],
  feed: ['name: "top"', 'name: "for-you"'],
  search: Object.entries({ POSTS: 'sunrise', USERS: 'fan', HASHTAGS: 'topic', CHANNELS: 'fan' }).map(
    ([type, text]) => `type: ${type}, text: "${text}"`,
  ),
  resolve: ['text: "@veteran@remote.example"'],
  hashtagTimeline: ['tag: "birds"'],
  followsTag: ['tag: "birds"'],
  suspendedAccounts: ['among: FOLLOWERS'],
  userByExternalId: ['externalId: "star"'],
  // The writes send it, once they have removed a post.
  removedPost: [],
};

/** The value of a route's parameter, by the path up to it. A route with another parameter is sent by the writes that create its value. */
const parameters: Readonly<Record<string, string>> = {
  '/api/v1/accounts/': '<mastodon.star>',
  '/api/v1/statuses/': '<mastodon.post>',
  '/api/v1/polls/': '<mastodon.poll>',
  '/api/v1/lists/': '<mastodon.list>',
  '/api/v1/timelines/list/': '<mastodon.list>',
  '/api/v1/timelines/tag/': 'birds',
  '/api/v1/tags/': 'birds',
  '/avatars/': '1',
  '/users/': 'star',
  '/objects/': '<post>',
  '/rest/follow/': '<friend>',
  '/rest/tweet/': '<star>',
  '/rest/feed/': '<reader>',
  '/rest/answers/': '<post>',
};

const queryStrings: Readonly<Record<string, string>> = {
  '/api/v1/accounts': 'id[]=<mastodon.star>',
  '/api/v1/accounts/lookup': 'acct=star',
  '/api/v1/accounts/relationships': 'id[]=<mastodon.star>',
  '/api/v1/accounts/search': 'q=fan',
  '/api/v1/statuses': 'id[]=<mastodon.post>',
  '/api/v1/markers': 'timeline[]=home&timeline[]=notifications',
  '/api/v2/search': 'q=sunrise',
  '/.well-known/webfinger': 'resource=acct:star@<host>',
  '/rest/user': 'user_id=<star>',
};

export async function sendReads(client: TimedClient): Promise<void> {
  for (const viewer of viewers) {
    for (const field of Object.values(schema.getQueryType()!.getFields()))
      for (const { selection, situation } of requestsFor(field))
        await client.query(viewer, field.name, selection, situation).catch(ignoreRefusal);
    for (const { method, path, isLongLived } of routes) {
      const [start, rest] = path.split(':') as [string, string?];
      if (method !== 'GET' || isLongLived || (rest !== undefined && !(start in parameters))) continue;
      const query = [queryStrings[path] ?? [], `limit=${pageSize}`].flat().join('&');
      await client.call(viewer, `GET ${path}?${query}`, [parameters[start] ?? '']).catch(ignoreRefusal);
    }
  }
}

/** One request for the field's object, and one for each paginated field of that object, such as `User.posts`. */
function requestsFor(field: Field): { selection: string; situation: string }[] {
  const type = getNamedType(field.type);
  const isList = isListType(getNullableType(field.type));
  const pages = isObjectType(type) && !isList ? Object.values(type.getFields()).filter(isPaginated) : [];
  return (argumentsOf[field.name] ?? (field.args.some(isRequiredArgument) ? [] : [''])).flatMap((given) => [
    { selection: `${formatArguments(field, given)} ${selectionOf(type, isPaginated(field) || isList ? 1 : 0)}`, situation: given },
    ...pages.map((page) => ({
      selection: `${formatArguments(field, given)} { ${page.name}${formatArguments(page, '')} ${selectionOf(getNamedType(page.type), 1)} }`,
      situation: `${given} { ${page.name} }`,
    })),
  ]);
}

function formatArguments(field: Field, given: string): string {
  const all = isPaginated(field) ? `${given} first: ${pageSize}` : given;
  return all && `(${all})`;
}

function ignoreRefusal(cause: unknown): void {
  if (!(cause instanceof Refusal)) throw cause;
}
