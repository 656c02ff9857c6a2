import { limits } from '../../../config/limits.ts';
import { mayHaveLink } from '../../../text/links.ts';
import { parseUrl } from '../../../text/parse-url.ts';
import { textParts } from '../../../text/text-parts.ts';

export interface Content {
  readonly text: string;
  readonly details?: { readonly media?: unknown; readonly quote?: unknown };
}

/** Returns the first link to another site. As on Mastodon, attachments and quotes take the place of a preview. */
export function findPreviewLink({ text, details }: Content, siteUrl: string): URL | undefined {
  if (!mayHaveLink.test(text) || details?.media || details?.quote) return undefined;
  return textParts(text)
    .flatMap((part) => (part.type === 'link' ? (parseUrl(part.href) ?? []) : []))
    .find((url) => url.href.length <= limits.previewUrlLengthMax && !isOnSite(url, siteUrl));
}

/** A preview of this site's own page would be a copy of a post or profile that ignores blocks and outlives its deletion. */
export function isOnSite({ host, pathname }: URL, siteUrl: string): boolean {
  const site = parseUrl(`${siteUrl}/`);
  return host === site?.host && `${pathname}/`.startsWith(site.pathname);
}
