import { resolve } from 'node:path';
import { parseUrl } from '../../words/parse-url.ts';

/** Where pictures are kept. */
export type StoreAddress = { readonly folder: string } | Bucket;

export interface Bucket {
  /** Without the keys, and without a slash at its end. */
  readonly url: string;
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** Undefined: the one in a host name of Amazon, otherwise `us-east-1`. */
  readonly region: string | undefined;
}

/** @throws {TypeError} whose message does not repeat the text, since that has a secret. */
export function parseStoreAddress(text: string): StoreAddress {
  if (!text.includes('://')) return { folder: resolve(text) };
  const url = parseUrl(text);
  if (!url || !/^https?:$/.test(url.protocol) || !url.username || !url.password || !/^\/([\w.-]+\/?)?$/.test(url.pathname))
    throw new TypeError('is a folder, or a bucket of S3 as https://KEY:SECRET@HOST/BUCKET?region=REGION; write a / in the secret as %2F');
  return {
    url: `${url.origin}${url.pathname}`.replace(/\/$/, ''),
    accessKeyId: decodeURIComponent(url.username),
    secretAccessKey: decodeURIComponent(url.password),
    region: url.searchParams.get('region') ?? undefined,
  };
}

/** For people to read: without the keys. */
export const nameOfStore = (address: StoreAddress): string => ('folder' in address ? address.folder : address.url);
