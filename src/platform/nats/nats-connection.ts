import { readFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import { connect, ErrorCode, NatsError, nkeyAuthenticator } from 'nats';
import type { ConnectionOptions, NatsConnection } from 'nats';
import type { Random } from '../random.ts';
import './give-up-sockets.ts';
import { parseNatsAddress } from './nats-address.ts';
import type { NatsAddress } from './nats-address.ts';
import { unreachable } from './nats-unreachable.ts';

/** Time between two pings. When the third is due and none was answered, the connection is lost: a machine that vanishes closes nothing. */
const pingIntervalMs = 1_000;

/** How long the first connection may take. */
const connectTimeoutMs = 5_000;

/** How long one try may take: the server may die during it without a word. */
const tryTimeoutMs = 1_500;

/** Mean pause between two tries. It varies, so that not all nodes come back at the same moment. */
const reconnectPauseMs = 500;

export interface NatsOptions {
  /** `nats://host:4222`, `tls://user:password@host`, `nats://token@host`; several servers of one cluster are fine. */
  readonly servers: readonly string[];
  /** Shown by the server's monitoring. */
  readonly name: string;
  /** Paths. With a certificate among them the connection always uses TLS. */
  readonly files?: {
    /** Has the seed of an nkey, which replaces credentials in the address. */
    readonly nkeyFile?: string;
    readonly caFile?: string;
    readonly certFile?: string;
    readonly keyFile?: string;
  };
  readonly random: Random;
}

/** A new connection. Once made it reconnects for ever. @throws {NatsUnreachable} when the first connection fails. */
export async function openNatsConnection(options: NatsOptions): Promise<NatsConnection> {
  const addresses = options.servers.map(parseNatsAddress);
  const servers = addresses.map((address) => address.server);
  const settings: ConnectionOptions = {
    servers,
    name: options.name,
    timeout: tryTimeoutMs,
    pingInterval: pingIntervalMs,
    maxPingOut: 2,
    // The system looks names up. The client's own way ignores /etc/hosts and the time-out, and waits 26 s for a silent name server.
    resolve: false,
    maxReconnectAttempts: -1,
    // A server that comes back may know its users only a moment later. If we gave up, a person would have to restart us.
    ignoreAuthErrorAbort: true,
    reconnectDelayHandler: () => reconnectPauseMs * (0.5 + options.random.float()),
    // A stack trace for each request would cost more than the request.
    noAsyncTraces: true,
  };
  try {
    Object.assign(settings, await credentials(addresses, options), await tlsOptions(addresses, options));
    return await firstConnection(settings);
  } catch (cause) {
    throw unreachable(servers, cause);
  }
}

/** Tries again while servers accept connections and do not answer in time: everything may be starting on a slow machine. */
async function firstConnection(settings: ConnectionOptions): Promise<NatsConnection> {
  for (let triesLeft = Math.floor(connectTimeoutMs / tryTimeoutMs); ; triesLeft--) {
    try {
      return await connect(settings);
    } catch (cause) {
      if (triesLeft <= 1 || !(cause instanceof NatsError) || !timeouts.includes(cause.code)) throw cause;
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

/** Reads the files itself, so that the error names one that cannot be read. */
async function tlsOptions(addresses: readonly NatsAddress[], { files }: NatsOptions): Promise<ConnectionOptions> {
  const { caFile, certFile, keyFile } = files ?? {};
  if (!addresses.some((address) => address.tls) && caFile === undefined && certFile === undefined) return {};
  const read = async (path: string | undefined) => (path === undefined ? undefined : await readFile(path, 'utf8'));
  const [ca, cert, key] = [await read(caFile), await read(certFile), await read(keyFile)];
  // Proxies may choose the server by this name. The client can send only one.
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
