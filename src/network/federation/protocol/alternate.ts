import { parseUrl } from '../../../text/parse-url.ts';
import type { FederationClient } from './client.ts';
import { hasType, uriOf, type Document } from './document.ts';
import { FetchFailed } from './fetch-failed.ts';
import { hasRelation, readLinkHeader, readLinkTags } from './links.ts';

/**
 * Like `fetchDocument`, for a URL from a browser's address bar. A web page can name its object with `rel="alternate"`. So does a NodeBB topic,
 * whose own document is a collection.
 * @throws {FetchFailed}
 */
export async function fetchDocumentOfPage(client: FederationClient, url: string): Promise<Document & { readonly id: string }> {
  const document = await client.fetchDocument(url).catch((error: unknown) => {
    if (!(error instanceof FetchFailed && error.kind === 'refused')) throw error;
  });
  if (document && !hasType(document, 'Collection', 'OrderedCollection', 'CollectionPage', 'OrderedCollectionPage')) return document;
  const page = await client.fetchPage(url);
  const isHtml = /^(?:text\/html|application\/xhtml)/i.test(page.headers['content-type'] ?? '');
  const link = [...readLinkHeader(String(page.headers['link'] ?? '')), ...(isHtml ? readLinkTags(page.body.toString()) : [])].find(
    (each) => hasRelation(each, 'alternate') && /^application\/(?:activity\+json|ld\+json.*activitystreams)/i.test(each['type'] ?? ''),
  );
  const uri = link?.['href'] && uriOf(parseUrl(link['href'], page.url)?.href);
  if (!uri) throw new FetchFailed('refused', 'the page names no ActivityPub object');
  return client.fetchDocument(uri);
}
