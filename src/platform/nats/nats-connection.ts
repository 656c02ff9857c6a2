import { readFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import { connect, ErrorCode, NatsError, nkeyAuthenticator, type ConnectionOptions, type NatsConnection } from 'nats';
import type { Random } from '../random.ts';
import './close-abandoned-sockets.ts';
import { parseNatsAddress, type NatsAddress } from './nats-address.ts';
import { toNatsUnreachable } from './nats-unreachable.ts';

/**
 * The connection counts as lost after two unanswered pings. Pings are needed because a machine that fails does not close its connections.
 */
const pingIntervalMs = 1_000;

/** Total timeout for the initial connection. */
const connectTimeoutMs = 5_000;

/** Timeout for one connection attempt, in case the server dies silently during the handshake. */
const attemptTimeoutMs = 1_500;

/** Mean delay between attempts. It is jittered, so that the nodes do not all reconnect at once. */
const reconnectPauseMs = 500;

export interface NatsOptions {
  /** One or more servers of the same cluster: `nats://host:4222`, `tls://user:password@host` or `nats://token@host`. */
  readonly servers: readonly string[];
  /** Shown by the server's monitoring. */
  readonly name: string;
  /** File paths. If a certificate is given, the connection always uses TLS. */
  readonly files?: {
    /** Contains an nkey seed, which takes precedence over credentials in the URL. */
    readonly nkeyFile?: string;
    readonly caFile?: string;
    readonly certFile?: string;
    readonly keyFile?: string;
  };
  readonly random: Random;
}

/**
 * Opens a connection that reconnects indefinitely.
 * @throws {NatsUnreachable} if the initial connection fails.
 */
export async function openNatsConnection(options: NatsOptions): Promise<NatsConnection> {
  const addresses = options.servers.map(parseNatsAddress);
  const servers = addresses.map((address) => address.server);
  const settings: ConnectionOptions = {
    servers,
    name: options.name,
    timeout: attemptTimeoutMs,
    pingInterval: pingIntervalMs,
    maxPingOut: 2,
    // Use the system resolver. The client's own resolver ignores /etc/hosts and the timeout, and waits 26 s for an unresponsive DNS server.
    resolve: false,
    maxReconnectAttempts: -1,
    // A restarted server may load its users only after a moment. Giving up then would require an operator to restart this node.
    ignoreAuthErrorAbort: true,
    reconnectDelayHandler: () => reconnectPauseMs * (0.5 + options.random.float()),
    // A stack trace for each request would cost more than the request.
    noAsyncTraces: true,
  };
  try {
    Object.assign(settings, await credentials(addresses, options), await tlsOptions(addresses, options));
    return await connectWithRetry(settings);
  } catch (cause) {
    throw toNatsUnreachable(servers, cause);
  }
}

/** Retries after timeouts, because the server may still be starting on a slow machine. */
async function connectWithRetry(settings: ConnectionOptions): Promise<NatsConnection> {
  for (let attemptsLeft = Math.floor(connectTimeoutMs / attemptTimeoutMs); ; attemptsLeft--) {
    try {
      return await connect(settings);
    } catch (cause) {
      if (attemptsLeft <= 1 || !(cause instanceof NatsError) || !timeouts.includes(cause.code)) throw cause;
    }
  }
}

const timeouts: readonly string[] = [ErrorCode.Timeout, ErrorCode.ConnectionTimeout];

async function credentials(addresses: readonly NatsAddress[], { files }: NatsOptions): Promise<ConnectionOptions> {
  if (files?.nkeyFile !== undefined) {
    const seed = (await readFile(files.nkeyFile, 'utf8')).trim();
    return { authenticator: nkeyAuthenticator(new TextEncoder().encode(seed)) };
  }
  const { user, pass, token } = addresses.find((address) => address.user !== undefined || address.token !== undefined) ?? {};
  return { ...(user !== undefined && { user }), ...(pass !== undefined && { pass }), ...(token !== undefined && { token }) };
}

/** Reads the files here rather than in the client, so that an error names the unreadable file. */
async function tlsOptions(addresses: readonly NatsAddress[], { files }: NatsOptions): Promise<ConnectionOptions> {
  const { caFile, certFile, keyFile } = files ?? {};
  if (!addresses.some((address) => address.tls) && caFile === undefined && certFile === undefined) return {};
  const read = async (path: string | undefined) => (path === undefined ? undefined : await readFile(path, 'utf8'));
  const [ca, cert, key] = [await read(caFile), await read(certFile), await read(keyFile)];
  // Proxies may route by the TLS server name (SNI). The client can send only one name for all servers.
  const hosts = [...new Set(addresses.map(({ server }) => server.slice(0, server.lastIndexOf(':'))))];
  const servername = hosts.length === 1 && isIP(hosts[0]!) === 0 ? hosts[0] : undefined;
  return {
    tls: {
      ...(servername !== undefined && { servername }),
      ...(ca !== undefined && { ca }),
      ...(cert !== undefined && { cert }),
      ...(key !== undefined && { key }),
    },
  };
}
