import { hash, verify, type KeyObject } from 'node:crypto';
import { limits } from '../../../../config/limits.ts';
import { isUri } from '../document.ts';
import { parseCavage } from './cavage.ts';
import { parseRfc9421 } from './rfc9421.ts';
import { InvalidSignature, type Signature, type SignedRequest } from './signature.ts';

/**
 * Checks everything that needs no key: the covered headers, the date and the digest of the body.
 * @throws {InvalidSignature}
 */
export function readSignature(request: SignedRequest, now: number): Signature {
  const { headers, body } = request;
  if (headers['signature'] === undefined) throw new InvalidSignature('The request has no Signature header.');
  const signature = headers['signature-input'] === undefined ? parseCavage(request) : parseRfc9421(request);
  if (!isUri(signature.keyId)) throw new InvalidSignature('The key id must be a URL.');

  const skewMs = limits.federationClockSkewMsMax;
  const isCurrent = Math.abs(now - signature.createdAt) <= skewMs && now <= signature.expiresAt + skewMs;
  if (!isCurrent) throw new InvalidSignature(`The signature is not valid at ${new Date(now).toISOString()}. Check the sender's clock.`);
  if (body && !matchesDigest(String(headers[signature.digestHeader]), body))
    throw new InvalidSignature(`The ${signature.digestHeader} header does not contain the SHA-256 or SHA-512 hash of the body.`);
  return signature;
}

function matchesDigest(header: string, body: Buffer): boolean {
  const [, bits, expected] = /(?:^|,) ?sha-(256|512)=:?([\w+/=]+)/i.exec(header) ?? [];
  return bits !== undefined && hash(`sha${bits}`, body, 'base64') === expected;
}

export function isSignedWith({ bases, bytes }: Signature, key: KeyObject): boolean {
  const algorithm = key.asymmetricKeyType === 'rsa' ? 'sha256' : null;
  return bases.some((base) => verify(algorithm, Buffer.from(base, 'latin1'), key, bytes));
}
