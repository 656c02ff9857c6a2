import { ROOT_CONTEXT, trace as hostApi } from '@opentelemetry/api';
import { StackContextManager, TracerProvider } from '@opentelemetry/sdk-trace';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { limits } from '../../src/config/limits.ts';
import { SharedLoader } from '../../src/gateway/shared-loader.ts';
import { createShutdownStack } from '../../src/node/shutdown-stack.ts';
import { startTracing } from '../../src/node/start-tracing.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { activeSpan, inSpan } from '../../src/platform/tracing/active-span.ts';
import { summarize } from '../../src/projections/postgres/traced-database.ts';
import { BatchTracing } from '../../src/projections/runner/batch-tracing.ts';
import { createMemoryTracer } from '../support/memory-tracer.ts';
import { namesOf, newTrace, startTraceCollector } from '../support/trace-collector.ts';
import { eventually } from '../support/wait-for.ts';

/** `COLLECTOR` in a value stands for the collector's URL. */
async function start(variables: Readonly<Record<string, string>> = {}) {
  const collector = await startTraceCollector();
  for (const [name, value] of Object.entries({ ...collector.env, ...variables }))
    vi.stubEnv(name, value.replace('COLLECTOR', collector.url));
  const warnings: string[] = [];
  const logger = Object.assign(silentLogger.child({}), {
    warn: (fields: object, text: string) => warnings.push(`${text} ${JSON.stringify(fields)}`),
  });
  const stack = createShutdownStack(logger);
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await stack.stop();
    await collector.stop();
  });
  const tracer = await startTracing({ nodeId: 'node', roles: ['gateway'], clock: systemClock, logger }, stack);
  const record = (traceparent?: string) => tracer?.startRequest('a request', traceparent, {})?.end();
  return { collector, tracer, warnings, record, stop: () => stack.stop() };
}

describe('the OTEL_* variables', () => {
  test.for([{ OTEL_EXPORTER_OTLP_ENDPOINT: '' }, { OTEL_SDK_DISABLED: 'TRUE' }, { OTEL_TRACES_EXPORTER: 'none' }] as Record<
    string,
    string
  >[])('%o turns tracing off', async (variables) => expect(await start(variables)).toMatchObject({ tracer: undefined, warnings: [] }));

  test.for([
    ['OTEL_EXPORTER_OTLP_PROTOCOL', 'grpc', 0],
    ['OTEL_EXPORTER_OTLP_TRACES_PROTOCOL', 'grpc', 0],
    ['OTEL_EXPORTER_OTLP_ENDPOINT', 'not a URL', 0],
    ['OTEL_TRACES_EXPORTER', 'zipkin', 0],
    ['OTEL_TRACES_EXPORTER', 'console, otlp', 1],
    ['OTEL_TRACES_SAMPLER', 'xray', 1],
    ['OTEL_TRACES_SAMPLER_ARG', '10%', 1],
    ['OTEL_BSP_MAX_EXPORT_BATCH_SIZE', '0', 1],
    ['OTEL_BSP_SCHEDULE_DELAY', '5s', 1],
    ['OTEL_EXPORTER_OTLP_CERTIFICATE', 'missing.pem', 1],
  ] as const)('%s=%s causes a warning', async ([name, value, spans]) => {
    const { collector, warnings, record, stop } = await start({ OTEL_TRACES_SAMPLER: 'traceidratio', [name]: value });
    record();
    await stop();
    expect(warnings).toEqual([expect.stringContaining(`${name}: `)]);
    expect(collector.spans).toHaveLength(spans);
  });

  test('other malformed values do not prevent a start', async () => {
    const { collector, record, stop } = await start({
      OTEL_EXPORTER_OTLP_TIMEOUT: '-1',
      OTEL_EXPORTER_OTLP_COMPRESSION: 'zip',
      OTEL_EXPORTER_OTLP_HEADERS: 'key=%zz,,=',
      OTEL_RESOURCE_ATTRIBUTES: 'a=b=%',
    });
    record();
    await stop();
    expect(collector.spans).toHaveLength(1);
  });

  test('the default protocol is protobuf, and the endpoint for traces is used as it is', async () => {
    const { collector, record, stop } = await start({
      OTEL_EXPORTER_OTLP_PROTOCOL: '',
      OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: 'COLLECTOR/custom',
      OTEL_EXPORTER_OTLP_HEADERS: 'authorization=Basic%20abc',
    });
    const trace = newTrace();
    record(trace.traceparent);
    await stop();
    expect(collector.requests).toMatchObject([
      { path: '/custom', headers: { 'content-type': 'application/x-protobuf', authorization: 'Basic abc' } },
    ]);
    expect(collector.requests[0]!.body.toString('hex')).toContain(trace.traceId);
  });

  test('the resource and the sampler come from the environment', async () => {
    const { collector, record, stop } = await start({
      OTEL_SERVICE_NAME: 'feeds',
      OTEL_RESOURCE_ATTRIBUTES: 'team=social',
      OTEL_TRACES_SAMPLER: 'parentbased_traceidratio',
      OTEL_TRACES_SAMPLER_ARG: '0',
    });
    const { traceId, traceparent } = newTrace();
    for (const parent of [undefined, newTrace({ sampled: false }).traceparent, traceparent]) record(parent);
    await stop();
    expect(collector.requests).toMatchObject([{ path: '/v1/traces' }]);
    expect(collector.spans).toMatchObject([
      { traceId, resource: { 'service.name': 'feeds', team: 'social', 'service.instance.id': 'node' } },
    ]);
  });

  test.for([
    ['', ['new', 'sampled']],
    ['always_on', ['new', 'sampled', 'unsampled']],
    ['always_off', []],
    ['traceidratio', []],
    ['parentbased_always_on', ['new', 'sampled']],
    ['parentbased_always_off', ['sampled']],
  ] as const)('the sampler "%s" with the argument 0 records the traces %j', async ([sampler, expected]) => {
    const { collector, tracer, stop } = await start({ OTEL_TRACES_SAMPLER: sampler, OTEL_TRACES_SAMPLER_ARG: '0' });
    const parents = { new: undefined, sampled: newTrace(), unsampled: newTrace({ sampled: false }) };
    for (const [name, parent] of Object.entries(parents)) tracer!.startRequest(name, parent?.traceparent, {})?.end();
    await stop();
    expect(namesOf(collector.spans)).toEqual(expected);
  });

  test('the variables for traces override those for all signals', async () => {
    const { collector, record, stop } = await start({
      OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: 'http/protobuf',
      OTEL_EXPORTER_OTLP_HEADERS: 'key=general',
      OTEL_EXPORTER_OTLP_TRACES_HEADERS: 'key=traces',
    });
    record();
    await stop();
    expect(collector.requests).toMatchObject([{ headers: { 'content-type': 'application/x-protobuf', key: 'traces' } }]);
  });

  test('OTEL_TRACES_EXPORTER=otlp turns tracing on without an endpoint', async () => {
    expect((await start({ OTEL_TRACES_EXPORTER: 'otlp', OTEL_EXPORTER_OTLP_ENDPOINT: '' })).tracer).toBeDefined();
  });

  test('the sizes of a batch and of the queue come from the environment', async () => {
    const { collector, record, stop } = await start({ OTEL_BSP_MAX_EXPORT_BATCH_SIZE: '2', OTEL_BSP_MAX_QUEUE_SIZE: '4' });
    for (let count = 0; count < 10; count++) record();
    await stop();
    // The first batch leaves the queue at once.
    expect([collector.requests.length, collector.spans.length]).toEqual([3, 6]);
  });

  test.for([
    ['', limits.tracingBatchDelayDefaultMs],
    ['0', 0],
    ['60000', 60_000],
  ] as const)('OTEL_BSP_SCHEDULE_DELAY="%s" schedules the export after %i ms', async ([value, delayMs]) => {
    const { record } = await start({ OTEL_BSP_SCHEDULE_DELAY: value });
    using schedule = vi.spyOn(globalThis, 'setTimeout');
    record();
    expect(schedule).toHaveBeenCalledExactlyOnceWith(expect.any(Function), delayMs);
  });

  test.for(['OTEL_EXPORTER_OTLP_TIMEOUT', 'OTEL_EXPORTER_OTLP_TRACES_TIMEOUT'])('%s ends an export that hangs', async (name) => {
    const { collector, warnings, record, stop } = await start({ [name]: '1' });
    collector.respondWith(new Promise(() => undefined));
    record();
    // With the default timeout, the shutdown would give up first.
    await stop();
    expect(warnings).toEqual([expect.stringContaining('cannot export spans')]);
  });

  test('spans go directly to the collector, even if HTTP_PROXY is set', async () => {
    const proxy = await startTraceCollector();
    onTestFinished(() => proxy.stop());
    const { collector, record, stop } = await start({ HTTP_PROXY: proxy.url, http_proxy: proxy.url, NO_PROXY: '', no_proxy: '' });
    record();
    await stop();
    expect([collector.requests.length, proxy.requests.length]).toEqual([1, 0]);
  });
});

describe('a failing collector', () => {
  test('is logged once per outage, with its reason', async () => {
    const { collector, warnings, record, stop } = await start();
    for (const [index, status] of [401, 401, 401, 200, 404, 404].entries()) {
      collector.respondWith(status);
      record();
      await eventually(() => collector.requests.length > index, 'the span is sent');
    }
    await stop();
    expect(warnings).toEqual([expect.stringContaining('Unauthorized'), expect.stringContaining('Not Found')]);
  });

  test('is logged if it is down', async () => {
    const { collector, warnings, record, stop } = await start({ OTEL_EXPORTER_OTLP_TIMEOUT: '700' });
    await collector.stop();
    record();
    await stop();
    expect(warnings).toEqual([expect.stringContaining('ECONNREFUSED')]);
  });

  test('that hangs leaves a bounded queue, and does not block the shutdown', async () => {
    const { collector, warnings, record, stop } = await start();
    let respond!: (status: number) => void;
    collector.respondWith(new Promise((resolve) => (respond = resolve)));
    const retained = limits.tracingQueuedSpansDefault + limits.tracingBatchSpansDefault;
    for (let count = 0; count < 2 * retained; count++) record();
    await stop();
    expect(warnings).toEqual([expect.stringContaining('cannot keep up'), expect.stringContaining('stopping without exporting')]);
    await expect.poll(() => collector.spans.length).toBe(retained);
    respond(200);
  });
});

describe('spans', () => {
  const { tracer, find } = createMemoryTracer(5);

  test('a request has a limited number of spans, and none after it has ended', () => {
    const [busy, ended] = [tracer.startRequest('busy', undefined, {})!, tracer.startRequest('ended', undefined, {})!];
    expect(Array.from({ length: 10 }, () => busy.startChild('child')).filter(Boolean)).toHaveLength(4);
    ended.end();
    expect(ended.startChild('child')).toBeUndefined();
  });

  test.for(['1.9.1', '1.10.0'])('a request shares its context with a host application that has version %s of the API', (version) => {
    const manager = new StackContextManager().enable();
    vi.stubGlobal(Symbol.for('opentelemetry.js.api.1'), { version, context: manager });
    onTestFinished(() => void vi.unstubAllGlobals());
    const hostSpan = new TracerProvider().getTracer('host').startSpan('POST');
    const startRequest = () => manager.with(hostApi.setSpan(ROOT_CONTEXT, hostSpan), () => tracer.startRequest('query', undefined, {})!);

    const request = startRequest();
    expect(request.traceparent).toContain(hostSpan.spanContext().traceId);
    expect(request.traceparent).toContain(request.enter(() => hostApi.getSpanContext(manager.active())?.spanId));
    hostSpan.end();
    expect(startRequest().traceparent, 'after the span has ended').not.toContain(hostSpan.spanContext().traceId);
  });

  test('a shared read appears in every trace that waits for it', async () => {
    const loader = new SharedLoader<number, number>((keys) => inSpan(activeSpan()?.startChild('read'), async () => keys));
    const traces = [newTrace({ sampled: false }), newTrace(), newTrace()];
    await Promise.all(traces.map(({ traceparent }, key) => inSpan(tracer.startRequest('query', traceparent, {}), () => loader.load(key))));
    expect(traces.map((trace) => find(trace, 'read').length)).toEqual([0, 1, 1]);
  });

  test('a projection batch joins a trace whose context arrives before, during or after it', () => {
    const tracing = new BatchTracing(tracer);
    const commits = [1, 2, 3, 4].map((commit) => ({ commit, ...newTrace() }));
    tracing.addCommit(commits[0]!);
    const end = tracing.startBatch('network', commits.slice(0, 3));
    tracing.addCommit(commits[1]!);
    end();
    for (const late of commits.slice(2)) tracing.addCommit(late);
    expect(commits.map((trace) => find(trace, 'project network').length)).toEqual([1, 1, 1, 0]);
  });

  test.for([
    ['select $1 from runs where note = $2', 'SELECT runs'],
    ["select 'greetings from ada' from runs", 'SELECT'],
    ['select $$from ada$$', 'SELECT'],
    ['/* from ada */ select 1', 'SQL'],
  ] as const)('the summary of %s contains no literal', ([text, summary]) => expect(summarize({ text })).toBe(summary));
});
