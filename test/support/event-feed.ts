import type { FeedEvent, FeedPage } from '../../client/src/events.ts';
import { subscribeLive, type LiveEntries } from './live-entries.ts';
import { serverKey } from './server-api.ts';

type Parameters = Record<string, string>;

export function requestEvents(url: string, query: Parameters | string = {}, options: RequestInit = {}): Promise<Response> {
  return fetch(`${url}/events?${new URLSearchParams(query).toString()}`, { headers: { authorization: `Bearer ${serverKey}` }, ...options });
}

export async function getPage(url: string, query: Parameters = {}): Promise<FeedPage> {
  const response = await requestEvents(url, query);
  if (!response.ok) throw new Error(`${response.status} ${await response.text()}`);
  return (await response.json()) as FeedPage;
}

/** Reads pages up to the end of the log. */
export async function getEvents(url: string, query: Parameters = {}): Promise<readonly FeedEvent[]> {
  const { events, next, hasMore } = await getPage(url, query);
  return hasMore ? [...events, ...(await getEvents(url, { ...query, after: next }))] : events;
}

export const eventsSubscription = `subscription ($after: String, $types: [String!], $user: ID) {
  events(after: $after, types: $types, user: $user) { id type time position userId externalId data }
}`;

export function subscribeToEvents(url: string, variables: Record<string, unknown> = {}, token = serverKey): LiveEntries<FeedEvent> {
  return subscribeLive(`${url.replace('http', 'ws')}/graphql`, 'events', { query: eventsSubscription, variables }, token);
}

export function parseLines(output: string): FeedEvent[] {
  return output
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as FeedEvent);
}
