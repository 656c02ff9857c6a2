import { limits } from '../../../../config/limits.ts';
import type { Clock } from '../../../../platform/clock.ts';
import { createGuardedClient, RequestRefused, type Destinations, type GetOptions } from '../../../../platform/http/guarded-client.ts';
import { InternetDisabled } from '../../../../platform/http/internet.ts';
import { NonPublicAddress } from '../../../../platform/http/public-agents.ts';
import { isOnSite } from '../link.ts';
import { decodeHtml } from './decode.ts';
import { parseMetadata, type PageMetadata } from './metadata.ts';

export type FetchedPage =
  | { readonly ok: true; readonly metadata: PageMetadata; readonly imageFile: Buffer | undefined }
  | { readonly ok: false; readonly reason: string; readonly isTemporary: boolean };

export interface PageFetcher {
  /** Downloads a page and its image, unless they are on `siteUrl`. Never rejects. */
  fetch(url: URL, siteUrl: string, signal: AbortSignal): Promise<FetchedPage>;
  close(): void;
}

/** It does not name the site, which may be private. Some sites send their metadata only to clients with "bot" in their name. */
const userAgent = 'Mozilla/5.0 (compatible; Starling link preview bot)';

const pageRequest = {
  headers: () => ({ 'user-agent': userAgent, accept: 'text/html, application/xhtml+xml' }),
  contentType: /^(?:text\/html|application\/xhtml\+xml)\b/i,
  bytesMax: limits.previewPageBytesMax,
};

/** Images are often served with a wrong content type, so the encoder decides what they are. */
const imageRequest = {
  headers: () => ({ 'user-agent': userAgent, accept: 'image/webp, image/jpeg, image/png, image/gif' }),
  bytesMax: limits.previewImageBytesMax,
};

export function createPageFetcher(clock: Clock, destinations: Destinations): PageFetcher {
  const client = createGuardedClient(clock, destinations);

  async function fetchPage(url: URL, siteUrl: string, signal: AbortSignal): Promise<FetchedPage> {
    const options = {
      signal,
      timeoutMs: limits.previewTimeoutMs,
      redirectsMax: limits.previewRedirectsMax,
      // Other ports of a public address, including this server's own, may be open to this server but not to the author.
      allowsUrl: (next) => !isOnSite(next, siteUrl) && (next.port === '' || destinations.privateOrigins.includes(next.origin)),
    } satisfies Partial<GetOptions>;
    const page = await client.get(url, { ...options, ...pageRequest });
    if (page.status !== 200) return { ok: false, reason: `HTTP ${page.status}`, isTemporary: page.status >= 500 };
    const metadata = parseMetadata(decodeHtml(page.body, page.headers['content-type'] ?? ''), page.url);
    if (metadata === undefined) return { ok: false, reason: 'the page has no title', isTemporary: false };
    const image = metadata.imageUrl && (await client.get(metadata.imageUrl, { ...options, ...imageRequest }).catch(() => undefined));
    return { ok: true, metadata, imageFile: image?.status === 200 && image.isComplete ? image.body : undefined };
  }

  return {
    fetch: (url, siteUrl, signal) =>
      fetchPage(url, siteUrl, signal).catch((error: NodeJS.ErrnoException) => ({
        ok: false,
        reason: error.code ?? error.message,
        isTemporary: ![RequestRefused, NonPublicAddress, InternetDisabled].some((type) => error instanceof type),
      })),
    close: () => client.close(),
  };
}
