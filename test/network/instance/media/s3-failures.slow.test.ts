import { hash } from 'node:crypto';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { expect, onTestFinished, test, vi } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { createFileServer } from '../../../../src/media/serve.ts';
import { storeAt } from '../../../../src/media/storage.ts';
import { parseStoreAddress } from '../../../../src/config/addresses/media-store.ts';
import { bufferedFileBytesMax, type MediaStore, type LongOperation } from '../../../../src/media/store/media-store.ts';
import { readFiles } from '../../../../src/media/store/read-files.ts';
import { createManualClock } from '../../../support/manual-clock.ts';
import { createTempDir, tempDir } from '../../../support/temp-dir.ts';

// A scripted double of S3, because a real server cannot be made to fail on cue. The contract tests use a real one.

type Reply = (response: ServerResponse) => unknown;

const key = 'aa1.original';
const content = Buffer.from(Array.from({ length: 200_000 }, (_, index) => index % 251));

const reset: Reply = (response) => response.socket!.resetAndDestroy();
const breakOff: Reply = (response) =>
  response.writeHead(200, { 'content-length': content.length }).write(content.subarray(0, 1_000), () => response.socket!.end());
const fallSilent: Reply = (response) => response.writeHead(200, { 'content-length': content.length }).flushHeaders();
const error =
  (status: number, code: string, headers = {}): Reply =>
  (response) =>
    response.writeHead(status, headers).end(`<Error><Code>${code}</Code><Message>The reason.</Message></Error>`);
const throttled = (requests: number): Reply[] => Array.from({ length: requests }, () => error(503, 'SlowDown'));

const succeed: Reply = (response) => {
  const { method, url, headers } = response.req;
  if (method === 'PUT' || method === 'DELETE') return response.end();
  if (url!.includes('list-type')) return response.end(`<ListBucketResult><Contents><Key>${key}</Key><Size>7</Size></Contents>`);
  const [start, end] = headers.range?.match(/\d+/g)?.map(Number) ?? [];
  if (start === undefined) return response.writeHead(200, { 'content-length': content.length }).end(content);
  return response.writeHead(206, { 'content-range': `bytes ${start}-${end}/${content.length}` }).end(content.subarray(start, end! + 1));
};

/** The server sends the scripted responses and then works normally. Pauses between retries take no real time. */
async function startStore(script: Reply[], job?: LongOperation, urlOf = (host: string) => `http://key:secret@${host}/pictures`) {
  const requests: string[] = [];
  const server = createServer((request, response) => {
    requests.push(request.method!);
    (script.shift() ?? succeed)(response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const close = () => server.close().closeAllConnections();
  onTestFinished(close);
  const clock = createManualClock();
  const address = parseStoreAddress(urlOf(`127.0.0.1:${(server.address() as AddressInfo).port}`));
  return { store: storeAt(address, { ...clock, sleep: (ms) => clock.advance(ms) }, job), requests, clock, close };
}

async function upload(store: MediaStore, bytes = Buffer.from('picture')): Promise<void> {
  const folder = await createTempDir('s3-upload');
  onTestFinished(() => folder.remove());
  await writeFile(join(folder.path, 'draft'), bytes);
  await store.put(key, join(folder.path, 'draft'));
}

test.each<[string, (store: MediaStore) => Promise<unknown>, unknown]>([
  ['an upload', upload, undefined],
  ['a lookup', async (store) => (await store.get(key))?.bytes, content.length],
  ['a deletion', (store) => store.delete(key), undefined],
  ['a listing', (store) => Readable.from(store.list()).toArray(), [{ key, bytes: 7 }]],
])('%s is retried after a connection reset', async (_, operation, result) => {
  const { store, requests } = await startStore([reset]);
  expect(await operation(store)).toEqual(result);
  expect(requests).toHaveLength(2);
});

test('a download that breaks off resumes without losing or repeating a byte', async () => {
  const { store } = await startStore([breakOff, reset]);
  expect((await buffer((await store.open(key))!.body)).equals(content)).toBe(true);
});

test('a job retries throttling for longer than a request does, but not forever', async () => {
  await expect((await startStore(throttled(15))).store.get(key)).rejects.toThrow('S3: status 503 SlowDown: The reason.');
  expect(await (await startStore(throttled(15), {})).store.get(key)).toMatchObject({ bytes: content.length });
  await expect((await startStore(throttled(100), {})).store.get(key)).rejects.toThrow('SlowDown');
});

test('an interrupted job stops waiting', async () => {
  const job = new AbortController();
  const { store } = await startStore([reset, () => job.abort(new Error('interrupted'))], job);
  await expect(store.get(key)).rejects.toThrow('interrupted');
});

test('a job does not wait long for a server that it never reached', async () => {
  const { store, clock, close } = await startStore([], {});
  close();
  await expect(store.get(key)).rejects.toThrow('ECONNREFUSED');
  expect(clock.monotonicMs()).toBeLessThanOrEqual(limits.mediaStoreRetryMs);
});

test.each([
  ['fails a request', undefined, 'S3: no response for 15 seconds'],
  ['is retried in a job', {}, 'complete'],
  ['is retried in a job that wants to learn of an outage', { retriesItself: true }, 'complete'],
])('silence after the headers %s', async (_, job, expected) => {
  const { store, clock } = await startStore([fallSilent], job);
  const outcome = buffer((await store.open(key))!.body).then(
    (bytes) => bytes.equals(content) && 'complete',
    ({ message }: Error) => message,
  );
  await clock.advance(limits.mediaStoreMs);
  expect(await outcome).toBe(expected);
});

test('silence after a streamed upload times out, even once fetch has lost its signal', async () => {
  const { store, clock } = await startStore([(response) => response.req.resume().on('end', () => fallSilent(response))]);
  const { fetch } = globalThis;
  const answered = new Promise((resolve) => {
    const spy = vi
      .spyOn(globalThis, 'fetch')
      .mockImplementation((url, init) => fetch(url, { ...init, signal: null }).finally(() => resolve(0)));
    onTestFinished(() => spy.mockRestore());
  });
  const outcome = upload(store, Buffer.alloc(bufferedFileBytesMax + 1)).catch(({ message }: Error) => message);
  await answered;
  await clock.advance(limits.mediaStoreMs);
  expect(await outcome).toBe('S3: no response for 15 seconds');
});

test('a job learns of the first failure of a request that is being retried', async () => {
  const reported: string[] = [];
  await (await startStore(throttled(3), { onRetry: (_, { message }) => reported.push(message) })).store.get(key);
  expect(reported).toEqual([expect.stringContaining('SlowDown')]);
});

test.each([7, bufferedFileBytesMax + 1])('an upload of %i bytes has the checksum that a bucket with a lock requires', async (bytes) => {
  const check: Reply = async (response) =>
    response.req.headers['content-md5'] === hash('md5', await buffer(response.req), 'base64')
      ? response.end()
      : error(400, 'InvalidRequest')(response);
  await expect(upload((await startStore([check])).store, Buffer.alloc(bytes, 'x'))).resolves.toBeUndefined();
});

test.each([
  [error(403, 'SignatureDoesNotMatch'), 'status 403 SignatureDoesNotMatch: The reason.'],
  [error(301, 'PermanentRedirect', { 'x-amz-bucket-region': 'eu-north-1' }), 'the bucket is in the region eu-north-1'],
])('a permanent failure is reported at once with its reason (%#)', async (reply, reason) => {
  await expect((await startStore([reply], {})).store.get(key)).rejects.toThrow(reason);
});

test("a role's temporary credentials are sent with their token, reused, and renewed once they have expired", async () => {
  let issued = 0;
  const role = createServer((_, response) => {
    const [Token, Expiration] = [`token${(issued += 1)}`, new Date(Date.now() + 3_600_000).toISOString()];
    response.end(JSON.stringify({ AccessKeyId: `key${issued}`, SecretAccessKey: 'secret', Token, Expiration }));
  });
  await once(role.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void (role.close().closeAllConnections(), vi.unstubAllEnvs(), vi.useRealTimers()));
  // The only source of credentials is this server, whatever the machine has.
  for (const name of Object.keys(process.env)) if (name.startsWith('AWS_')) vi.stubEnv(name, undefined);
  for (const name of ['AWS_CONFIG_FILE', 'AWS_SHARED_CREDENTIALS_FILE']) vi.stubEnv(name, join(await tempDir(), 'none'));
  vi.stubEnv('AWS_EC2_METADATA_DISABLED', 'true');
  vi.stubEnv('AWS_CONTAINER_CREDENTIALS_FULL_URI', `http://127.0.0.1:${(role.address() as AddressInfo).port}/role`);

  const used: string[] = [];
  const note: Reply = (response) => {
    const { authorization, 'x-amz-security-token': token } = response.req.headers;
    used.push(`${/Credential=(\w+).*x-amz-security-token/.exec(authorization!)?.[1]} ${String(token)}`);
    succeed(response);
  };
  const { store } = await startStore([note, note, note], undefined, (host) => `http://${host}/pictures?credentials=aws`);
  await store.get(key);
  await store.get(key);
  vi.setSystemTime(Date.now() + 3_601_000);
  await store.get(key);
  expect(used).toEqual(['key1 token1', 'key1 token1', 'key2 token2']);
});

test.each(['s3.example/pictures', 'k:s@s3.example/pictures?credentials=aws'])('%s does not say which credentials to use', (address) => {
  expect(() => parseStoreAddress(`https://${address}`)).toThrow('credentials=aws');
});

test('a response that is not a listing is not mistaken for an empty bucket', async () => {
  const { store } = await startStore([(response) => response.end('<html>Welcome</html>')]);
  await expect(Readable.from(store.list()).toArray()).rejects.toThrow('is not a bucket');
});

test('viewing or backing up a file takes one request', async () => {
  const { store, requests } = await startStore([]);
  const { body } = await createFileServer(() => store)(key, { method: 'GET', headers: {} } as IncomingMessage, 'public');
  expect((await buffer(body as Readable)).equals(content)).toBe(true);
  expect(requests.splice(0)).toEqual(['GET']);
  await Readable.from(readFiles(store, ['aa1'], new AbortController().signal)).toArray();
  expect(requests).toEqual(['GET', 'GET']);
});

test.each([
  ['s3.example/pictures/sites/one/', 'https://s3.example/pictures', 'sites/one/'],
  ['s3.example/storage/v1/s3/pictures?bucket=pictures', 'https://s3.example/storage/v1/s3/pictures', undefined],
  ['s3.example/s3/pictures/one?bucket=pictures', 'https://s3.example/s3/pictures', 'one/'],
  ['pictures.s3.example/one?bucket=pictures', 'https://pictures.s3.example', 'one/'],
  ['pictures.s3.eu-north-1.amazonaws.com/one', 'https://pictures.s3.eu-north-1.amazonaws.com', 'one/'],
  ['s3.eu-north-1.amazonaws.com/pictures', 'https://s3.eu-north-1.amazonaws.com/pictures', undefined],
])('%s is parsed into a bucket and a prefix', (address, url, prefix) => {
  expect(parseStoreAddress(`https://k:s@${address}`)).toEqual({ url, prefix, accessKeyId: 'k', secretAccessKey: 's' });
});
