import { limits } from '../config/limits.ts';
import type { Role } from '../config/settings.ts';
import { isTracingDisabled, readOtlpSettings } from '../config/tracing.ts';
import { settlesWithin, type Clock } from '../platform/clock.ts';
import type { Logger } from '../platform/logger.ts';
import { findHostProvider, type Provider } from '../platform/tracing/host-provider.ts';
import type { Tracer } from '../platform/tracing/tracer.ts';
import { readVersion } from '../platform/version.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

interface TracingOptions {
  readonly nodeId: string;
  /** The roles of this process. */
  readonly roles: readonly Role[];
  /** The number of a worker process, or undefined in the main process. */
  readonly worker?: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Returns undefined, without loading the SDK, if tracing is off. Call this first, so that the spans are flushed last. */
export async function startTracing(options: TracingOptions, stack: ShutdownStack): Promise<Tracer | undefined> {
  const { roles, clock, logger } = options;
  // A node that only runs a job handles no requests.
  if (roles.length === 0 || isTracingDisabled()) return undefined;
  const provider = findHostProvider() ?? (await openOtlpProvider(options));
  if (provider === undefined) return undefined;
  const { createOtelTracer } = await import('../platform/tracing/otel-tracer.ts');
  const tracer = createOtelTracer(provider.getTracer('starling', readVersion().version), clock, limits.tracingSpansPerRequestMax);
  stack.push('tracing', async () => {
    if (!(await settlesWithin(limits.tracingFlushMs, provider.finish(), clock)))
      logger.warn({}, 'stopping without exporting the last spans: the collector did not respond in time');
  });
  return tracer;
}

async function openOtlpProvider({ nodeId, roles, worker, logger }: TracingOptions): Promise<Provider | undefined> {
  const isMain = worker === undefined;
  // Workers have the same environment, and would repeat every message.
  const settings = readOtlpSettings((message) => isMain && logger.warn({}, message));
  if (settings === undefined) return undefined;
  const { createOtlpProvider } = await import('../platform/tracing/otlp-provider.ts');
  const resource = {
    'service.name': 'starling',
    'service.version': readVersion().version,
    'service.instance.id': isMain ? nodeId : `${nodeId}/${worker}`,
    'process.pid': process.pid,
    'starling.roles': roles.join(','),
  };
  if (isMain) logger.info({ protocol: settings.protocol }, 'tracing is on');
  return createOtlpProvider(settings, resource, logger);
}
