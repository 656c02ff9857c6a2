import { limits } from '../../../../config/limits.ts';
import type { Clock } from '../../../../platform/clock.ts';
import { createGuardedClient, RequestRefused, type Destinations } from '../../../../platform/http/guarded-client.ts';
import { InternetDisabled } from '../../../../platform/http/internet.ts';
import { NonPublicAddress } from '../../../../platform/http/public-agents.ts';
import { parseRetryAfter } from '../../../instance/delivery/retry-after.ts';
import { isOnSite } from '../link.ts';
import { decodeHtml } from './decode.ts';
import { parsePage, withOembed, type PageMetadata } from './metadata.ts';
import { startVisit, type Visit } from './visit.ts';

export type FetchedPage = (Found & { readonly imageFile: Buffer | undefined }) | Failure;

interface Found {
  readonly ok: true;
  readonly metadata: PageMetadata;
}

interface Failure {
  readonly ok: false;
  readonly reason: string;
  readonly isTemporary: boolean;
  readonly retryAfterMs?: number;
}

export interface PageFetcher {
  /** Downloads a page and its image, unless they are on `siteUrl`. Never rejects. */
  fetch(url: URL, siteUrl: string, signal: AbortSignal): Promise<FetchedPage>;
  close(): void;
}

const pageRequest = { accept: 'text/html, application/xhtml+xml', contentType: /^(?:text\/html|application\/xhtml\+xml)\b/i };
const oembedRequest = { accept: 'application/json', bytesMax: limits.previewOembedBytesMax };
/** Images are often served with a wrong content type, so the encoder decides what they are. */
const imageRequest = { accept: 'image/webp, image/jpeg, image/png, image/gif', bytesMax: limits.previewImageBytesMax };

export function createPageFetcher(clock: Clock, destinations: Destinations, { skipsImages = false } = {}): PageFetcher {
  const client = createGuardedClient(clock, destinations);

  async function fetchPage(url: URL, siteUrl: string, signal: AbortSignal): Promise<FetchedPage> {
    const options = {
      signal,
      // Other ports of a public address, including this server's own, may be open to this server but not to the author.
      allowsUrl: (next: URL) => !isOnSite(next, siteUrl) && (next.port === '' || destinations.privateOrigins.includes(next.origin)),
    };
    const page = await fetchMetadata(startVisit(client, clock, options), url, limits.previewPageBytesMax);
    if (!page.ok) return page;
    const { metadata } = page;
    if (skipsImages) return { ok: true, metadata, imageFile: undefined };
    const image = metadata.imageUrl && (await startVisit(client, clock, options)(metadata.imageUrl, imageRequest).catch(() => undefined));
    return { ok: true, metadata, imageFile: image?.status === 200 && image.isComplete ? image.body : undefined };
  }

  async function fetchMetadata(visit: Visit, url: URL, bytesMax: number): Promise<Found | Failure> {
    const { status, headers, body, url: pageUrl } = await visit(url, { ...pageRequest, bytesMax });
    if (status !== 200) {
      const retryAfterMs = parseRetryAfter(headers['retry-after'], clock.now());
      return { ok: false, reason: `HTTP ${status}`, isTemporary: status >= 500 || status === 429, retryAfterMs };
    }
    const page = parsePage(decodeHtml(body, headers['content-type'] ?? ''), pageUrl);
    if (page.refreshUrl) return fetchMetadata(visit, page.refreshUrl, bytesMax - body.length);
    const oembed = page.oembedUrl && (await visit(page.oembedUrl, oembedRequest).catch(() => undefined));
    const metadata = oembed?.status === 200 ? withOembed(page.metadata, oembed.body.toString(), oembed.url) : page.metadata;
    return metadata.title === '' ? { ok: false, reason: 'the page has no title', isTemporary: false } : { ok: true, metadata };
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
