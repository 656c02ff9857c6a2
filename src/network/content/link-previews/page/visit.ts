import { limits } from '../../../../config/limits.ts';
import type { Clock } from '../../../../platform/clock.ts';
import type { GetOptions, GuardedClient, GuardedResponse } from '../../../../platform/http/guarded-client.ts';

export type Visit = (url: URL, request: VisitRequest) => Promise<GuardedResponse>;

interface VisitRequest extends Pick<GetOptions, 'bytesMax' | 'contentType'> {
  readonly accept: string;
}

/** It does not name the site, which may be private. Some sites send their metadata only to clients with "bot" in their name. */
const userAgent = 'Mozilla/5.0 (compatible; Starling link preview bot)';

/**
 * Starts a series of requests that share one timeout and one limit on redirects, in which each further request counts as a redirect.
 * Some sites redirect until they receive their cookie, so cookies go back to the origin that set them, until the series ends.
 */
export function startVisit(client: GuardedClient, clock: Clock, options: Pick<GetOptions, 'signal' | 'allowsUrl'>): Visit {
  const deadline = clock.monotonicMs() + limits.previewTimeoutMs;
  const cookiesByOrigin = new Map<string, ReadonlyMap<string, string>>();
  let responses = 0;

  return (first, { accept, ...request }) =>
    client.get(first, {
      ...options,
      ...request,
      timeoutMs: Math.max(0, Math.ceil(deadline - clock.monotonicMs())),
      redirectsMax: limits.previewRedirectsMax - responses,
      headers({ origin }) {
        const cookie = formatCookies(cookiesByOrigin.get(origin));
        return { 'user-agent': userAgent, accept, ...(cookie && { cookie }) };
      },
      onHeaders({ origin }, { 'set-cookie': lines = [] }) {
        responses += 1;
        const cookies = new Map(cookiesByOrigin.get(origin));
        for (const [pair = ''] of lines.map((line) => line.split(';', 1))) cookies.set(pair.split('=', 1)[0]!, pair);
        if (formatCookies(cookies).length <= limits.previewCookieBytesMax) cookiesByOrigin.set(origin, cookies);
      },
    });
}

const formatCookies = (cookies: ReadonlyMap<string, string> | undefined): string => [...(cookies?.values() ?? [])].join('; ');
