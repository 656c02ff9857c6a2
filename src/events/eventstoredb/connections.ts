import { EventStoreDBClient } from '@eventstore/db-client';
import { LogUnavailable } from '../event-log.ts';

// The server allows 100 concurrent calls per connection, and further ones wait. A subscription never ends, so enough of them would stop
// everything else. Reads and subscriptions therefore overflow into more connections.

/** It leaves room for calls whose cancellation is still on its way. */
const callsPerConnection = 90;

/** This is several times what a node's subscriptions can fill. A burst of reads beyond it waits for earlier reads. */
const connectionsMax = 8;

/** Keepalive settings for in-flight calls. Together they detect an unresponsive server within five seconds. */
const pingIntervalMs = 2_000;
const pingTimeoutMs = 3_000;

/** The timeout for asking one node who the leader is. The client often starts with the node that has just failed. */
const gossipTimeoutSeconds = 2;

/** Private members of the vendor's client. Each use has a test that fails if a new version changes them. */
interface Internals {
  supports: () => Promise<boolean>;
  readonly capabilities: Promise<{ readonly serverVersion: string }>;
  getChannel(): Promise<{ close(): void }>;
}

const internalsOf = (client: EventStoreDBClient) => client as unknown as Internals;

export interface Connections {
  readonly forAppends: EventStoreDBClient;
  /** Returns a connection for one read or subscription. Call `release` once when that has ended. */
  acquire(): { readonly client: EventStoreDBClient; readonly release: () => void };
  serverVersion(): Promise<string>;
  close(): Promise<void>;
}

/** @throws {LogUnavailable} if the URL is invalid. */
export function openConnections(url: string, concurrentAppends: number): Connections {
  const forAppends = connect(url, 0);
  // Disable BatchAppend, which the client would use for all appends if the server supports it. That call has no deadline, fails when any
  // other client in the process loses its connection, and crashes the process with a TypeError if a response arrives afterwards. Individual
  // append calls have none of these problems.
  internalsOf(forAppends).supports = async () => false;
  const pool = [{ client: forAppends, calls: concurrentAppends }];

  function overflow() {
    if (pool.length < connectionsMax) pool.push({ client: connect(url, pool.length), calls: 0 });
    return pool.slice(1).reduce((idlest, each) => (each.calls < idlest.calls ? each : idlest));
  }

  return {
    forAppends,
    acquire() {
      const connection = pool.find(({ calls }) => calls < callsPerConnection) ?? overflow();
      connection.calls += 1;
      return { client: connection.client, release: () => void (connection.calls -= 1) };
    },
    serverVersion: async () => (await internalsOf(forAppends).capabilities).serverVersion,
    async close() {
      for (const { client } of pool) {
        await client.dispose();
        // `dispose` ends the calls but leaves the connection open. Do not await this: the client may be in a slow leader discovery.
        void internalsOf(client)
          .getChannel()
          .then(
            (channel) => channel.close(),
            () => {},
          );
      }
    },
  };
}

function connect(url: string, index: number): EventStoreDBClient {
  // This setting can make a rejected append look successful.
  if (/throwonappendfailure/i.test(url.replaceAll(/[_-]/g, ''))) {
    throw new LogUnavailable('the EventStoreDB URL must not set throwOnAppendFailure: remove that parameter');
  }
  // Suppress the client's console warning about keepalive intervals below ten seconds.
  const { warn } = console;
  console.warn = () => {};
  try {
    return EventStoreDBClient.connectionString(withTimeouts(url.replace(/^kurrentdb/, 'esdb'), index));
  } catch {
    // The client's error message quotes the URL, which may contain a password.
    throw new LogUnavailable(
      'the EventStoreDB URL is invalid: use esdb://user:password@host:2113, and add ?tls=false for a server without TLS',
    );
  } finally {
    console.warn = warn;
  }
}

/** Adds shorter timeouts to the URL, unless it already sets them. */
function withTimeouts(url: string, index: number): string {
  const valueOf = (name: string, fallback: number) => Number(new RegExp(`[?&]${name}=(-?\\d+)`, 'i').exec(url)?.[1] ?? fallback);
  const pingTimeout = valueOf('keepAliveTimeout', pingTimeoutMs);
  const query = [
    `keepAliveInterval=${valueOf('keepAliveInterval', pingIntervalMs)}`,
    // gRPC shares one connection among clients whose options are equal, and the vendor's client cannot turn that off. -1 means no timeout.
    `keepAliveTimeout=${(pingTimeout < 0 ? 2 ** 30 : pingTimeout) + index}`,
    `gossipTimeout=${valueOf('gossipTimeout', gossipTimeoutSeconds)}`,
  ];
  // The last value of a parameter counts.
  return `${url.trim().replace(/\/+$/, '')}${url.includes('?') ? '&' : '?'}${query.join('&')}`;
}
