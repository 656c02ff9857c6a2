import { NatsUnreachable } from './nats-unreachable.ts';

/** A parsed NATS server URL. */
export interface NatsAddress {
  /** `host:port`, without credentials. */
  readonly server: string;
  readonly tls: boolean;
  readonly user?: string;
  readonly pass?: string;
  readonly token?: string;
}

const invalidUrlMessage = 'a NATS server URL must have the form nats://HOST:4222 or tls://USER:PASSWORD@HOST:4222';

/**
 * Parses `nats://host`, `tls://user:password@host:4222` or `nats://token@host`.
 * @throws {NatsUnreachable} for any other input.
 */
export function parseNatsAddress(text: string): NatsAddress {
  try {
    const url = new URL(text.includes('://') ? text : `nats://${text}`);
    if (/^(nats|tls):$/.test(url.protocol) && url.hostname !== '') return toNatsAddress(url);
  } catch (cause) {
    throw new NatsUnreachable(invalidUrlMessage, { cause });
  }
  throw new NatsUnreachable(invalidUrlMessage);
}

function toNatsAddress(url: URL): NatsAddress {
  const name = decodeURIComponent(url.username);
  const pass = decodeURIComponent(url.password);
  return {
    server: `${url.hostname}:${url.port || '4222'}`,
    tls: url.protocol === 'tls:',
    ...(pass !== '' && { user: name, pass }),
    ...(pass === '' && name !== '' && { token: name }),
  };
}
