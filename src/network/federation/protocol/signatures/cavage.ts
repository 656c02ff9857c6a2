import { InvalidSignature, requireCovered, signedHosts, type Signature, type SignedRequest } from './signature.ts';

const parameterPattern = /\s*(\w+)=(?:"([^"]*)"|([\d.]+))\s*(?:,|$)/gy;

/**
 * Parses a signature of draft-cavage-http-signatures-12. Its `algorithm` is ignored: servers disagree about the names, so the key decides.
 * @throws {InvalidSignature}
 */
export function parseCavage(request: SignedRequest): Signature {
  const { method, target, headers, body } = request;
  const matches = String(headers['signature'])
    .replace(/^Signature /, '')
    .matchAll(parameterPattern);
  const parameters = new Map(Array.from(matches, ([, name, text, number]) => [name, text ?? number]));
  const [keyId, encoded] = [parameters.get('keyId'), parameters.get('signature')];
  if (!keyId || !encoded) throw new InvalidSignature('The Signature header needs "keyId" and "signature".');

  const covered = (parameters.get('headers') ?? '').toLowerCase().trim().split(/ +/);
  const hasCreated = covered.includes('(created)');
  requireCovered(covered, ['(request-target)', 'host', ...(hasCreated ? [] : ['date']), ...(body ? ['digest'] : [])]);

  function valueOf(name: string, path: string, host: string): string {
    if (name === '(request-target)') return `${method.toLowerCase()} ${path}`;
    if (name === 'host') return host;
    const value = name === '(created)' || name === '(expires)' ? parameters.get(name.slice(1, -1)) : headers[name];
    if (typeof value !== 'string') throw new InvalidSignature('A signed header is missing from the request.');
    return value;
  }

  // Older versions of Mastodon sign the path without its query.
  const paths = new Set([target, target.split('?', 1)[0]!]);
  return {
    keyId,
    bytes: Buffer.from(encoded, 'base64'),
    bases: signedHosts(request).flatMap((host) =>
      Array.from(paths, (path) => covered.map((name) => `${name}: ${valueOf(name, path, host)}`).join('\n')),
    ),
    covered,
    createdAt: hasCreated ? Number(parameters.get('created')) * 1_000 : Date.parse(headers.date ?? ''),
    expiresAt: Number(parameters.get('expires') ?? Infinity) * 1_000,
    digestHeader: 'digest',
  };
}
