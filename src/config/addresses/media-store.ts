import { resolve } from 'node:path';
import { parseUrl } from '../../text/parse-url.ts';

/** The location of the media store. */
export type StoreAddress = { readonly folder: string } | Bucket;

export interface Bucket {
  /** The bucket's URL, without credentials or a trailing slash. */
  readonly url: string;
  /** The prefix of every object key. It ends with a slash. */
  readonly prefix?: string;
  /** Both are missing if the credentials come from the AWS environment, such as an IAM role. */
  readonly accessKeyId?: string;
  readonly secretAccessKey?: string;
  /** Defaults to the region in an AWS host name, or else to `us-east-1`. */
  readonly region: string | undefined;
}

/** @throws {TypeError} whose message omits the URL, because the URL contains a secret. */
export function parseStoreAddress(text: string): StoreAddress {
  if (!text.includes('://')) return { folder: resolve(text) };
  const url = parseUrl(text);
  // This must be explicit, or a forgotten key would send the machine's own session token to any provider.
  const usesAws = url?.searchParams.get('credentials') === 'aws';
  const hasOneSource = usesAws ? !url.username && !url.password : url?.username && url.password;
  if (!url || !/^https?:$/.test(url.protocol) || !hasOneSource || !/^(\/[\w.-]+)*\/?$/.test(url.pathname))
    throw new TypeError(
      'expected a directory or an S3 URL: https://KEY:SECRET@HOST/BUCKET?region=REGION; write a / in the secret as %2F. For an IAM role, leave out the key, and add &credentials=aws',
    );
  const segments = url.pathname.split('/').filter((segment) => segment !== '');
  const prefix = segments.splice(bucketDepth(url, segments));
  return {
    url: [url.origin, ...segments].join('/'),
    ...(prefix.length > 0 && { prefix: `${prefix.join('/')}/` }),
    ...(!usesAws && { accessKeyId: decodeURIComponent(url.username), secretAccessKey: decodeURIComponent(url.password) }),
    region: url.searchParams.get('region') ?? undefined,
  };
}

/** How many segments of the path lead to the bucket. The rest are a prefix. */
function bucketDepth({ hostname, searchParams }: URL, segments: readonly string[]): number {
  const name = searchParams.get('bucket');
  if (name === null) return /^[^.]+\.s3[.-]([\w.-]+\.)?amazonaws\.com$/.test(hostname) ? 0 : 1;
  if (hostname.startsWith(`${name}.`)) return 0;
  if (segments.includes(name)) return segments.lastIndexOf(name) + 1;
  throw new TypeError('bucket=NAME must match a segment of the path or the beginning of the host name');
}

/** The address without its credentials, for messages. */
export function nameOfStore(address: StoreAddress): string {
  if ('folder' in address) return address.folder;
  return address.prefix ? `${address.url}/${address.prefix}` : address.url;
}
