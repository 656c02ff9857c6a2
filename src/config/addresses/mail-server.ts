import { parseUrl } from '../../text/parse-url.ts';
import { parseEmailAddress } from './mail-address.ts';

/** The SMTP server for outgoing email. Never log this object: it may contain a password. */
export interface MailServer {
  readonly host: string;
  readonly port: number;
  readonly tls: 'implicit' | 'starttls' | 'none';
  readonly auth: { readonly user: string; readonly pass: string } | undefined;
  readonly from: string;
  /** Overrides the host name that is sent with EHLO. */
  readonly helo: string | undefined;
  /** The timeout for sending one email. */
  readonly timeoutMs: number;
}

const formatHint =
  'must look like smtp://USER:PASSWORD@HOST:587?from=hello@example.org, or smtps://…; in a password write / ? # % as %2F %3F %23 %25';
const [timeoutSeconds, timeoutSecondsMax] = [30, 600];

/** @throws {Error} whose message omits the URL, because the URL may contain a password. */
export function parseMailServer(text: string): MailServer {
  // A plus sign is part of the sender's address, not an encoded space.
  const url = parseUrl(text.replaceAll('+', '%2B'));
  if (!url || !/^smtps?:$/.test(url.protocol) || !url.hostname || url.pathname.length > 1 || url.hash) throw new Error(formatHint);
  const { from: sender, tls, helo, timeout = timeoutSeconds, ...unknown } = Object.fromEntries(url.searchParams);
  if (Object.keys(unknown).length > 0) throw new Error('the only supported query parameters are from, tls, helo and timeout');
  if (helo !== undefined && !/^[a-z\d][a-z\d.-]{0,252}$/i.test(helo))
    throw new Error('helo must be a host name, such as social.example.org');

  const auth = url.username ? { user: decode(url.username), pass: decode(url.password) } : undefined;
  const from = parseEmailAddress(sender ?? auth?.user ?? '');
  if (from === undefined) throw new Error('the sender address is missing or invalid: add ?from=hello@example.org');
  const seconds = Number(timeout);
  if (!(seconds >= 1 && seconds <= timeoutSecondsMax)) throw new Error(`timeout must be 1 to ${timeoutSecondsMax} seconds`);
  const isImplicit = url.protocol === 'smtps:';
  if (tls !== undefined && (isImplicit || !/^(?:true|false)$/.test(tls)))
    throw new Error('tls must be true or false, and applies only to smtp://');

  const host = url.hostname.toLowerCase().replace(/^\[|\]$/g, '');
  // A mail server on the same machine usually has a self-signed certificate.
  const isPlaintext = tls === undefined ? /^(?:localhost|127(?:\.\d+){3}|::1)$/.test(host) : tls === 'false';
  const port = Number(url.port || (isImplicit ? 465 : 587));
  return { host, port, tls: isImplicit ? 'implicit' : isPlaintext ? 'none' : 'starttls', auth, from, helo, timeoutMs: seconds * 1_000 };
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw new Error(formatHint);
  }
}
