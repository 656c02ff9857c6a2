import { setTimeout } from 'node:timers/promises';
import type { ServerDuplexStream, ServerReadableStream, ServerUnaryCall, ServerWritableStream, sendUnaryData } from '@grpc/grpc-js';
import type { ClusterInfo } from '@eventstore/db-client/generated/gossip_pb.js';
import type { SupportedMethods } from '@eventstore/db-client/generated/serverfeatures_pb.js';
import type { Empty } from '@eventstore/db-client/generated/shared_pb.js';
import type { AppendReq, AppendResp, ReadReq, ReadResp } from '@eventstore/db-client/generated/streams_pb.js';
import { features, gossip, GossipService, grpc, ServerFeaturesService, StreamsService } from './generated.ts';
import { appendHeader, appendResponse, proposedEvent, refusals, type Refusal } from './messages.ts';
import { handleRead } from './reading.ts';
import { Store, type ProposedEvent } from './store.ts';

/**
 * A fault to inject once an append has been fully received:
 * - `lost`: not written, and no response.
 * - `unanswered`: written, but no response.
 * - `late`: written when `release` is called.
 * - `broken-off`: written, and then all connections are closed.
 * - `no-position` and `begun-anew`: unusual responses, described in `injectFault`.
 */
export type AppendFault = 'lost' | 'unanswered' | 'late' | 'broken-off' | 'no-position' | 'begun-anew' | Refusal;

export interface EsdbDouble {
  readonly url: string;
  readonly port: number;
  readonly store: Store;
  /** Counted since the start. */
  readonly calls: { appends: number; batchAppends: number; reads: number; subscriptions: number; features: number };
  /** Reads and subscriptions that the server has open now. */
  readonly openReads: number;
  /** A queue of faults, one per append. When it is empty, `always` applies. */
  readonly appendFaults: AppendFault[];
  always: AppendFault | undefined;
  /** A fault for every read. */
  readFault: Refusal | 'unanswered' | undefined;
  silentSubscriptions: boolean;
  offersBatchAppend: boolean;
  version: string;
  /** Resolves when an append has been replicated. */
  replicate: () => Promise<unknown>;
  /** An error for every call that requires the leader, which includes all of our adapter's calls. */
  refusesLeaderCalls: Refusal | undefined;
  /** The leader that gossip reports. Defaults to this server. */
  leader: { readonly host: string; readonly port: number } | undefined;
  /** Accepts gossip requests but never responds. */
  silentGossip: boolean;
  /** Completes the `late` appends. */
  release(): void;
  /** Ends the open subscriptions without an error. */
  endSubscriptions(): void;
  /** Closes all connections and stops listening until `restart`. */
  stop(): Promise<void>;
  /** Restarts on the same port with the same events. */
  restart(): Promise<void>;
  close(): Promise<void>;
}

// ClusterNodeOptions.cs, MaxAppendSize: 1 MiB unless configured.
const appendBytesMax = 1024 * 1024;

// The default of Kestrel, the server's HTTP/2 implementation.
const callsPerConnectionMax = 100;

/**
 * Starts a test double that implements the part of EventStoreDB's protocol that the adapter uses, and can inject faults that a real server
 * cannot.
 */
export async function startEsdbDouble(store = new Store()): Promise<EsdbDouble> {
  const openReads = new Set<ServerWritableStream<ReadReq, ReadResp>>();
  let late: (() => void)[] = [];
  let server = newServer();
  const port = await listen(server, 0);

  const double: EsdbDouble = {
    url: `esdb://127.0.0.1:${port}?tls=false`,
    port,
    store,
    calls: { appends: 0, batchAppends: 0, reads: 0, subscriptions: 0, features: 0 },
    get openReads() {
      return openReads.size;
    },
    appendFaults: [],
    always: undefined,
    readFault: undefined,
    silentSubscriptions: false,
    offersBatchAppend: true,
    version: '24.10.0',
    replicate: () => setTimeout(1),
    refusesLeaderCalls: undefined,
    leader: undefined,
    silentGossip: false,
    release() {
      for (const resume of late.splice(0)) resume();
    },
    endSubscriptions() {
      for (const call of openReads) if (call.request.getOptions()?.hasSubscription()) call.end();
    },
    async stop() {
      server.forceShutdown();
      late = [];
    },
    async restart() {
      server.forceShutdown();
      server = newServer();
      await listen(server, port);
    },
    close: () => double.stop(),
  };
  return double;

  function newServer() {
    const created = new grpc.Server({ 'grpc.max_concurrent_streams': callsPerConnectionMax });
    created.addService(StreamsService, {
      append,
      read: (call: ServerWritableStream<ReadReq, ReadResp>) => void read(call),
      batchAppend,
      delete: unimplemented,
      tombstone: unimplemented,
    });
    created.addService(ServerFeaturesService, { getSupportedMethods });
    created.addService(GossipService, { read: readGossip });
    return created;
  }

  function append(call: ServerReadableStream<AppendReq, AppendResp>, respond: sendUnaryData<AppendResp>): void {
    double.calls.appends += 1;
    let header: ReturnType<typeof appendHeader> | undefined;
    const events: ProposedEvent[] = [];
    // Ignore a call whose connection closed before it was fully received.
    call.on('error', () => {});
    call.on('data', (request: AppendReq) => {
      if (header === undefined) header = appendHeader(request);
      else events.push(proposedEvent(request));
    });
    call.on('end', () => {
      const complete = header;
      if (complete === undefined || call.cancelled) return;
      const refused = leaderRefusal(call);
      if (refused) return respond(refused);
      // Services/Transport/Grpc/Streams.Append.cs: the size is checked before anything is written. A type counts in UTF-16.
      const bytes = events.reduce((sum, { type, data, metadata }) => sum + 2 * type.length + data.length + metadata.length, 0);
      if (bytes > appendBytesMax) return respond(refusals.tooLarge(appendBytesMax));
      const write = () => appendResponse(store.append(complete.stream, complete.expected, events), complete.expected);
      const fault = double.appendFaults.shift() ?? double.always;
      if (fault === undefined)
        return void store
          .appendReplicated(double.replicate, complete.stream, complete.expected, events)
          .then((outcome) => respond(null, appendResponse(outcome, complete.expected)));
      if (typeof fault === 'object') return respond(fault);
      injectFault(fault, write, respond);
    });
  }

  function injectFault(fault: Exclude<AppendFault, Refusal>, write: () => AppendResp, respond: sendUnaryData<AppendResp>): void {
    switch (fault) {
      case 'lost':
        return;
      case 'unanswered':
        return void write();
      case 'late':
        return void late.push(() => respond(null, write()));
      case 'broken-off':
        write();
        return void double.restart();
      case 'no-position': {
        // Services/Storage/ReaderIndex/IndexWriter.cs: the position is -1 if an idempotent write's event cannot be read.
        const response = write();
        response.getSuccess()?.clearPosition();
        return respond(null, response);
      }
      case 'begun-anew': {
        // Services/Storage/ReaderIndex/IndexWriter.cs, CheckCommit: a soft-deleted stream accepts "no stream" and continues its old
        // revisions.
        const response = write();
        response.getSuccess()?.setCurrentRevision('99');
        return respond(null, response);
      }
    }
  }

  async function read(call: ServerWritableStream<ReadReq, ReadResp>): Promise<void> {
    double.calls.reads += 1;
    if (call.request.getOptions()?.hasSubscription()) double.calls.subscriptions += 1;
    const refused = leaderRefusal(call) ?? double.readFault;
    if (typeof refused === 'object') return void call.emit('error', refused);
    openReads.add(call);
    call.on('cancelled', () => openReads.delete(call));
    call.on('finish', () => openReads.delete(call));
    if (refused === 'unanswered') return;
    await handleRead(call, store, { silent: () => double.silentSubscriptions });
  }

  // Services/VNode/ClusterVNodeController.cs, HandleAsNonLeader: a call that requires the leader is redirected, and nothing is written.
  function leaderRefusal(call: { metadata: { get(key: string): unknown[] } }): Refusal | undefined {
    return call.metadata.get('requires-leader')[0] === 'true' ? double.refusesLeaderCalls : undefined;
  }

  function batchAppend(call: ServerDuplexStream<unknown, unknown>): void {
    double.calls.batchAppends += 1;
    call.emit('error', { code: grpc.status.UNIMPLEMENTED, details: 'the double does not implement BatchAppend' });
  }

  // Services/Transport/Grpc/ServerFeatures.cs: the methods that this version has.
  function getSupportedMethods(_: ServerUnaryCall<Empty, SupportedMethods>, respond: sendUnaryData<SupportedMethods>): void {
    double.calls.features += 1;
    const methods = (double.offersBatchAppend ? ['append', 'batchappend', 'read'] : ['append', 'read']).map((name) =>
      new features.SupportedMethod().setServiceName('event_store.client.streams.streams').setMethodName(name),
    );
    respond(null, new features.SupportedMethods().setEventStoreServerVersion(double.version).setMethodsList(methods));
  }

  // Services/Transport/Grpc/Gossip.Read.cs: the members with their states, from which the client picks the leader.
  function readGossip(_: ServerUnaryCall<Empty, ClusterInfo>, respond: sendUnaryData<ClusterInfo>): void {
    if (double.silentGossip) return;
    const { host, port: leaderPort } = double.leader ?? { host: '127.0.0.1', port };
    const member = new gossip.MemberInfo().setState(gossip.MemberInfo.VNodeState.LEADER).setIsAlive(true).setTimeStamp('0');
    member.setHttpEndPoint(new gossip.EndPoint().setAddress(host).setPort(leaderPort));
    respond(null, new gossip.ClusterInfo().setMembersList([member]));
  }
}

function unimplemented(_: unknown, respond: sendUnaryData<never>): void {
  respond({ code: grpc.status.UNIMPLEMENTED, details: 'not part of the double' });
}

function listen(server: InstanceType<typeof grpc.Server>, port: number): Promise<number> {
  return new Promise((resolve, reject) => {
    server.bindAsync(`127.0.0.1:${port}`, grpc.ServerCredentials.createInsecure(), (error, bound) => {
      if (error) reject(error);
      else resolve(bound);
    });
  });
}
