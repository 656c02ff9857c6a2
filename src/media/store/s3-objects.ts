import { Readable } from 'node:stream';
import type { Bucket } from '../../config/addresses/media-store.ts';
import type { Clock } from '../../platform/clock.ts';
import { checksumsOf, type StreamedContent } from './content.ts';
import { fileExtensions, type ByteRange, type LongOperation, type OpenedFile, type StoredFile } from './media-store.ts';
import { createS3Client, readText, S3Failure, type S3Request, type S3Response } from './s3-client.ts';
import { deleteObject, isRefusal, leftMarker, openS3Versions } from './s3-versions.ts';
import { elementText, findElements, parseXml, type XmlNode } from './s3-xml.ts';

/** The objects below a bucket's prefix. Keys must not need escaping. Every method can throw `S3Failure`. */
export interface S3Objects {
  /** The server compares the upload with its checksums. */
  put(key: string, content: Buffer | StreamedContent, type?: string): Promise<void>;
  get(key: string): Promise<StoredFile | undefined>;
  open(key: string): Promise<OpenedFile | undefined>;
  /** Also erases its old versions. Returns false if the bucket does not allow that, and `eraseOldVersions` then reports why. */
  delete(key: string): Promise<boolean>;
  eraseOldVersions(isWanted: (key: string) => Promise<boolean>): Promise<void>;
  list(start?: string): AsyncIterable<{ readonly key: string; readonly bytes: number }>;
  /** The distinct first segments of the keys that contain a slash. */
  listFolders(): AsyncIterable<string>;
}

export function openS3Objects(bucket: Bucket, clock: Clock, operation?: LongOperation, keysPerPage = 1_000): S3Objects {
  const { prefix = '' } = bucket;
  const client = createS3Client(bucket, clock, operation);
  const versions = openS3Versions(client, prefix, keysPerPage);
  const pathOf = (key: string): string => `/${prefix}${key}`;
  const fetchText = (path: string, request?: S3Request) => client.retry(async () => readText(await client.send(path, request)));

  async function fetchRange(key: string, { start, end }: ByteRange): Promise<S3Response> {
    const response = await client.send(pathOf(key), { headers: { range: `bytes=${start}-${end}` } });
    if (response.status === 206 || (start === 0 && sizeOf(response) === end + 1)) return response;
    response.cancel();
    throw new S3Failure('the server ignored a Range header', { isTransient: false });
  }

  /** After a connection failure, the download resumes at the first missing byte. Pass `response` to continue from an open response. */
  function download(key: string, { start, end }: ByteRange, response?: S3Response): Readable {
    async function nextChunk(): Promise<Uint8Array> {
      try {
        response ??= await fetchRange(key, { start, end });
        const chunk = await response.nextChunk();
        if (chunk === undefined) throw new S3Failure('the response ended early', { isTransient: true });
        start += chunk.length;
        return chunk;
      } catch (error) {
        response = undefined;
        throw error;
      }
    }
    const isComplete = () => start > end;
    async function* chunks(): AsyncGenerator<Uint8Array> {
      while (!isComplete()) yield await client.retry(nextChunk);
    }
    return Readable.from(chunks(), { objectMode: false }).once('close', () => isComplete() || response?.cancel());
  }

  async function* listPages(start: string, delimiter?: string): AsyncGenerator<XmlNode> {
    const query = new URLSearchParams({ 'list-type': '2', 'max-keys': String(keysPerPage), ...(delimiter && { delimiter }) });
    if (prefix + start !== '') query.set('prefix', prefix + start);
    for (;;) {
      const [page] = findElements(parseXml(await fetchText(`?${query.toString()}`)), 'ListBucketResult');
      // Any other response would be mistaken for an empty bucket.
      if (!page) throw new S3Failure(`${bucket.url} is not a bucket; add bucket=NAME to its URL`, { isTransient: false });
      yield page;
      const next = elementText('NextContinuationToken', page);
      if (!next) return;
      query.set('continuation-token', next);
    }
  }

  return {
    async put(key, content, type) {
      const { sha256, md5 } = checksumsOf(content);
      const headers = { 'x-amz-content-sha256': sha256, 'content-md5': md5, ...(type && { 'content-type': type }) };
      const payload = Buffer.isBuffer(content) ? { body: content as Uint8Array<ArrayBuffer> } : { file: content };
      await fetchText(pathOf(key), { method: 'PUT', headers, ...payload });
    },
    async get(key) {
      // A GET of one byte, because a response to HEAD cannot say why it failed, or whether the file or the bucket is missing.
      const describe = async (): Promise<StoredFile> => {
        const response = await client.send(pathOf(key), { headers: { range: 'bytes=0-0' } });
        await readText(response);
        const bytes = sizeOf(response);
        return { bytes, type: typeOf(response), read: (range = { start: 0, end: bytes - 1 }) => download(key, range) };
      };
      return client.retry(describe).catch(ignoreMissingKey);
    },
    async open(key) {
      const response = await client.retry(() => client.send(pathOf(key))).catch(ignoreMissingKey);
      if (response === undefined) return undefined;
      const bytes = sizeOf(response);
      if (!Number.isSafeInteger(bytes)) {
        response.cancel();
        throw new S3Failure('the response has no Content-Length', { isTransient: false });
      }
      return { bytes, type: typeOf(response), body: download(key, { start: 0, end: bytes - 1 }, response) };
    },
    async delete(key) {
      if (!leftMarker(await deleteObject(client, pathOf(key)))) return true;
      return versions.eraseOf(key).then(
        () => true,
        (error: unknown) => (isRefusal(error) ? false : Promise.reject(error)),
      );
    },
    eraseOldVersions: (isWanted) => versions.eraseAll(isWanted),
    async *list(start = '') {
      for await (const page of listPages(start))
        for (const entry of findElements(page, 'Contents'))
          yield { key: elementText('Key', entry)?.slice(prefix.length) ?? '', bytes: Number(elementText('Size', entry)) };
    },
    async *listFolders() {
      for await (const page of listPages('', '/'))
        for (const entry of findElements(page, 'CommonPrefixes')) yield elementText('Prefix', entry)?.slice(prefix.length, -1) ?? '';
    },
  };
}

/** The size of the whole object, or NaN if the response does not give it. */
function sizeOf({ headers }: S3Response): number {
  return Number(headers.get('content-range')?.split('/')[1] ?? headers.get('content-length') ?? Number.NaN);
}

function typeOf({ headers }: S3Response): StoredFile['type'] {
  const type = headers.get('content-type') ?? '';
  return Object.hasOwn(fileExtensions, type) ? (type as StoredFile['type']) : 'image/jpeg';
}

/** A missing bucket remains an error, because it does not prove that the file was deleted. */
function ignoreMissingKey(error: unknown): undefined {
  if (error instanceof S3Failure && error.reason === 'NoSuchKey') return undefined;
  throw error;
}
