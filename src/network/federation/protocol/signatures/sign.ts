import { hash, sign, type KeyObject } from 'node:crypto';
import { serializeString } from 'structured-headers';

/** Most servers understand only draft-cavage-http-signatures, which preceded RFC 9421. */
export type SignatureScheme = 'cavage' | 'rfc9421';

export interface Signer {
  readonly keyId: string;
  /** RSA. */
  readonly privateKey: KeyObject;
}

export interface RequestToSign {
  readonly url: URL;
  /** A request with a body is a POST, and any other is a GET. */
  readonly body?: Buffer | undefined;
  readonly now: number;
  /** Further headers to send and sign, with names in lower case. */
  readonly more?: Headers | undefined;
}

type Headers = Record<string, string>;

export function signatureHeaders(scheme: SignatureScheme, signer: Signer, request: RequestToSign): Headers {
  return (scheme === 'cavage' ? cavageHeaders : rfc9421Headers)(signer, request);
}

function cavageHeaders({ keyId, privateKey }: Signer, { url, body, now, more }: RequestToSign): Headers {
  const headers = {
    host: url.host,
    date: new Date(now).toUTCString(),
    ...(body && { digest: `SHA-256=${hash('sha256', body, 'base64')}` }),
    ...more,
  };
  const covered = { '(request-target)': `${body ? 'post' : 'get'} ${url.pathname}${url.search}`, ...headers };
  const names = Object.keys(covered).join(' ');
  return {
    ...headers,
    signature: `keyId="${keyId}",algorithm="rsa-sha256",headers="${names}",signature="${signLines(covered, privateKey)}"`,
  };
}

function rfc9421Headers({ keyId, privateKey }: Signer, { url, body, now, more = {} }: RequestToSign): Headers {
  const digest = body && `sha-256=:${hash('sha256', body, 'base64')}:`;
  const covered = {
    '"@method"': body ? 'POST' : 'GET',
    '"@target-uri"': url.origin + url.pathname + url.search,
    ...(digest && { '"content-digest"': digest }),
    ...Object.fromEntries(Object.entries(more).map(([name, value]) => [`"${name}"`, value])),
  };
  const input = `(${Object.keys(covered).join(' ')});created=${Math.floor(now / 1_000)};keyid=${serializeString(keyId)};alg="rsa-v1_5-sha256"`;
  return {
    date: new Date(now).toUTCString(),
    ...(digest && { 'content-digest': digest }),
    ...more,
    'signature-input': `sig1=${input}`,
    signature: `sig1=:${signLines({ ...covered, '"@signature-params"': input }, privateKey)}:`,
  };
}

function signLines(components: Headers, privateKey: KeyObject): string {
  const lines = Object.entries(components).map(([name, value]) => `${name}: ${value}`);
  return sign('sha256', Buffer.from(lines.join('\n')), privateKey).toString('base64');
}
