import { createClient } from 'graphql-ws';
import type { Client } from 'graphql-ws';
import type { ExecutionResult } from 'graphql';
import { WebSocket } from 'ws';
import type { PushRecord, SubscribedTimeline } from '../../src/operations/verify/records.ts';
import type { Acknowledged, StubbornClient } from './stubborn-client.ts';
import { eventually } from './wait-for.ts';

/** What a page has open: several subscriptions on one socket. After each break they resume where they were. */
export interface LivePage {
  /** Resolves when all subscriptions have got the last post of the viewer, or for notifications the last one that mentions the viewer. */
  waitFor(lastPost: Acknowledged, lastMention: Acknowledged): Promise<void>;
  /** As `starling verify` reads them; none before the last ones have come. */
  records(): PushRecord[];
  readonly over: Promise<void>;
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

/** What is kept of a push. */
interface Taken {
  /** Without the name of the subscriber. */
  readonly record:
    | { readonly kind: 'pushed' | 'removed'; readonly postId: string }
    | { readonly kind: 'reset'; readonly position: string }
    | { readonly kind: 'pushed'; readonly cursor: string };
  readonly resume: { readonly after: string } | { readonly since: string };
  /** The post that came. */
  readonly postId?: string | undefined;
}

const documents = [
  {
    timeline: 'home',
    query: 'subscription ($after: String, $since: Position) { homeTimeline(after: $after, since: $since) { cursor node { id } } }',
    take: ({ cursor, node: { id: postId } }: Edge): Taken => ({ record: { kind: 'pushed', postId }, postId, resume: { after: cursor } }),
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
    take({ edge, id, position }: Change): Taken {
      const resume = { since: position };
      if (edge) return { record: { kind: 'pushed', postId: edge.node.id }, postId: edge.node.id, resume };
      return { record: id === undefined ? { kind: 'reset', position } : { kind: 'removed', postId: id }, resume };
    },
  },
  {
    timeline: 'notifications',
    query:
      'subscription ($after: String, $since: Position) { notifications(after: $after, since: $since) { cursor node { post { id } } } }',
    take: ({ cursor, node: { post } }: Edge): Taken => ({
      record: { kind: 'pushed', cursor },
      postId: post?.id,
      resume: { after: cursor },
    }),
  },
] as const satisfies readonly { readonly timeline: SubscribedTimeline; readonly query: string; take(pushed: never): Taken }[];

interface Subscription {
  readonly document: { readonly timeline: SubscribedTimeline; readonly query: string; take(pushed: never): Taken };
  readonly taken: Taken[];
  /** The position up to which it waited for everything. */
  until: string | undefined;
}

/** `homeOnly`: as a client of the first release, which knows nothing else. */
export function openLivePage(client: StubbornClient, url: string, since: string, signal: AbortSignal, homeOnly = false): LivePage {
  const all = documents.slice(0, homeOnly ? 1 : undefined).map((document): Subscription => ({ document, taken: [], until: undefined }));
  const { handle } = client;
  return {
    async waitFor(lastPost, lastMention) {
      for (const subscription of all) {
        const { document, taken } = subscription;
        const last = document.timeline === 'notifications' ? lastMention : lastPost;
        await eventually(
          () => taken.some(({ postId }) => postId === last.postId),
          `${handle} has the last of ${document.timeline}`,
          30_000,
        );
        subscription.until = last.position;
      }
    },
    records: () =>
      all.flatMap(({ document: { timeline }, taken, until }): PushRecord[] => {
        const subscriber = `${handle} ${timeline}`;
        if (until === undefined) return [];
        return [
          { kind: 'subscribed', subscriber, timeline, handle, since },
          ...taken.map(({ record }) => ({ ...record, subscriber })),
          { kind: 'until', subscriber, position: until },
        ];
      }),
    over: keepOpen(client, url, all, since, signal),
  };
}

async function keepOpen(
  client: StubbornClient,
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
      // A gateway that is gone without a word is noticed by its silence.
      keepAlive: 2_000,
    });
    const aborted = new Promise<void>((resolve) => {
      signal.addEventListener('abort', () => resolve(), { once: true });
    });
    await Promise.race([aborted, ...all.map((each) => subscribed(ws, each, since))]);
    // One that is still connecting to a gateway that is gone fails here as well.
    await Promise.resolve(ws.dispose()).catch(() => undefined);
    await pause(100, signal);
  }
}

/** Resolves when the subscription has ended, however it did. */
function subscribed(ws: Client, { document: { query, take }, taken }: Subscription, since: string): Promise<void> {
  return new Promise((resolve) => {
    const next = ({ data }: ExecutionResult<Record<string, never>>) => {
      for (const pushed of Object.values(data ?? {})) taken.push(take(pushed));
    };
    const variables = taken.at(-1)?.resume ?? { since };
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
