import { httpbis } from 'http-message-signatures';
import { isInnerList, parseDictionary, serializeInnerList, serializeItem } from 'structured-headers';
import { InvalidSignature, requireCovered, signedHosts, type Signature, type SignedRequest } from './signature.ts';

const malformed = 'The Signature or Signature-Input header does not follow RFC 9421.';

/**
 * Parses the first signature of a request. The library's own verifier is not used, because it reads the system clock.
 * @throws {InvalidSignature}
 */
export function parseRfc9421(request: SignedRequest): Signature {
  try {
    return parse(request);
  } catch (cause) {
    throw cause instanceof InvalidSignature ? cause : new InvalidSignature(malformed, { cause });
  }
}

function parse(request: SignedRequest): Signature {
  const { method, origin, target, headers, body } = request;
  const [label = '', input] = [...parseDictionary(String(headers['signature-input']))][0] ?? [];
  const bytes = parseDictionary(String(headers['signature'])).get(label)?.[0];
  if (input === undefined || !isInnerList(input) || !(bytes instanceof ArrayBuffer)) throw new InvalidSignature(malformed);

  const [components, parameters] = input;
  const [keyId, created, expires] = ['keyid', 'created', 'expires'].map((name) => parameters.get(name));
  if (typeof keyId !== 'string' || typeof created !== 'number') throw new InvalidSignature('The signature needs "keyid" and "created".');
  // With parameters, a component may cover only part of its header.
  if (components.some(([, options]) => options.size > 0)) throw new InvalidSignature('Component parameters are not supported.');

  const covered = components.map(([name]) => name);
  const destination = covered.includes('@path') && covered.includes('@authority') ? [] : ['@target-uri'];
  requireCovered(covered, ['@method', ...destination, ...(body ? ['content-digest'] : [])]);

  const bases = signedHosts(request).map((host) => {
    const message = { method, url: origin + target, headers: { ...(headers as Record<string, string>), host } };
    const lines = httpbis.createSignatureBase({ fields: components.map((component) => serializeItem(component)) }, message);
    return httpbis.formatSignatureBase([...lines, ['"@signature-params"', [serializeInnerList(input)]]]);
  });
  return {
    keyId,
    bytes: Buffer.from(bytes),
    bases,
    covered,
    createdAt: created * 1_000,
    expiresAt: typeof expires === 'number' ? expires * 1_000 : Infinity,
    digestHeader: 'content-digest',
  };
}
