import { createClient } from 'graphql-ws';
import { WebSocket } from 'ws';
import { BatchBuilder, type Batch, type Source } from '../../network/monitoring/trackers/message.ts';
import { createHttpClient } from '../load/http-client.ts';

interface TimelineEvent {
  readonly publicTimeline: {
    readonly cursor: string;
    readonly node: {
      readonly id: string;
      readonly text: string;
      readonly createdAt: string;
      readonly author: { readonly id: string; readonly handle: string };
    };
  };
}

const subscription = `subscription ($after: String, $since: Position) {
  publicTimeline(after: $after, since: $since) { cursor node { id text createdAt author { id handle } } } }`;
const newestPosition = '{ publicTimeline(first: 1) { pageInfo { position } } }';
const requestTimeoutMs = 15_000;
/** The stream cannot resume: the gap exceeds what the gateway replays, or the URL now points to a different system. */
const unresumableCodes: readonly unknown[] = ['CURSOR_TOO_OLD', 'CURSOR_INVALID', 'BAD_USER_INPUT'];

/**
 * Streams public posts from a gateway through an ordinary GraphQL subscription. Until the first post arrives, the cursor is a log position.
 */
export function publicPosts(url: string): Source {
  const now = async (): Promise<string> => {
    const http = createHttpClient(url);
    try {
      const { data, errors } = await http.request(newestPosition, {}, undefined, requestTimeoutMs);
      if (!data) throw new Error(errors?.[0]?.message ?? 'the gateway returned no position');
      const { position } = (data['publicTimeline'] as { pageInfo: { position: string | null } }).pageInfo;
      return position === null ? '' : `since ${position}`;
    } finally {
      http.close();
    }
  };
  return {
    now,
    async *read(cursor, signal): AsyncGenerator<Batch> {
      const [, since = null] = /^since (.*)$/.exec(cursor ?? '') ?? [];
      try {
        yield* subscribe(url, { since, after: since === null ? cursor || null : null }, signal);
      } catch (cause) {
        const { code, message } = describeError(cause);
        if (!unresumableCodes.includes(code)) throw new Error(message, { cause });
        const gap = new BatchBuilder();
        gap.dropped = 1;
        yield gap.build(await now());
      }
    },
  };
}

async function* subscribe(
  url: string,
  variables: { after: string | null; since: string | null },
  signal: AbortSignal,
): AsyncGenerator<Batch> {
  const client = createClient({
    url: `${url.replace(/^http/, 'ws')}/graphql`,
    webSocketImpl: WebSocket,
    retryAttempts: 0,
    keepAlive: 10_000,
  });
  const entries = client.iterate<TimelineEvent>({ query: subscription, variables });
  const stop = () => void entries.return?.();
  signal.addEventListener('abort', stop, { once: true });
  try {
    for await (const { data, errors } of entries) {
      if (!data) throw errors ?? new Error('the gateway sent no data');
      const { cursor, node } = data.publicTimeline;
      const batch = new BatchBuilder();
      const { id, text, createdAt, author } = node;
      batch.add({ id, authorId: author.id, authorName: author.handle, text, createdAt: Date.parse(createdAt) });
      yield batch.build(cursor);
    }
  } finally {
    signal.removeEventListener('abort', stop);
    await client.dispose();
  }
}

/** Operation errors arrive as an array, and connection errors as a close or error event. */
function describeError(cause: unknown): { code?: unknown; message: string } {
  const [first] = (Array.isArray(cause) ? cause : []) as readonly { message: string; extensions?: { code?: string } }[];
  if (first !== undefined) return { code: first.extensions?.code, message: first.message };
  const { message, error, code, reason } = cause as { message?: string; error?: Error; code?: number; reason?: string };
  return { message: message || error?.message || `the gateway closed the connection (${code} ${reason})` };
}
