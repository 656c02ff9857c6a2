import { hash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join, relative } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { parseStoreAddress } from '../../src/config/addresses/media-store.ts';
import { limits } from '../../src/config/limits.ts';
import { systemClock, type Clock } from '../../src/platform/clock.ts';

/** `drop` carries the request out, and loses its response. */
export type Fault = 'refuse' | 'stall' | 'drop';

export interface BucketRequest {
  readonly method: 'GET' | 'PUT' | 'DELETE' | 'LIST';
  /** The prefix of a listing. */
  readonly key: string;
}

/**
 * Serves a folder as an S3 bucket that fails on cue. Like a bucket with a lock, it requires a checksum with each upload. With its `clock`,
 * timeouts and the pauses between retries take no real time.
 */
export async function serveAsBucket(folder: string) {
  const [timeouts, stalled] = [new Set<() => void>(), new Set<ServerResponse>()];
  let skippedMs = 0;

  /** Time passes once every request that is still waiting has stalled. */
  function skipStalls(): void {
    if (stalled.size === 0 || timeouts.size > stalled.size) return;
    skippedMs += limits.mediaStoreMs;
    const due = [...timeouts];
    for (const set of [timeouts, stalled]) set.clear();
    for (const timeOut of due) timeOut();
  }

  const clock: Clock = {
    ...systemClock,
    monotonicMs: () => systemClock.monotonicMs() + skippedMs,
    sleep: async (ms) => void (skippedMs += ms),
    after(ms, work) {
      if (ms !== limits.mediaStoreMs) return systemClock.after(ms, work);
      timeouts.add(work);
      return () => void (timeouts.delete(work) && setImmediate(skipStalls));
    },
  };

  function list(prefix: string, isDelimited: boolean): string {
    const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const keys = files.map(({ parentPath, name }) => relative(folder, join(parentPath, name))).filter((key) => key.startsWith(prefix));
    const describe = (key: string) =>
      isDelimited && key.includes('/', prefix.length)
        ? `<CommonPrefixes><Prefix>${key.slice(0, key.indexOf('/', prefix.length) + 1)}</Prefix></CommonPrefixes>`
        : `<Contents><Key>${key}</Key><Size>${statSync(join(folder, key)).size}</Size></Contents>`;
    return `<ListBucketResult>${[...new Set(keys.toSorted().map(describe))].join('')}</ListBucketResult>`;
  }

  async function serve(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
    const { pathname, searchParams } = new URL(request.url!, 'http://bucket');
    const method = searchParams.has('list-type') ? 'LIST' : (request.method as BucketRequest['method']);
    const key = searchParams.get('prefix') ?? pathname.slice('/bucket/'.length);
    const [path, body] = [join(folder, key), await buffer(request)];
    const fail = (status: number, code: string) => response.writeHead(status).end(`<Error><Code>${code}</Code></Error>`);
    if (searchParams.has('versions')) return fail(501, 'NotImplemented');
    const fault = await bucket.fault({ method, key });
    if (fault === 'stall') {
      stalled.add(response.once('close', () => stalled.delete(response)));
      return skipStalls();
    }
    const isChange = (method === 'PUT' || method === 'DELETE') && existsSync(path);
    if (fault === 'refuse' || (bucket.isLocked && isChange)) return fail(403, 'AccessDenied');
    if (method === 'LIST') return response.end(list(key, searchParams.has('delimiter')));
    if (method === 'GET') return existsSync(path) ? response.end(readFileSync(path)) : fail(404, 'NoSuchKey');
    if (method === 'DELETE') rmSync(path, { force: true });
    else if (request.headers['content-md5'] !== hash('md5', body, 'base64')) return fail(400, 'InvalidRequest');
    else {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, body);
    }
    return fault === 'drop' ? response.destroy() : response.end();
  }

  const server = createServer((request, response) => void serve(request, response).catch(() => response.destroy()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const close = (): void => server.close().closeAllConnections();
  onTestFinished(close);
  const url = `http://key:secret@127.0.0.1:${(server.address() as AddressInfo).port}/bucket`;
  const bucket = {
    url,
    address: parseStoreAddress(url),
    clock,
    close,
    /** Forbids replacing and deleting files, as Cloudflare R2 and Google Cloud Storage do. */
    isLocked: false,
    /** Called before each request is carried out. */
    fault: (_request: BucketRequest): Fault | undefined | void | Promise<Fault | undefined | void> => undefined,
  };
  return bucket;
}

export type FaultyBucket = Awaited<ReturnType<typeof serveAsBucket>>;
