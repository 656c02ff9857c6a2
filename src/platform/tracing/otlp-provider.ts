import { ExportResultCode, type ExportResult } from '@opentelemetry/core';
import { OTLPTraceExporter as JsonExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { OTLPTraceExporter as ProtobufExporter } from '@opentelemetry/exporter-trace-otlp-proto';
import {
  defaultResource,
  detectResources,
  resourceAttributesEnvDetector,
  resourceFromAttributes,
  serviceNameEnvDetector,
} from '@opentelemetry/resources';
import {
  BatchSpanProcessor,
  ParentBasedSampler,
  TraceIdRatioBasedSampler,
  TracerProvider,
  type Sampler,
  type SpanExporter,
  type SpanProcessor,
} from '@opentelemetry/sdk-trace';
import type { Logger } from '../logger.ts';
import type { Provider } from './host-provider.ts';
import type { Attributes } from './tracer.ts';

/** The exporters and the resource detectors read the other `OTEL_*` variables themselves. */
export interface OtlpSettings {
  readonly protocol: 'http/protobuf' | 'http/json';
  readonly tls: Readonly<Record<'ca' | 'cert' | 'key', Buffer | undefined>>;
  readonly sampling: Sampling;
  readonly queuedSpansMax: number;
  readonly batchSpansMax: number;
  readonly batchDelayMs: number;
}

export interface Sampling {
  /** If true, `ratio` applies only to requests that continue no trace. */
  readonly followsParent: boolean;
  /** The fraction of traces to record, from 0 to 1. */
  readonly ratio: number;
}

/** Creates a provider that exports spans over OTLP. The environment overrides the attributes in `resource`. */
export function createOtlpProvider(settings: OtlpSettings, resource: Attributes, logger: Logger): Provider {
  // The default agent would follow `HTTP_PROXY`, even to a collector on this machine. With our own, the exporter reads no certificates.
  const options = { httpAgentOptions: { ...settings.tls, keepAlive: true, proxyEnv: undefined } };
  const exporter = settings.protocol === 'http/json' ? new JsonExporter(options) : new ProtobufExporter(options);
  const provider = new TracerProvider({
    sampler: createSampler(settings.sampling),
    resource: defaultResource()
      .merge(resourceFromAttributes(resource))
      .merge(detectResources({ detectors: [resourceAttributesEnvDetector, serviceNameEnvDetector] })),
    spanProcessors: [createProcessor(exporter, settings, logger)],
  });
  return { getTracer: (...args) => provider.getTracer(...args), finish: () => provider.shutdown() };
}

function createSampler({ followsParent, ratio }: Sampling): Sampler {
  const root = new TraceIdRatioBasedSampler(ratio);
  return followsParent ? new ParentBasedSampler({ root }) : root;
}

/** Batches spans, and logs when they are lost. The SDK reports that only to a global logger, which belongs to the host application. */
function createProcessor(
  exporter: SpanExporter,
  { queuedSpansMax, batchSpansMax, batchDelayMs }: OtlpSettings,
  logger: Logger,
): SpanProcessor {
  let queued = 0;
  let isFailing = false;
  let hasReportedOverflow = false;

  function logChange({ code, error }: ExportResult): void {
    const wasFailing = isFailing;
    isFailing = code !== ExportResultCode.SUCCESS;
    if (wasFailing && !isFailing) logger.info({}, 'exporting spans again');
    if (wasFailing || !isFailing) return;
    logger.warn(
      { error: error?.message, code: (error as { readonly code?: unknown } | undefined)?.code },
      'cannot export spans, so they are dropped; check the collector and the OTEL_EXPORTER_OTLP_* variables',
    );
  }

  const observed: SpanExporter = {
    export(spans, done) {
      queued -= spans.length;
      exporter.export(spans, (result) => {
        logChange(result);
        done(result);
      });
    },
    shutdown: () => exporter.shutdown(),
  };
  const batches = new BatchSpanProcessor({
    exporter: observed,
    maxQueueSize: queuedSpansMax,
    maxExportBatchSize: batchSpansMax,
    scheduledDelayMillis: batchDelayMs,
  });

  return {
    onStart: () => undefined,
    onEnd(span) {
      if (queued < queuedSpansMax) {
        queued += 1;
        batches.onEnd(span);
      } else if (!isFailing && !hasReportedOverflow) {
        hasReportedOverflow = true;
        logger.warn({}, 'dropping spans because the collector cannot keep up; sample fewer requests with OTEL_TRACES_SAMPLER');
      }
    },
    forceFlush: () => batches.forceFlush(),
    shutdown: () => batches.shutdown(),
  };
}
