import { decodeBuffer } from 'encoding-sniffer';

/** The HTML standard requires the declaration within 1,024 bytes, but many pages have it later. */
const prescanBytes = 16 * 1024;

/** Chooses the encoding as browsers do: by byte order mark, header or `<meta>`. The default is UTF-8. */
export function decodeHtml(bytes: Buffer, contentType: string): string {
  const [, transportLayerEncodingLabel = ''] = /charset=["']?([\w-]+)/i.exec(contentType) ?? [];
  return decodeBuffer(bytes, { transportLayerEncodingLabel, defaultEncoding: 'utf-8', maxBytes: prescanBytes });
}
