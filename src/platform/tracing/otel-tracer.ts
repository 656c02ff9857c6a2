import {
  ROOT_CONTEXT,
  SpanKind,
  SpanStatusCode,
  TraceFlags,
  trace,
  type Context,
  type Span as ApiSpan,
  type Tracer as ApiTracer,
} from '@opentelemetry/api';
import { parseTraceParent } from '@opentelemetry/core';
import type { Clock } from '../clock.ts';
import { findHostContextManager } from './host-provider.ts';
import type { Attributes, Span, SpanOptions, Tracer } from './tracer.ts';

const kinds = { internal: SpanKind.INTERNAL, server: SpanKind.SERVER, client: SpanKind.CLIENT, consumer: SpanKind.CONSUMER };

/** What the spans of one request share within a process. */
interface RequestScope {
  readonly tracer: ApiTracer;
  readonly now: () => number;
  spansLeft: number;
}

/** Adapts an OpenTelemetry tracer. It registers nothing globally, because the process may belong to another application. */
export function createOtelTracer(tracer: ApiTracer, clock: Clock, spansPerRequestMax: number): Tracer {
  const now = createPreciseTime(clock);
  const newScope = (): RequestScope => ({ tracer, now, spansLeft: spansPerRequestMax });
  // If the host application starts Starling inside a span, connections can inherit that span.
  const startupSpan = trace.getSpan(hostContext());

  return {
    startRequest(name, traceparent, attributes) {
      // The host application's HTTP instrumentation may already have started the server span.
      const hostSpan = trace.getSpan(hostContext());
      if (hostSpan !== undefined && hostSpan !== startupSpan && !hasEnded(hostSpan))
        return startSpan(newScope(), hostContext(), name, { attributes });
      return startSpan(newScope(), parseParent(traceparent) ?? ROOT_CONTEXT, name, { kind: 'server', attributes });
    },
    continueTrace(name, traceparent, options) {
      const parent = parseParent(traceparent);
      return parent && startSpan(newScope(), parent, name, options);
    },
    now,
  };
}

const hostContext = (): Context => findHostContextManager()?.active() ?? ROOT_CONTEXT;

function startSpan(scope: RequestScope, parent: Context, name: string, options: SpanOptions = {}): Span | undefined {
  if (scope.spansLeft === 0) return undefined;
  scope.spansLeft -= 1;
  const { kind = 'internal', attributes = {}, startedAt = scope.now() } = options;
  const span = scope.tracer.startSpan(name, { kind: kinds[kind], attributes, startTime: startedAt }, parent);
  return span.isRecording() ? new OtelSpan(scope, span, parent) : undefined;
}

class OtelSpan implements Span {
  readonly #context: Context;
  readonly #scope: RequestScope;
  readonly #span: ApiSpan;

  constructor(scope: RequestScope, span: ApiSpan, parent: Context) {
    this.#context = trace.setSpan(parent, span);
    this.#scope = scope;
    this.#span = span;
  }

  get traceparent(): string {
    const { traceId, spanId, traceFlags } = this.#span.spanContext();
    return `00-${traceId}-${spanId}-${traceFlags.toString(16).padStart(2, '0')}`;
  }

  startChild(name: string, options?: SpanOptions): Span | undefined {
    // A loop that a request has started inherits the request's span, and can outlive it.
    return this.#span.isRecording() ? startSpan(this.#scope, this.#context, name, options) : undefined;
  }

  enter<T>(work: () => T): T {
    const manager = findHostContextManager();
    return manager ? manager.with(this.#context, work) : work();
  }

  set(attributes: Attributes): void {
    this.#span.setAttributes(attributes);
  }

  fail(type: string): void {
    this.#span.setAttribute('error.type', type).setStatus({ code: SpanStatusCode.ERROR });
  }

  end(endedAt = this.#scope.now()): void {
    this.#span.end(endedAt);
  }
}

/** A WebSocket inherits the span of its handshake, which must not become the parent of all its operations. */
function hasEnded(span: ApiSpan): boolean {
  return (span.spanContext().traceFlags & TraceFlags.SAMPLED) !== 0 && !span.isRecording();
}

/** `tracestate` and `baggage` are ignored, because a client can put any text in them. */
function parseParent(traceparent: unknown): Context | undefined {
  const parent = typeof traceparent === 'string' ? parseTraceParent(traceparent) : null;
  return parent === null ? undefined : trace.setSpanContext(ROOT_CONTEXT, { ...parent, isRemote: true });
}

/**
 * The SDK rounds start times down to milliseconds, which shows short spans in the wrong order. This takes the fraction from the monotonic
 * clock, but stays within the wall clock's current millisecond.
 */
function createPreciseTime(clock: Clock): () => number {
  let offsetMs = 0;
  return () => {
    const [monotonicMs, wallMs] = [clock.monotonicMs(), clock.now()];
    const time = Math.min(Math.max(monotonicMs + offsetMs, wallMs), wallMs + 1);
    offsetMs = time - monotonicMs;
    return time;
  };
}
