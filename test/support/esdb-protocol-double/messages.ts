import type { Metadata } from '@grpc/grpc-js';
import { grpc, shared, streams } from './generated.ts';
import type { AppendOutcome, Expected, ProposedEvent, StoredEvent } from './store.ts';

const { AppendReq, AppendResp, ReadResp } = streams;

export type AppendHeader = { readonly stream: string; readonly expected: Expected };

export function appendHeader(request: InstanceType<typeof AppendReq>): AppendHeader {
  const options = request.getOptions();
  if (options === undefined) throw new Error('the first message of an append must contain its options');
  const expected: Expected = options.hasRevision()
    ? Number(options.getRevision())
    : options.hasNoStream()
      ? 'no-stream'
      : options.hasStreamExists()
        ? 'stream-exists'
        : 'any';
  return { stream: nameOf(options.getStreamIdentifier()), expected };
}

export function nameOf(identifier: InstanceType<typeof shared.StreamIdentifier> | undefined): string {
  return Buffer.from(identifier?.getStreamName_asU8() ?? []).toString();
}

export function proposedEvent(request: InstanceType<typeof AppendReq>): ProposedEvent {
  const message = request.getProposedMessage();
  if (message === undefined) throw new Error('the later messages of an append must be proposed messages');
  return {
    id: message.getId()?.getString() ?? '',
    type: message.getMetadataMap().get('type') ?? '',
    contentType: message.getMetadataMap().get('content-type') ?? '',
    data: message.getData_asU8(),
    metadata: message.getCustomMetadata_asU8(),
  };
}

// Services/Transport/Grpc/Streams.Append.cs: a wrong expected version is a normal response, not a gRPC error.
export function appendResponse(outcome: AppendOutcome, expected: Expected): InstanceType<typeof AppendResp> {
  const response = new AppendResp();
  if (outcome.kind === 'appended') {
    const position = new AppendResp.Position();
    position.setCommitPosition(String(outcome.position)).setPreparePosition(String(outcome.position));
    const success = new AppendResp.Success();
    return response.setSuccess(success.setCurrentRevision(String(outcome.revision)).setPosition(position));
  }
  const wrong = new AppendResp.WrongExpectedVersion();
  if (outcome.current < 0) wrong.setCurrentNoStream(new shared.Empty());
  else wrong.setCurrentRevision(String(outcome.current));
  if (typeof expected === 'number') wrong.setExpectedRevision(String(expected));
  else wrong.setExpectedNoStream(new shared.Empty());
  return response.setWrongExpectedVersion(wrong);
}

// Services/Transport/Grpc/Enumerators.cs, ConvertToRecordedEvent.
export function eventResponse(event: StoredEvent): InstanceType<typeof ReadResp> {
  const position = String(event.position);
  const recorded = new ReadResp.ReadEvent.RecordedEvent();
  recorded.setId(new shared.UUID().setString(event.id));
  recorded.setStreamIdentifier(identifierOf(event.stream));
  recorded.setStreamRevision(String(event.revision)).setCommitPosition(position).setPreparePosition(position);
  recorded.getMetadataMap().set('type', event.type).set('content-type', event.contentType).set('created', '17637000000000000');
  recorded.setData(event.data).setCustomMetadata(event.metadata);
  const read = new ReadResp.ReadEvent().setEvent(recorded).setCommitPosition(position);
  return new ReadResp().setEvent(read);
}

export function identifierOf(stream: string): InstanceType<typeof shared.StreamIdentifier> {
  return new shared.StreamIdentifier().setStreamName(Buffer.from(stream).toString('base64'));
}

// Services/Transport/Grpc/RpcExceptions.cs for the codes and texts, Constants.cs for the keys.
export const refusals = {
  notLeader: (host: string, port: number) =>
    refusal(grpc.status.NOT_FOUND, 'Leader info available', {
      exception: 'not-leader',
      'leader-endpoint-host': host,
      'leader-endpoint-port': String(port),
    }),
  // Services/Storage/StorageReaderWorker.All.cs answers InvalidPosition. Only the enumerators of subscriptions have a case for that result.
  invalidReadPosition: () => refusal(grpc.status.UNKNOWN, 'Unexpected ReadAllResult: InvalidPosition >> no record starts here'),
  invalidSubscriptionPosition: () => refusal(grpc.status.INVALID_ARGUMENT, 'Trying to read from an invalid position.'),
  noLeader: () => refusal(grpc.status.UNKNOWN, 'No leader info available in response'),
  notReady: () => refusal(grpc.status.UNAVAILABLE, 'Server Is Not Ready'),
  tooBusy: () => refusal(grpc.status.UNAVAILABLE, 'Server Is Too Busy'),
  accessDenied: () => refusal(grpc.status.PERMISSION_DENIED, 'Access Denied', { exception: 'access-denied' }),
  timedOut: () => refusal(grpc.status.ABORTED, 'Operation timed out: Commit phase timeout.'),
  tooLarge: (bytes: number) =>
    refusal(grpc.status.INVALID_ARGUMENT, `Maximum Append Size of ${bytes} Exceeded.`, {
      exception: 'maximum-append-size-exceeded',
      'maximum-append-size': String(bytes),
    }),
  // RpcExceptions.cs, MaxAppendEventSizeExceeded.
  eventTooLarge: (bytes: number) =>
    refusal(grpc.status.INVALID_ARGUMENT, `Event with Id: 1, Size: ${bytes + 1}, exceeds Maximum Append Event Size of ${bytes}.`, {
      exception: 'maximum-append-event-size-exceeded',
      'maximum-append-event-size': String(bytes),
    }),
  deleted: (stream: string) =>
    refusal(grpc.status.FAILED_PRECONDITION, `Event stream '${stream}' is deleted.`, {
      exception: 'stream-deleted',
      'stream-name': stream,
    }),
};

export type Refusal = Error & { readonly code: number; readonly details: string; readonly metadata: Metadata };

function refusal(code: number, details: string, trailers: Readonly<Record<string, string>> = {}): Refusal {
  const metadata = new grpc.Metadata();
  for (const [key, value] of Object.entries(trailers)) metadata.set(key, value);
  return Object.assign(new Error(details), { code, details, metadata });
}
