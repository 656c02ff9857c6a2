import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace';
import { systemClock } from '../../src/platform/clock.ts';
import { createOtelTracer } from '../../src/platform/tracing/otel-tracer.ts';
import type { Trace } from './trace-collector.ts';

/** A tracer on the real SDK, whose spans can be read as soon as they have ended. */
export function createMemoryTracer(spansPerRequestMax = 100) {
  const exporter = new InMemorySpanExporter();
  const provider = new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] });
  return {
    tracer: createOtelTracer(provider.getTracer('test'), systemClock, spansPerRequestMax),
    /** Returns the attributes of each span with this name. */
    find: ({ traceId }: Trace, name: string) =>
      exporter
        .getFinishedSpans()
        .flatMap((span) => (span.spanContext().traceId === traceId && span.name === name ? [span.attributes] : [])),
  };
}
