import { decodeEnvelope, toEnvelope } from '../../events/codec.ts';
import { LogUnavailable, type EventLog, type RecordedCommit } from '../../events/event-log.ts';
import type { EventTypes } from '../../events/event-types.ts';
import type { StreamName } from '../../events/ids.ts';
import type { Position } from '../../events/position.ts';
import { createInFlight } from '../../platform/in-flight.ts';
import type { Pipe } from './pipe.ts';

// Gives workers access to the main process's event log. Readers pull one batch at a time, so a slow reader causes no buffering on either
// side.

type Source = { readonly after: Position | 'start' } | { readonly stream: StreamName; readonly fromVersion: number | undefined };
type SerializedCommit = readonly [commit: number, envelope: unknown];

export function serveLog(pipe: Pipe, log: EventLog, eventTypes: EventTypes) {
  const readers = new Map<number, { readonly batches: AsyncIterator<readonly RecordedCommit[]>; readonly ending: AbortController }>();
  const encode = (commit: RecordedCommit): SerializedCommit => [commit.commit, toEnvelope(commit, eventTypes)];

  async function end(id: number): Promise<void> {
    const reader = readers.get(id);
    readers.delete(id);
    reader?.ending.abort();
    await reader?.batches.return?.().catch(() => undefined);
  }
  pipe.closed.addEventListener('abort', () => readers.forEach((_, id) => void end(id)));

  return pipe.serve('log', {
    about: () => ({ id: log.id, namespace: log.namespace, dense: log.dense }),
    append: (args: Parameters<EventLog['append']>) => log.append(...args),
    head: (stream: StreamName) => log.head(stream),
    tail: () => log.tail(),
    commitAt: (position: Position) => log.commitAt(position).then((found) => found && encode(found)),
    open([id, source]: readonly [number, Source]) {
      const ending = new AbortController();
      const batches = 'after' in source ? log.subscribe(source.after, ending.signal) : log.read(source.stream, source.fromVersion);
      readers.set(id, { batches: batches[Symbol.asyncIterator](), ending });
    },
    async next(id: number) {
      const next = await readers.get(id)?.batches.next();
      return next === undefined || next.done ? undefined : next.value.map(encode);
    },
    end,
  });
}

/** Closing the returned proxy does not close the underlying log. */
export async function openRemoteLog(pipe: Pipe, eventTypes: EventTypes): Promise<EventLog> {
  const remote = pipe.remote<ReturnType<typeof serveLog>>('log');
  const oneWay = pipe.oneWay<ReturnType<typeof serveLog>>('log');
  const decode = ([commit, envelope]: SerializedCommit) => decodeEnvelope(envelope, commit, eventTypes);
  const appends = createInFlight();
  const readers = new Set<() => void>();
  let [lastId, isClosed] = [0, false];

  function log() {
    if (isClosed) throw new LogUnavailable('the event log is closed');
    return remote;
  }

  async function* readBatches(source: Source, signal?: AbortSignal): AsyncGenerator<readonly RecordedCommit[]> {
    if (signal?.aborted) return;
    const id = ++lastId;
    const end = () => void (readers.delete(end) && oneWay.end(id));
    readers.add(end);
    signal?.addEventListener('abort', end);
    try {
      await log().open([id, source]);
      while (readers.has(end)) {
        const batch = await remote.next(id);
        if (batch === undefined || !readers.has(end)) break;
        yield batch.map(decode);
      }
      // Throw if the log was closed, so that a truncated stream does not look complete.
      if ('stream' in source) log();
    } finally {
      signal?.removeEventListener('abort', end);
      end();
    }
  }

  return {
    ...(await remote.about()),
    append: async (...args) => appends.add(log().append(args)),
    head: async (stream) => log().head(stream),
    tail: async () => log().tail(),
    async commitAt(position) {
      const found = await log().commitAt(position);
      return found && decode(found);
    },
    read: (stream, fromVersion) => readBatches({ stream, fromVersion }),
    subscribe: (after, signal) => readBatches({ after }, signal),
    async close() {
      isClosed = true;
      for (const end of readers) end();
      await appends.drained();
    },
  };
}
