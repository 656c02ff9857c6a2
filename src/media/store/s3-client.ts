import type { Readable } from 'node:stream';
import { AwsClient } from 'aws4fetch';
import { exponentialBackoffMs } from '../../platform/backoff.ts';
import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import type { Bucket } from '../../config/addresses/media-store.ts';
import { MediaStoreUnavailable, type LongOperation } from './media-store.ts';
import { credentialsOf } from './s3-credentials.ts';
import { elementText, parseXml, type XmlNode } from './s3-xml.ts';

const backoffMsMin = 100;
const backoffMsMax = 5_000;

export interface S3Request {
  readonly method?: 'PUT' | 'DELETE';
  readonly headers?: Record<string, string>;
  readonly body?: Uint8Array<ArrayBuffer>;
  /** A body that is streamed. Its checksum must be in the headers. */
  readonly file?: { readonly read: () => Readable; readonly bytes: number };
}

/** A successful response. Read its body to the end, or cancel it. */
export interface S3Response {
  readonly status: number;
  readonly headers: Headers;
  /** Resolves with undefined at the end of the body. */
  nextChunk(): Promise<Uint8Array | undefined>;
  cancel(): void;
}

export interface S3Client {
  /**
   * Makes one attempt.
   * @throws {S3Failure}
   */
  send(path: string, request?: S3Request): Promise<S3Response>;
  /** Repeats `attempt` after transient failures. That is safe for all our requests, because they are idempotent. */
  retry<T>(attempt: () => Promise<T>): Promise<T>;
}

export class S3Failure extends MediaStoreUnavailable {
  readonly isTransient: boolean;
  /** The error code of S3 or of the network, such as `NoSuchKey` or `ECONNRESET`. */
  readonly reason: string | undefined;

  constructor(message: string, { isTransient, reason, cause }: { isTransient: boolean; reason?: string | undefined; cause?: unknown }) {
    super(`S3: ${message}`, { cause });
    this.isTransient = isTransient;
    this.reason = reason;
  }
}

/** Signs requests, enforces an inactivity timeout, and retries. */
export function createS3Client(bucket: Bucket, clock: Clock, operation?: LongOperation): S3Client {
  const { url, region } = bucket;
  const signingKeys = new Map<string, ArrayBuffer>();
  let wasReached = false;

  /** Only time spent waiting for the server counts, so our own client may read as slowly as it likes. */
  async function waitForServer<T>(connection: AbortController, step: (onProgress: () => void) => Promise<T>): Promise<T> {
    operation?.signal?.throwIfAborted();
    let abort!: () => void;
    // The wait does not rely on the signal, because fetch stops following that once its Request has been garbage collected.
    const aborted = new Promise<never>((_, reject) => {
      abort = () => {
        const silence = new Error(`no response for ${limits.mediaStoreMs / 1_000} seconds`);
        reject(silence);
        connection.abort(silence);
      };
    });
    let cancelTimeout = clock.after(limits.mediaStoreMs, abort);
    let isWaiting = true;
    const restartTimeout = () => {
      cancelTimeout();
      if (isWaiting) cancelTimeout = clock.after(limits.mediaStoreMs, abort);
    };
    operation?.signal?.addEventListener('abort', abort);
    try {
      return await Promise.race([aborted, step(restartTimeout)]);
    } catch (cause) {
      operation?.signal?.throwIfAborted();
      const { message, code } = ((cause as Error).cause ?? cause) as NodeJS.ErrnoException;
      throw new S3Failure(message || String(code), { isTransient: true, reason: code, cause });
    } finally {
      isWaiting = false;
      cancelTimeout();
      operation?.signal?.removeEventListener('abort', abort);
    }
  }

  /** A server that was never reached is probably misconfigured, and the operator should not wait minutes to learn that. */
  const retryWindowMs = ({ reason }: S3Failure): number =>
    operation && !operation.retriesItself && (wasReached || !/ECONNREFUSED|ENOTFOUND|CERT|NoCredentials/.test(reason ?? ''))
      ? limits.mediaStoreJobRetryMs
      : limits.mediaStoreRetryMs;

  return {
    async send(path, request) {
      const connection = new AbortController();
      const { ok, status, headers, body } = await waitForServer(connection, async (onProgress) => {
        const signer = new AwsClient({ ...(await credentialsOf(bucket)), region, service: 's3', cache: signingKeys });
        const signed = await signer.sign(`${url}${path}`, request);
        const { signal } = connection;
        return request?.file ? putFile(signed, request.file, signal, onProgress) : fetch(signed, { redirect: 'manual', signal });
      });
      wasReached = true;
      const reader = body?.getReader();
      connection.signal.addEventListener('abort', () => void reader?.cancel().catch(() => undefined));
      const response: S3Response = {
        status,
        headers,
        nextChunk: () => waitForServer(connection, async () => (await reader?.read())?.value as Uint8Array | undefined),
        cancel: () => connection.abort(),
      };
      if (ok) return response;
      throw toS3Failure(response, parseXml(await readText(response)));
    },

    async retry(attempt) {
      const startedAt = clock.monotonicMs();
      for (let attempts = 1; ; attempts++) {
        try {
          return await attempt();
        } catch (error) {
          if (!(error instanceof S3Failure) || !error.isTransient) throw error;
          const backoffMs = exponentialBackoffMs(attempts, backoffMsMin, backoffMsMax);
          const isLate = clock.monotonicMs() + backoffMs - startedAt > retryWindowMs(error);
          if (isLate && (!operation || attempts >= limits.mediaStoreJobAttemptsMin)) throw error;
          if (attempts === 1) operation?.onRetry?.(url, error);
          await clock.sleep(backoffMs, operation?.signal);
        }
      }
    },
  };
}

function putFile(signed: Request, file: NonNullable<S3Request['file']>, signal: AbortSignal, onProgress: () => void): Promise<Response> {
  // Errors reach fetch through the iterator.
  const content = file.read().on('error', () => undefined);
  async function* body(): AsyncGenerator<Buffer> {
    for await (const chunk of content) {
      onProgress();
      yield chunk as Buffer;
    }
  }
  const headers = { ...Object.fromEntries(signed.headers), 'content-length': String(file.bytes) };
  // With any other `redirect` or `window`, fetch keeps a copy of the whole body in case it must send it again.
  const options = { method: 'PUT', headers, body: body(), duplex: 'half', redirect: 'error', window: null, signal };
  return fetch(signed.url, options as unknown as RequestInit).finally(() => content.destroy());
}

export async function readText(response: S3Response): Promise<string> {
  const chunks: Uint8Array[] = [];
  for (let chunk = await response.nextChunk(); chunk; chunk = await response.nextChunk()) chunks.push(chunk);
  return Buffer.concat(chunks).toString();
}

function toS3Failure({ status, headers }: S3Response, xml: XmlNode): S3Failure {
  const reason = elementText('Code', xml);
  const isMisdirected = status === 301 || status === 307 || reason === 'AuthorizationHeaderMalformed';
  const region = isMisdirected && (headers.get('x-amz-bucket-region') ?? elementText('Region', xml));
  const detail = region
    ? `the bucket is in the region ${region}; use that region and its endpoint in the bucket's URL`
    : elementText('Message', xml)?.slice(0, 200);
  const isTransient = (status >= 500 && status !== 501) || status === 429 || status === 408 || reason === 'RequestTimeout';
  return new S3Failure(`status ${status}${reason ? ` ${reason}` : ''}${detail ? `: ${detail}` : ''}`, { isTransient, reason });
}
