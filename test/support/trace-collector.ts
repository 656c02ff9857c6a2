import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type RequestListener } from 'node:http';
import { createServer as createTlsServer, type ServerOptions } from 'node:https';
import type { AddressInfo } from 'node:net';
import { eventually } from './wait-for.ts';

type Attributes = Readonly<Record<string, unknown>>;

export interface CollectedSpan {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly name: string;
  readonly hasFailed: boolean;
  readonly attributes: Attributes;
  readonly resource: Attributes;
}

export type TraceCollector = Awaited<ReturnType<typeof startTraceCollector>>;

/** The spans from a new post's command to its row in the read model, each the parent of the next. */
export const postPath = ['command CreatePost', 'request', 'actor CreatePost', 'append', 'project network'];

/** Starts an OTLP/HTTP receiver on a loopback port. It keeps every request, and decodes those in JSON. */
export async function startTraceCollector(tls?: ServerOptions) {
  const requests: { readonly path: string; readonly headers: IncomingHttpHeaders; readonly body: Buffer }[] = [];
  const spans: CollectedSpan[] = [];
  let status = Promise.resolve(200);
  const receive: RequestListener = (request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      const body = Buffer.concat(chunks);
      requests.push({ path: request.url!, headers: request.headers, body });
      if (request.headers['content-type'] === 'application/json') spans.push(...decodeSpans(body));
      void status.then((code) => response.writeHead(code).end());
    });
  };
  const server = tls ? createTlsServer(tls, receive) : createServer(receive);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `${tls ? 'https://localhost' : 'http://127.0.0.1'}:${(server.address() as AddressInfo).port}`;
  const spansOf = (trace: Trace) => spans.filter(({ traceId }) => traceId === trace.traceId);

  return {
    url,
    env: { OTEL_EXPORTER_OTLP_ENDPOINT: url, OTEL_EXPORTER_OTLP_PROTOCOL: 'http/json', OTEL_BSP_SCHEDULE_DELAY: '10' },
    requests,
    spans,
    spansOf,
    /** Responses wait until `code` resolves. */
    respondWith: (code: number | Promise<number>) => void (status = Promise.resolve(code)),
    /** Waits for the named span and its ancestors. Returns them in order, starting with the child of the client's span. */
    pathTo: (trace: Trace, name: string) =>
      eventually(() => {
        const all = spansOf(trace);
        const path = [all.findLast((span) => span.name === name)];
        while (path[0] && path[0].parentSpanId !== trace.spanId) path.unshift(all.find(({ spanId }) => spanId === path[0]!.parentSpanId));
        if (path[0] === undefined) throw new Error(`the trace has only: ${namesOf(all).join(', ')}`);
        return path as CollectedSpan[];
      }, `the trace leads to "${name}"`),
    async stop(): Promise<void> {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

export const namesOf = (spans: readonly CollectedSpan[]): string[] => spans.map(({ name }) => name);

export type Trace = ReturnType<typeof newTrace>;

/** The trace context of an instrumented client. */
export function newTrace({ sampled = true } = {}) {
  const [traceId, spanId] = [randomBytes(16).toString('hex'), randomBytes(8).toString('hex')];
  return { traceId, spanId, traceparent: `00-${traceId}-${spanId}-0${Number(sampled)}` };
}

/** Posts JSON in a new trace. */
export async function postTraced(url: string, body: object, token?: string, headers: Readonly<Record<string, string>> = {}) {
  const trace = newTrace();
  const response = await fetch(url, {
    method: 'POST',
    headers: {
      'content-type': 'application/json',
      traceparent: trace.traceparent,
      ...(token && { authorization: `Bearer ${token}` }),
      ...headers,
    },
    body: JSON.stringify(body),
  });
  return { ...trace, status: response.status, body: JSON.parse(await response.text()) };
}

function decodeSpans(body: Buffer): CollectedSpan[] {
  const decoded: CollectedSpan[] = [];
  for (const { resource, scopeSpans } of JSON.parse(body.toString()).resourceSpans)
    for (const { spans } of scopeSpans)
      for (const span of spans)
        decoded.push({ ...span, hasFailed: span.status.code === 2, attributes: attributesOf(span), resource: attributesOf(resource) });
  return decoded;
}

interface AnyValue {
  readonly arrayValue?: { readonly values: readonly AnyValue[] };
}

const valueOf = (value: AnyValue): unknown => value.arrayValue?.values.map(valueOf) ?? Object.values(value)[0];

function attributesOf({ attributes }: { readonly attributes: readonly { key: string; value: AnyValue }[] }): Attributes {
  return Object.fromEntries(attributes.map(({ key, value }) => [key, valueOf(value)]));
}
