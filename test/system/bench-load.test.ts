import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { runLoad } from '../../bench/load.ts';

const stops: (() => void)[] = [];
afterEach(() => {
  for (const stop of stops.splice(0)) stop();
});

async function serve(listener: RequestListener): Promise<number> {
  const server = createServer(listener);
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  stops.push(() => {
    server.closeAllConnections();
    server.close();
  });
  return (server.address() as AddressInfo).port;
}

const okBody = '{"data":{"ok":true}}';
const plan = { connections: 4, tokens: ['a', 'b', 'c'], bodies: ['{"query":"{ ok }"}'], expect: '"ok":true', forMs: 5_000 };

test('rotates through the tokens and counts each request once', async () => {
  const seen: string[] = [];
  const port = await serve((request, response) => {
    seen.push(request.headers.authorization ?? '');
    response.end(okBody);
  });
  const result = await runLoad({ ...plan, port, requestsMax: 30 });
  expect(result).toMatchObject({ succeeded: 30, failed: 0 });
  expect(seen.filter((value) => value === 'Bearer b')).toHaveLength(10);
});

test('counts an unexpected response as a failure and reports it', async () => {
  let requests = 0;
  const port = await serve((_, response) => {
    response.end(requests++ === 0 ? '{"errors":[{"message":"no"}]}' : okBody);
  });
  const result = await runLoad({ ...plan, port, requestsMax: 10 });
  expect(result).toMatchObject({ succeeded: 9, failed: 1, firstFailure: 'HTTP 200: {"errors":[{"message":"no"}]}' });
});

test('polls as the same user until the expected response arrives', async () => {
  const seen: string[] = [];
  const port = await serve((request, response) => {
    seen.push(request.headers.authorization ?? '');
    response.end(seen.length <= 6 ? '{"data":{"ok":false}}' : okBody);
  });
  expect(await runLoad({ ...plan, port, connections: 3, pollUntilExpected: true, requestsMax: 3 })).toMatchObject({
    succeeded: 3,
    failed: 0,
  });
  for (const token of plan.tokens) expect(seen).toContain(`Bearer ${token}`);
  expect(seen).toHaveLength(9);
});

test('reassembles a response that arrives in several chunks', async () => {
  const port = await serve((_, response) => {
    response.writeHead(200, { 'content-length': okBody.length });
    response.write(okBody.slice(0, 7));
    setImmediate(() => response.end(okBody.slice(7)));
  });
  expect(await runLoad({ ...plan, port, requestsMax: 8 })).toMatchObject({ succeeded: 8, failed: 0 });
});

test('in open-loop mode, includes a stall in the latency of every request that it delayed', async () => {
  const stallMs = 300;
  let stalledUntil: number | undefined;
  const port = await serve((_, response) => {
    stalledUntil ??= performance.now() + stallMs;
    const wait = stalledUntil - performance.now();
    if (wait > 0) setTimeout(() => response.end(okBody), wait);
    else response.end(okBody);
  });
  const { succeeded, latencyMs } = await runLoad({ ...plan, port, connections: 1, forMs: 1_000, ratePerSecond: 200 });
  expect(succeeded).toBe(200);
  // A closed loop would record only one slow request out of 200, but 60 were due during the stall.
  expect(latencyMs!.max).toBeGreaterThan(stallMs * 0.9);
  expect(latencyMs!.p90).toBeGreaterThan(stallMs * 0.3);
});
