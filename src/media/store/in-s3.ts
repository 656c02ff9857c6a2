import { createHash } from 'node:crypto';
import { readFile, rm } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { AwsClient } from 'aws4fetch';
import type { Clock } from '../../clock.ts';
import { limits } from '../../limits.ts';
import type { Bucket } from './address.ts';
import { checkKey, isMediaKey, MediaStoreUnavailable, typeOfContent } from './media-store.ts';
import type { MediaStore } from './media-store.ts';

/** Objects in a bucket of S3, which stays private: gateways serve them. `keysPerPage`: of a list. */
export function openS3Store({ url, ...keys }: Bucket, clock: Clock, keysPerPage = 1_000): MediaStore {
  // Its ten retries could wait for most of a minute.
  const client = new AwsClient({ ...keys, service: 's3', retries: 2 });

  /** The time-out ends with the headers: a body goes as fast as our client takes it. */
  async function ask(path: string, request: RequestInit, mayLack = false): Promise<Response> {
    const waiting = new AbortController();
    const cancel = clock.after(limits.mediaStoreMs, () => waiting.abort(new Error('no answer in time')));
    try {
      const response = await client.fetch(`${url}${path}`, { ...request, redirect: 'manual', signal: waiting.signal });
      if (response.ok || (mayLack && response.status === 404)) return response;
      throw new Error(`status ${response.status} ${textOf('Code', await response.text()) ?? ''}`.trim());
    } catch (cause) {
      return fail(cause);
    } finally {
      cancel();
    }
  }
  const askForText = async (...request: Parameters<typeof ask>) => (await ask(...request)).text().catch(fail);

  async function* read(path: string, headers: Record<string, string>) {
    const { body } = await ask(path, { headers });
    try {
      yield* body!;
    } catch (cause) {
      fail(cause);
    }
  }

  return {
    async put(key, path) {
      const body = await readFile(path);
      const headers = { 'content-type': typeOfContent(body), 'x-amz-content-sha256': createHash('sha256').update(body).digest('hex') };
      await askForText(`/${checkKey(key)}`, { method: 'PUT', body, headers });
      await rm(path);
    },
    async get(key) {
      const { ok, headers } = await ask(`/${checkKey(key)}`, { method: 'HEAD' }, true);
      // A bucket that is missing says nothing about its files.
      if (!ok) return void (await ask('', { method: 'HEAD' }));
      return {
        bytes: Number(headers.get('content-length')),
        type: headers.get('content-type') === 'image/webp' ? 'image/webp' : 'image/jpeg',
        read: (range) => Readable.from(read(`/${key}`, range ? { range: `bytes=${range.start}-${range.end}` } : {}), { objectMode: false }),
      };
    },
    async delete(key) {
      const code = textOf('Code', await askForText(`/${checkKey(key)}`, { method: 'DELETE' }, true));
      if (code === 'NoSuchBucket') fail(new Error(code));
    },
    async *list() {
      for (let from = ''; ;) {
        const page = await askForText(`?list-type=2&max-keys=${keysPerPage}${from}`, {});
        for (const entry of page.split('<Contents>').slice(1)) {
          const key = textOf('Key', entry) ?? '';
          if (isMediaKey(key)) yield { key, bytes: Number(textOf('Size', entry)) };
        }
        const next = textOf('NextContinuationToken', page);
        if (!next) return;
        from = `&continuation-token=${encodeURIComponent(next)}`;
      }
    },
  };
}

/** Enough of XML for our keys, in which nothing is escaped. */
function textOf(element: string, xml: string): string | undefined {
  return new RegExp(`<${element}>([^<]*)<`).exec(xml)?.[1];
}

function fail(cause: unknown): never {
  const { message } = ((cause as Error).cause ?? cause) as Error;
  throw new MediaStoreUnavailable(`S3: ${message}`, { cause });
}
