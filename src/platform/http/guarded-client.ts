import {
  request as requestPlain,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type OutgoingHttpHeaders,
  type RequestOptions,
} from 'node:http';
import { request as requestSecure } from 'node:https';
import type { Clock } from '../clock.ts';
import type { Internet } from './internet.ts';
import { parseUrl } from '../../text/parse-url.ts';
import { createAgents, createPublicAgents } from './public-agents.ts';
import { acceptedEncodings, readBody, type Body } from './read-body.ts';

/**
 * The client for every URL that a user or another server can choose. It prevents server-side request forgery: no request leads into the
 * operator's private network, and none is unbounded in size, time or redirects.
 *
 * Both methods throw `NonPublicAddress`, `RequestRefused`, `RequestTimedOut`, the signal's reason, or a network error.
 */
export interface GuardedClient {
  get(url: URL, options: GetOptions): Promise<GuardedResponse>;
  /** Does not follow redirects. */
  post(url: URL, body: Buffer, options: GuardedOptions): Promise<GuardedResponse>;
  close(): void;
}

/** What a client can connect to. */
export interface Destinations {
  readonly internet: Internet;
  /** Origins that the operator trusts. They may have any address, and the operating system resolves their names. */
  readonly privateOrigins: readonly string[];
}

export interface GuardedOptions {
  /** Called again after a redirect, because a signature or a credential is valid for only one URL. */
  readonly headers: (url: URL) => OutgoingHttpHeaders;
  readonly bytesMax: number;
  /** Covers name resolution, all redirects and the body. */
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

export interface GetOptions extends GuardedOptions {
  readonly redirectsMax: number;
  /** A further condition for the first URL and every redirect, such as requiring HTTPS. */
  readonly allowsUrl?: (url: URL) => boolean;
  /** A pattern for `Content-Type`. Other responses are refused without downloading them. */
  readonly contentType?: RegExp;
  /** Called for every response, including redirects. */
  readonly onHeaders?: (url: URL, headers: IncomingHttpHeaders) => void;
  /** Receives the body of a successful response, and `body` stays empty for any status. If it rejects, the response is incomplete. */
  readonly onChunk?: (chunk: Buffer) => Promise<void>;
}

export interface GuardedResponse extends Body {
  /** After all redirects. */
  readonly url: URL;
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
}

/** The request broke one of the client's rules, so retrying it is pointless. */
export class RequestRefused extends Error {
  override readonly name = 'RequestRefused';
}

export class RequestTimedOut extends Error {
  override readonly name = 'RequestTimedOut';
}

/** Node's default of 16 KiB is too small for the security policies of some sites. */
export const responseHeaderBytesMax = 128 * 1024;

const redirectStatuses = new Set([301, 302, 303, 307, 308]);

export function createGuardedClient(clock: Clock, { internet, privateOrigins }: Destinations): GuardedClient {
  const [publicAgents, privateAgents] = [createPublicAgents(internet), createAgents()];

  function send(url: URL, options: RequestOptions, signal: AbortSignal, body?: Buffer): Promise<IncomingMessage> {
    signal.throwIfAborted();
    if (!/^https?:$/.test(url.protocol) || url.username !== '' || url.password !== '')
      throw new RequestRefused('only HTTP and HTTPS URLs without credentials are allowed');
    const { plain, secure } = privateOrigins.includes(url.origin) ? privateAgents : publicAgents;
    return new Promise((resolve, reject) => {
      const [start, agent] = url.protocol === 'https:' ? [requestSecure, secure] : [requestPlain, plain];
      const request = start(url, { ...options, agent, maxHeaderSize: responseHeaderBytesMax });
      // A request that is still waiting for the resolver would not report that it was aborted.
      signal.addEventListener('abort', () => {
        reject(signal.reason as Error);
        request.destroy(signal.reason as Error);
      });
      let hasResponse = false;
      request.on('response', (response) => {
        hasResponse = true;
        resolve(response);
      });
      request.on('error', (error: NodeJS.ErrnoException) => {
        // A server may close an idle connection just as we reuse it. snac2 closes each one without announcing it.
        const wasStale = request.reusedSocket && !hasResponse && !signal.aborted && ['ECONNRESET', 'EPIPE'].includes(error.code ?? '');
        if (wasStale) resolve(send(url, options, signal, body));
        else reject(error);
      });
      request.on('close', () => reject(new Error('the connection closed without a response')));
      request.end(body);
    });
  }

  async function follow(first: URL, options: GetOptions, signal: AbortSignal): Promise<GuardedResponse> {
    let url = first;
    for (let redirects = 0; redirects <= options.redirectsMax; redirects += 1) {
      if (options.allowsUrl?.(url) === false) throw new RequestRefused('the URL is not allowed');
      const response = await send(url, { headers: { 'accept-encoding': acceptedEncodings, ...options.headers(url) } }, signal);
      options.onHeaders?.(url, response.headers);
      const { location } = response.headers;
      if (location === undefined || !redirectStatuses.has(response.statusCode!)) return read(url, response, options);
      response.destroy();
      url = resolveRedirect(location, url);
    }
    throw new RequestRefused('too many redirects');
  }

  async function withTimeout(
    { timeoutMs, signal }: GuardedOptions,
    run: (signal: AbortSignal) => Promise<GuardedResponse>,
  ): Promise<GuardedResponse> {
    signal.throwIfAborted();
    // A signal from `AbortSignal.any` would stay in memory for as long as it has a listener.
    const request = new AbortController();
    const abort = (): void => request.abort(signal.reason);
    signal.addEventListener('abort', abort);
    const cancel = clock.after(timeoutMs, () => request.abort(new RequestTimedOut(`no response within ${timeoutMs / 1_000} s`)));
    try {
      return await run(request.signal);
    } finally {
      cancel();
      signal.removeEventListener('abort', abort);
    }
  }

  return {
    get: (url, options) => withTimeout(options, (signal) => follow(url, options, signal)),
    post: (url, body, options) =>
      withTimeout(options, async (signal) =>
        read(url, await send(url, { method: 'POST', headers: options.headers(url) }, signal, body), options),
      ),
    close() {
      for (const agent of [publicAgents, privateAgents].flatMap(({ plain, secure }) => [plain, secure])) agent.destroy();
    },
  };
}

async function read(
  url: URL,
  response: IncomingMessage,
  { bytesMax, contentType, onChunk }: Pick<GetOptions, 'bytesMax' | 'contentType' | 'onChunk'>,
): Promise<GuardedResponse> {
  const { statusCode: status = 0, headers } = response;
  if (status < 300 && contentType?.test(headers['content-type'] ?? '') === false) {
    response.destroy();
    throw new RequestRefused('the response has an unsupported content type');
  }
  const body = onChunk && status >= 300 ? readBody(response, 0) : readBody(response, bytesMax, onChunk);
  return { url, status, headers, ...(await body) };
}

function resolveRedirect(location: string, base: URL): URL {
  // Node decodes headers as Latin-1, but servers that do not escape their URLs send UTF-8.
  const url = parseUrl(Buffer.from(location, 'latin1').toString(), base);
  if (url === undefined) throw new RequestRefused('the redirect has an invalid URL');
  return url;
}
