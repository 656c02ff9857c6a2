// The interface through which Starling records spans. While tracing is off there is no tracer, and no port is wrapped.
//
// Only a client's request starts a trace. Every other span needs a parent, so background loops, imports and replays record nothing.
//
// Names and attributes leave the system, so they must come from Starling's own code: never from a request, a row or an error message.

export type Attributes = Readonly<Record<string, string | number | boolean | string[] | undefined>>;

export interface SpanOptions {
  /** Defaults to `internal`. */
  readonly kind?: 'internal' | 'server' | 'client' | 'consumer';
  readonly attributes?: Attributes;
  /** A time from `Tracer.now`, for a span that is recorded afterwards. */
  readonly startedAt?: number;
}

export interface Span {
  /** The W3C trace context with which another process continues the trace. */
  readonly traceparent: string;
  /** Returns undefined if this span has ended, or if its request has too many spans. */
  startChild(name: string, options?: SpanOptions): Span | undefined;
  /** Runs `work` so that the host application's spans, such as that of an extension's `fetch`, become children of this span. */
  enter<T>(work: () => T): T;
  set(attributes: Attributes): void;
  /** Marks the span as failed. `type` is an error code. */
  fail(type: string): void;
  end(endedAt?: number): void;
}

export interface Tracer {
  /** Starts the span of a request, in a new trace unless `traceparent` is valid. Returns undefined if it is not sampled. */
  startRequest(name: string, traceparent: unknown, attributes: Attributes): Span | undefined;
  /** Continues a trace from another process. Returns undefined unless `traceparent` is valid and the span is sampled. */
  continueTrace(name: string, traceparent: unknown, options: SpanOptions): Span | undefined;
  /** Milliseconds since the epoch, with a fraction. */
  now(): number;
}
