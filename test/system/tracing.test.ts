import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { ServerOptions } from 'node:https';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { createCertificates } from '../support/certificates.ts';
import { freshData } from '../support/fresh-data.ts';
import { register } from '../support/graphql-client.ts';
import { neutralEnvironment } from '../support/neutral-environment.ts';
import { startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { namesOf, postPath, postTraced, startTraceCollector } from '../support/trace-collector.ts';

async function startCollector(tls?: ServerOptions) {
  const collector = await startTraceCollector(tls);
  onTestFinished(() => collector.stop());
  return collector;
}

/** Runs a program that embeds Starling and signs up one user. Returns what `after` prints as JSON. */
async function embed(before: string, after: string, env = {}): Promise<unknown> {
  const script = `${before}
    const { startStarling } = await import('starling');
    const starling = await startStarling({ data: ${JSON.stringify(await freshData('tracing'))} });
    const query = 'mutation { register(input: { handle: "ada", password: "correct horse battery" }) { user { name } } }';
    await fetch(starling.url + '/graphql', { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify({ query }) });
    await starling.stop();
    ${after}`;
  const args = ['--eval', `(async () => { ${script} })()`];
  return JSON.parse((await promisify(execFile)(process.execPath, args, { env: { ...neutralEnvironment(), ...env } })).stdout);
}

test('with --cores 4, a trace crosses three processes, which all flush it when they stop', async () => {
  const collector = await startCollector();
  const env = { ...collector.env, OTEL_BSP_SCHEDULE_DELAY: '600000', OTEL_TRACES_SAMPLER: 'unknown' };
  const node = await startStarling({ dataDirectory: await freshData('tracing'), args: ['--cores', '4'], env });
  onTestFinished(async () => void (await node.stop()));
  const { token } = await register(node.url, 'ada');
  // The Mastodon API responds only after the projection has applied the post.
  const sent = await postTraced(`${node.url}/api/v1/statuses`, { status: 'hello' }, token);
  expect(collector.spans).toEqual([]);
  expect(await node.stop()).toBe(0);
  const path = await collector.pathTo(sent, 'project network');
  expect(namesOf(path)).toEqual(['POST /api/v1/statuses', ...postPath]);
  expect([...new Set(path.map(({ resource }) => resource['starling.roles']))]).toEqual(['gateway', 'actors', 'projections']);
  expect(node.output().match(/OTEL_TRACES_SAMPLER/g)).toHaveLength(1);
});

test('a node serves requests and stops cleanly while the collector hangs', async () => {
  const collector = await startCollector();
  collector.respondWith(new Promise(() => undefined));
  const env = { ...collector.env, OTEL_EXPORTER_OTLP_PROTOCOL: 'http/protobuf', OTEL_EXPORTER_OTLP_TIMEOUT: '600000' };
  const node = await startStarling({ dataDirectory: await freshData('tracing'), env });
  onTestFinished(async () => void (await node.stop()));
  await register(node.url, 'ada');
  await expect.poll(() => collector.requests.length).toBeGreaterThan(0);
  await register(node.url, 'bob');
  expect(await node.stop()).toBe(0);
  expect(node.output()).toContain('stopping without exporting the last spans');
});

test('spans reach a collector that requires a client certificate', async () => {
  const { ca, server, client } = await createCertificates(await tempDir('tracing-tls'));
  const collector = await startCollector({
    ca: readFileSync(ca),
    cert: readFileSync(server.cert),
    key: readFileSync(server.key),
    requestCert: true,
  });
  await embed('', 'console.log(null);', {
    ...collector.env,
    OTEL_EXPORTER_OTLP_CERTIFICATE: ca,
    OTEL_EXPORTER_OTLP_CLIENT_CERTIFICATE: client.cert,
    OTEL_EXPORTER_OTLP_TRACES_CLIENT_KEY: client.key,
  });
  expect(namesOf(collector.spans)).toContain('append');
});

test("startStarling uses the host application's provider, and leaves it running", async () => {
  const collector = await startCollector();
  const names = await embed(
    `const { trace } = require('@opentelemetry/api');
     const sdk = require('@opentelemetry/sdk-trace');
     const exporter = new sdk.InMemorySpanExporter();
     trace.setGlobalTracerProvider(new sdk.TracerProvider({ spanProcessors: [new sdk.SimpleSpanProcessor({ exporter })] }));`,
    `trace.getTracer('host').startSpan('after the stop').end();
     console.log(JSON.stringify(exporter.getFinishedSpans().map(({ name }) => name)));`,
    collector.env,
  );
  expect(names).toEqual(expect.arrayContaining(['mutation register', 'append', 'after the stop']));
  expect(collector.requests).toEqual([]);
});

test.for([false, true])('the SDK and AsyncLocalStorage are in use only if tracing is on (%s), and nothing is registered', async (isOn) => {
  const collector = await startCollector();
  const observed = await embed(
    `const { prototype } = require('node:async_hooks').AsyncLocalStorage;
     const { run } = prototype;
     let usesStorage = false;
     prototype.run = function (...args) { usesStorage = true; return run.apply(this, args); };`,
    `const session = new (require('node:inspector').Session)();
     session.connect();
     const files = [];
     session.on('Debugger.scriptParsed', ({ params }) => params.url.includes('/dist/bundle/') && files.push(new URL(params.url)));
     session.post('Debugger.enable');
     const hasSdk = files.some((file) => require('node:fs').readFileSync(file, 'utf8').includes('@opentelemetry/core'));
     console.log(JSON.stringify({ usesStorage, hasSdk, hasGlobals: Symbol.for('opentelemetry.js.api.1') in globalThis }));`,
    isOn ? collector.env : {},
  );
  expect(observed).toEqual({ usesStorage: isOn, hasSdk: isOn, hasGlobals: false });
  expect(namesOf(collector.spans).includes('append')).toBe(isOn);
});
