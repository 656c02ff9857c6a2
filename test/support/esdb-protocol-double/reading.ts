import type { ServerWritableStream } from '@grpc/grpc-js';
import type { ReadReq, ReadResp } from '@eventstore/db-client/generated/streams_pb.js';
import { streams } from './generated.ts';
import { eventResponse, identifierOf, nameOf, refusals } from './messages.ts';
import type { Store, StoredEvent } from './store.ts';

type ReadCall = ServerWritableStream<ReadReq, ReadResp>;

export interface ReadingOptions {
  /** Returns true while subscriptions should stall without losing their connection. */
  silent(): boolean;
}

// Services/Transport/Grpc/Enumerators.cs: the number of events per page, which is also a filter's default window.
const pageSize = 32;

/** Services/Transport/Grpc/Streams.Read.cs: one RPC handles both reads and subscriptions, for a single stream or for $all. */
export async function handleRead(call: ReadCall, store: Store, options: ReadingOptions): Promise<void> {
  const request = call.request.getOptions();
  if (request === undefined) throw new Error('a read must have options');
  const position = request.getAll()?.getPosition();
  if (position && store.isInsideRecord(Number(position.getCommitPosition()))) {
    return void call.emit('error', request.hasSubscription() ? refusals.invalidSubscriptionPosition() : refusals.invalidReadPosition());
  }
  if (request.hasSubscription()) return subscribeToAll(call, request, store, options);
  const backwards = request.getReadDirection() === streams.ReadReq.Options.ReadDirection.BACKWARDS;
  const stream = request.getStream();
  const events = stream ? eventsOfStream(stream, store, backwards) : eventsOfAll(request, store, backwards);
  if (events === undefined) {
    // Services/Transport/Enumerators/Enumerator.ReadStreamForwards.cs: a missing stream gets a dedicated message, and then the call ends.
    const missing = new streams.ReadResp.StreamNotFound().setStreamIdentifier(identifierOf(nameOf(stream?.getStreamIdentifier())));
    call.write(new streams.ReadResp().setStreamNotFound(missing));
  } else {
    let left = Number(request.getCount());
    for (const event of events) {
      if (left <= 0 || call.cancelled) break;
      left -= 1;
      await write(call, eventResponse(event));
    }
  }
  call.end();
}

function eventsOfStream(stream: ReadReq.Options.StreamOptions, store: Store, backwards: boolean): StoredEvent[] | undefined {
  const end = store.readableEnd;
  const events = store.streams.get(nameOf(stream.getStreamIdentifier()))?.filter(({ position }) => position < end);
  if (!events?.length) return undefined;
  if (backwards) return events.slice(0, stream.hasRevision() ? Number(stream.getRevision()) + 1 : undefined).toReversed();
  // A read starts at the revision.
  return stream.hasEnd() ? [] : events.slice(stream.hasRevision() ? Number(stream.getRevision()) : 0);
}

// Services/Storage/ReaderIndex/AllReader.cs: the start position is inclusive when reading forwards, and exclusive when reading backwards.
function eventsOfAll(request: ReadReq.Options, store: Store, backwards: boolean): StoredEvent[] {
  const from = request.getAll();
  const at = from?.hasPosition() ? store.indexAt(Number(from.getPosition()?.getCommitPosition())) : undefined;
  const end = store.indexAt(store.readableEnd);
  if (backwards) return store.all.slice(0, Math.min(end, at ?? (from?.hasStart() ? 0 : end))).toReversed();
  return store.all.slice(at ?? (from?.hasEnd() ? end : 0), end);
}

// Services/Transport/Enumerators/Enumerator.AllSubscriptionFiltered.cs: the start position is exclusive. The server sends a confirmation,
// then existing events with checkpoints (periodically and at the end), then a caught-up message, and then live events.
async function subscribeToAll(call: ReadCall, request: ReadReq.Options, store: Store, options: ReadingOptions): Promise<void> {
  const from = request.getAll();
  const filter = request.getFilter();
  const prefixes = filter?.getStreamIdentifier()?.getPrefixList() ?? [];
  const checkpointEvery = Math.max(1, filter?.getCheckpointintervalmultiplier() ?? 1) * (filter?.getMax() || pageSize);
  let next = from?.hasPosition() ? store.indexAt(Number(from.getPosition()?.getCommitPosition()) + 1) : 0;
  let considered = 0;
  let caughtUp = false;
  call.write(new streams.ReadResp().setConfirmation(new streams.ReadResp.SubscriptionConfirmation().setSubscriptionId('a subscription')));
  let wake = () => {};
  const stopListening = store.onAppend(() => wake());
  call.on('cancelled', () => wake());
  while (!call.cancelled) {
    const event = options.silent() ? undefined : store.all[next];
    if (event === undefined || event.position >= store.readableEnd) {
      if (!caughtUp) {
        await checkpoint(call, store.all[next - 1]);
        await write(call, new streams.ReadResp().setCaughtUp(new streams.ReadResp.CaughtUp()));
        caughtUp = true;
        continue;
      }
      await new Promise<void>((resolve) => {
        wake = resolve;
        if (call.cancelled) resolve();
      });
      continue;
    }
    next += 1;
    considered += 1;
    if (prefixes.length === 0 || prefixes.some((prefix) => event.stream.startsWith(prefix))) await write(call, eventResponse(event));
    if (considered % checkpointEvery === 0) await checkpoint(call, event);
  }
  stopListening();
}

async function checkpoint(call: ReadCall, event: StoredEvent | undefined): Promise<void> {
  if (event === undefined) return;
  const reached = new streams.ReadResp.Checkpoint().setCommitPosition(String(event.position)).setPreparePosition(String(event.position));
  await write(call, new streams.ReadResp().setCheckpoint(reached));
}

/** Writes with backpressure, because the real server's channel is bounded too. */
async function write(call: ReadCall, response: ReadResp): Promise<void> {
  if (call.cancelled || call.write(response)) return;
  await new Promise<void>((resolve) => {
    const resume = () => {
      call.off('drain', resume);
      call.off('cancelled', resume);
      resolve();
    };
    call.on('drain', resume);
    call.on('cancelled', resume);
  });
}
