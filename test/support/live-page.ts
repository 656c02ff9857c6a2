import { createClient, type Client } from 'graphql-ws';
import type { ExecutionResult } from 'graphql';
import { WebSocket } from 'ws';
import type { PushRecord, SubscribedTimeline } from '../../src/operations/verify/records.ts';
import type { Acknowledged, RetryingClient } from './retrying-client.ts';
import { eventually } from './wait-for.ts';

/** Simulates an open page: several subscriptions on one WebSocket, which resume from their last position after every disconnect. */
export interface LivePage {
  /** Resolves when the timelines have received `lastPost`, and the notifications have received `lastMention`. */
  waitFor(lastPost: Acknowledged, lastMention: Acknowledged): Promise<void>;
  /** Returns the records for `starling verify`. It is empty until `waitFor` has resolved. */
  records(): PushRecord[];
  readonly closed: Promise<void>;
}

interface Edge {
  readonly cursor: string;
  readonly node: { readonly id: string; readonly post?: { readonly id: string } | null };
}
interface Change {
  readonly position: string;
  readonly edge?: Edge;
  readonly id?: string;
}

/** The recorded form of a subscription event. */
interface Received {
  /** Without the name of the subscriber. */
  readonly record:
    | { readonly kind: 'pushed' | 'removed'; readonly postId: string }
    | { readonly kind: 'reset'; readonly position: string }
    | { readonly kind: 'pushed'; readonly cursor: string };
  readonly resume: { readonly after: string } | { readonly since: string };
  /** The id of the post that the event delivered. */
  readonly postId?: string | undefined;
}

const documents = [
  {
    timeline: 'home',
    query: 'subscription ($after: String, $since: Position) { homeTimeline(after: $after, since: $since) { cursor node { id } } }',
    take: ({ cursor, node: { id: postId } }: Edge): Received => ({ record: { kind: 'pushed', postId }, postId, resume: { after: cursor } }),
  },
  {
    timeline: 'changes',
    query: `subscription ($since: Position) {
      homeTimelineChanges(since: $since) {
        ... on PostAdded { edge { cursor node { id } } position }
        ... on PostRemoved { id position }
        ... on TimelineReset { position }
      }
    }`,
    take({ edge, id, position }: Change): Received {
      const resume = { since: position };
      if (edge) return { record: { kind: 'pushed', postId: edge.node.id }, postId: edge.node.id, resume };
      return { record: id === undefined ? { kind: 'reset', position } : { kind: 'removed', postId: id }, resume };
    },
  },
  {
    timeline: 'notifications',
    query:
      'subscription ($after: String, $since: Position) { notifications(after: $after, since: $since) { cursor node { post { id } } } }',
    take: ({ cursor, node: { post } }: Edge): Received => ({
      record: { kind: 'pushed', cursor },
      postId: post?.id,
      resume: { after: cursor },
    }),
  },
] as const satisfies readonly { readonly timeline: SubscribedTimeline; readonly query: string; take(pushed: never): Received }[];

interface Subscription {
  readonly document: { readonly timeline: SubscribedTimeline; readonly query: string; take(pushed: never): Received };
  readonly received: Received[];
  /** The position up to which all events should have been received. */
  until: string | undefined;
}

export function openLivePage(client: RetryingClient, url: string, since: string, signal: AbortSignal): LivePage {
  const all = documents.map((document): Subscription => ({ document, received: [], until: undefined }));
  const { handle } = client;
  return {
    async waitFor(lastPost, lastMention) {
      for (const subscription of all) {
        const { document, received } = subscription;
        const last = document.timeline === 'notifications' ? lastMention : lastPost;
        await eventually(
          () => received.some(({ postId }) => postId === last.postId),
          `${handle} has the last of ${document.timeline}`,
          30_000,
        );
        subscription.until = last.position;
      }
    },
    records: () =>
      all.flatMap(({ document: { timeline }, received, until }): PushRecord[] => {
        const subscriber = `${handle} ${timeline}`;
        if (until === undefined) return [];
        return [
          { kind: 'subscribed', subscriber, timeline, handle, since },
          ...received.map(({ record }) => ({ ...record, subscriber })),
          { kind: 'until', subscriber, position: until },
        ];
      }),
    closed: keepOpen(client, url, all, since, signal),
  };
}

async function keepOpen(
  client: RetryingClient,
  url: string,
  all: readonly Subscription[],
  since: string,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    const ws = createClient({
      url: `${url.replace('http', 'ws')}/graphql`,
      webSocketImpl: WebSocket,
      retryAttempts: 0,
      connectionParams: { authorization: `Bearer ${client.token()}` },
      // Pings detect a gateway that died without closing the connection.
      keepAlive: 2_000,
    });
    const aborted = new Promise<void>((resolve) => {
      signal.addEventListener('abort', () => resolve(), { once: true });
    });
    await Promise.race([aborted, ...all.map((each) => runSubscription(ws, each, since))]);
    // `dispose` rejects if the client is still connecting to a dead gateway.
    await Promise.resolve(ws.dispose()).catch(() => undefined);
    await pause(100, signal);
  }
}

/** Resolves when the subscription ends, with or without an error. */
function runSubscription(ws: Client, { document: { query, take }, received }: Subscription, since: string): Promise<void> {
  return new Promise((resolve) => {
    const next = ({ data }: ExecutionResult<Record<string, never>>) => {
      for (const pushed of Object.values(data ?? {})) received.push(take(pushed));
    };
    const variables = received.at(-1)?.resume ?? { since };
    ws.subscribe({ query, variables }, { next, error: () => resolve(), complete: () => resolve() });
  });
}

export function pause(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) return resolve();
    const timer = setTimeout(resolve, ms);
    signal.addEventListener(
      'abort',
      () => {
        clearTimeout(timer);
        resolve();
      },
      { once: true },
    );
  });
}
