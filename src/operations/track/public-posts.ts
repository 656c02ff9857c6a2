import { createClient } from 'graphql-ws';
import { WebSocket } from 'ws';
import { BatchBuilder } from '../../network/reporting/trackers/message.ts';
import type { Batch, Source } from '../../network/reporting/trackers/message.ts';
import { createHttpClient } from '../load/http-client.ts';

interface Pushed {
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
const answerMs = 15_000;
/** More came meanwhile than the gateway sends again, or another system has taken its place. */
const cannotGoOn: readonly unknown[] = ['CURSOR_TOO_OLD', 'CURSOR_INVALID', 'BAD_USER_INPUT'];

/** The public posts of a running system, as any client is pushed them. `url`: of a gateway. Our cursor is a position until the first post came. */
export function publicPosts(url: string): Source {
  const now = async (): Promise<string> => {
    const http = createHttpClient(url);
    try {
      const { data, errors } = await http.ask(newestPosition, {}, undefined, answerMs);
      if (!data) throw new Error(errors?.[0]?.message ?? 'the gateway gave no position');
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
        yield* push(url, { since, after: since === null ? cursor || null : null }, signal);
      } catch (cause) {
        const { code, message } = explain(cause);
        if (!cannotGoOn.includes(code)) throw new Error(message, { cause });
        const gap = new BatchBuilder();
        gap.dropped = 1;
        yield gap.build(await now());
      }
    },
  };
}

async function* push(url: string, variables: { after: string | null; since: string | null }, signal: AbortSignal): AsyncGenerator<Batch> {
  const client = createClient({
    url: `${url.replace(/^http/, 'ws')}/graphql`,
    webSocketImpl: WebSocket,
    retryAttempts: 0,
    keepAlive: 10_000,
  });
  const entries = client.iterate<Pushed>({ query: subscription, variables });
  const stop = () => void entries.return?.();
  signal.addEventListener('abort', stop, { once: true });
  try {
    for await (const { data, errors } of entries) {
      if (!data) throw errors ?? new Error('the gateway sent nothing');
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

/** Errors of an operation come as a list, those of a connection as the event of its end. */
function explain(cause: unknown): { code?: unknown; message: string } {
  const [first] = (Array.isArray(cause) ? cause : []) as readonly { message: string; extensions?: { code?: string } }[];
  if (first !== undefined) return { code: first.extensions?.code, message: first.message };
  const { message, error, code, reason } = cause as { message?: string; error?: Error; code?: number; reason?: string };
  return { message: message || error?.message || `the gateway closed the connection (${code} ${reason})` };
}
