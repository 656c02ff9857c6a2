import type { IncomingHttpHeaders } from 'node:http';

export interface SignedRequest {
  readonly method: string;
  /** This server's public origin. A signature that was made for another server does not match it. */
  readonly origin: string;
  /** The path and the query, as received. */
  readonly target: string;
  readonly headers: IncomingHttpHeaders;
  readonly body?: Buffer | undefined;
}

/** A signature of either scheme that has not been checked against a key. */
export interface Signature {
  readonly keyId: string;
  readonly bytes: Buffer;
  /** The texts that the sender may have signed. */
  readonly bases: readonly string[];
  /** The names of the signed headers and other components. */
  readonly covered: readonly unknown[];
  /** Milliseconds since the epoch. */
  readonly createdAt: number;
  readonly expiresAt: number;
  readonly digestHeader: 'digest' | 'content-digest';
}

/** The message is meant for the operator of the sending server. */
export class InvalidSignature extends Error {
  override readonly name = 'InvalidSignature';
}

export function requireCovered(covered: readonly unknown[], required: readonly string[]): void {
  const missing = required.filter((name) => !covered.includes(name));
  if (missing.length > 0) throw new InvalidSignature(`The signature must cover ${missing.join(', ')}.`);
  // Repeating a long header would inflate the text to verify.
  if (new Set(covered).size < covered.length) throw new InvalidSignature('The signature lists a header twice.');
}

/** Proxies may rewrite `Host`, so the header counts only if it names this server. If it has no port, the sender or a proxy has omitted it. */
export function signedHosts({ origin, headers }: SignedRequest): string[] {
  const { host, hostname } = new URL(origin);
  return headers.host === hostname && hostname !== host ? [host, hostname] : [host];
}
