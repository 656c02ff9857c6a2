import { parseUrl } from '../../text/parse-url.ts';
import { readAddress } from './mail-address.ts';

/** The SMTP server that takes all mails. It may have a password, so it is never shown. */
export interface MailServer {
  readonly host: string;
  readonly port: number;
  readonly tls: 'implicit' | 'starttls' | 'none';
  readonly auth: { readonly user: string; readonly pass: string } | undefined;
  readonly from: string;
  /** Overrides the host name that is sent with EHLO. */
  readonly helo: string | undefined;
  /** For one whole mail. */
  readonly timeoutMs: number;
}

const form =
  'must look like smtp://USER:PASSWORD@HOST:587?from=hello@example.org, or smtps://…; in a password write / ? # % as %2F %3F %23 %25';
const [timeoutSeconds, timeoutSecondsMax] = [30, 600];

/** @throws {Error} that repeats nothing of the text. */
export function parseMailServer(text: string): MailServer {
  // A plus belongs to the sender's address, and is no space.
  const url = parseUrl(text.replaceAll('+', '%2B'));
  if (!url || !/^smtps?:$/.test(url.protocol) || !url.hostname || url.pathname.length > 1 || url.hash) throw new Error(form);
  const { from: sender, tls, helo, timeout = timeoutSeconds, ...unknown } = Object.fromEntries(url.searchParams);
  if (Object.keys(unknown).length > 0) throw new Error('knows only from, tls, helo and timeout behind the ?');
  if (helo !== undefined && !/^[a-z\d][a-z\d.-]{0,252}$/i.test(helo))
    throw new Error('helo must be a host name, such as social.example.org');

  const auth = url.username ? { user: decoded(url.username), pass: decoded(url.password) } : undefined;
  const from = readAddress(sender ?? auth?.user ?? '');
  if (from === undefined) throw new Error('needs the address that mails come from: end it with ?from=hello@example.org');
  const seconds = Number(timeout);
  if (!(seconds >= 1 && seconds <= timeoutSecondsMax)) throw new Error(`timeout must be 1 to ${timeoutSecondsMax} seconds`);
  const isImplicit = url.protocol === 'smtps:';
  if (tls !== undefined && (isImplicit || !/^(?:true|false)$/.test(tls)))
    throw new Error('tls must be true or false, and is for smtp:// alone');

  const host = url.hostname.toLowerCase().replace(/^\[|\]$/g, '');
  // Servers on the same machine mostly have a certificate that nobody vouches for.
  const isInClear = tls === undefined ? /^(?:localhost|127(?:\.\d+){3}|::1)$/.test(host) : tls === 'false';
  const port = Number(url.port || (isImplicit ? 465 : 587));
  return { host, port, tls: isImplicit ? 'implicit' : isInClear ? 'none' : 'starttls', auth, from, helo, timeoutMs: seconds * 1_000 };
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw new Error(form);
  }
}
