import { readFileSync } from 'node:fs';
import type { OtlpSettings, Sampling } from '../platform/tracing/otlp-provider.ts';
import { parseUrl } from '../text/parse-url.ts';
import { limits } from './limits.ts';

// The standard `OTEL_*` variables. Platforms often set them for every program, so an unsupported value is a warning and never an error.

type Warn = (message: string) => void;

const samplerPattern = /^(parentbased_)?(always_on|always_off|traceidratio)$/;

export function isTracingDisabled(environment: NodeJS.ProcessEnv = process.env): boolean {
  return read(environment, 'OTEL_SDK_DISABLED')?.toLowerCase() === 'true';
}

/** Returns undefined unless the environment asks for an export that Starling supports. */
export function readOtlpSettings(warn: Warn, environment: NodeJS.ProcessEnv = process.env): OtlpSettings | undefined {
  const endpoint = readExporterOption(environment, 'ENDPOINT');
  const exporters = (read(environment, 'OTEL_TRACES_EXPORTER') ?? (endpoint.value ? 'otlp' : 'none')).toLowerCase().split(/\s*,\s*/);
  for (const name of exporters)
    if (name !== 'otlp' && name !== 'none') warn(`OTEL_TRACES_EXPORTER: ignoring "${name}", which is not supported; use otlp or none`);
  if (!exporters.includes('otlp')) return undefined;

  // The value is not logged, because it may contain a password.
  if (endpoint.value !== undefined && !/^https?:$/.test(parseUrl(endpoint.value)?.protocol ?? ''))
    return void warn(`${endpoint.name}: tracing is off, because this is not an HTTP URL such as http://localhost:4318`);

  const { name, value = 'http/protobuf' } = readExporterOption(environment, 'PROTOCOL');
  const protocol = value.toLowerCase();
  if (protocol !== 'http/protobuf' && protocol !== 'http/json')
    return void warn(`${name}: tracing is off, because "${value}" is not supported; use http/protobuf or http/json, usually on port 4318`);

  return {
    protocol,
    tls: {
      ca: readPemFile(environment, 'CERTIFICATE', warn),
      cert: readPemFile(environment, 'CLIENT_CERTIFICATE', warn),
      key: readPemFile(environment, 'CLIENT_KEY', warn),
    },
    sampling: readSampling(environment, warn),
    queuedSpansMax: readCount(environment, 'OTEL_BSP_MAX_QUEUE_SIZE', warn) ?? limits.tracingQueuedSpansDefault,
    batchSpansMax: readCount(environment, 'OTEL_BSP_MAX_EXPORT_BATCH_SIZE', warn) ?? limits.tracingBatchSpansDefault,
    batchDelayMs: readCount(environment, 'OTEL_BSP_SCHEDULE_DELAY', warn, 0) ?? limits.tracingBatchDelayDefaultMs,
  };
}

function readSampling(environment: NodeJS.ProcessEnv, warn: Warn): Sampling {
  const sampler = read(environment, 'OTEL_TRACES_SAMPLER') ?? 'parentbased_always_on';
  const [, prefix, kind] = samplerPattern.exec(sampler) ?? [];
  if (kind === undefined) {
    warn(`OTEL_TRACES_SAMPLER: using parentbased_always_on, because "${sampler}" is not supported; try parentbased_traceidratio`);
    return { followsParent: true, ratio: 1 };
  }
  const followsParent = prefix !== undefined;
  if (kind !== 'traceidratio') return { followsParent, ratio: kind === 'always_on' ? 1 : 0 };
  const ratio = Number(read(environment, 'OTEL_TRACES_SAMPLER_ARG') ?? 1);
  if (ratio >= 0 && ratio <= 1) return { followsParent, ratio };
  warn('OTEL_TRACES_SAMPLER_ARG: using 1, because this is not a number from 0 to 1');
  return { followsParent, ratio: 1 };
}

function readCount(environment: NodeJS.ProcessEnv, name: string, warn: Warn, min = 1): number | undefined {
  const text = read(environment, name);
  if (text === undefined) return undefined;
  if (/^\d+$/.test(text) && Number(text) >= min) return Number(text);
  return void warn(`${name}: using the default, because "${text}" is not a whole number of at least ${min}`);
}

function readPemFile(environment: NodeJS.ProcessEnv, option: string, warn: Warn): Buffer | undefined {
  const { name, value: path } = readExporterOption(environment, option);
  try {
    return path === undefined ? undefined : readFileSync(path);
  } catch (error) {
    // The value is not logged, because it may be a key instead of its path.
    return void warn(`${name}: ignoring the file, because it cannot be read (${(error as NodeJS.ErrnoException).code})`);
  }
}

/** The variable for traces overrides the one for all signals. */
function readExporterOption(environment: NodeJS.ProcessEnv, option: string): { readonly name: string; readonly value: string | undefined } {
  const forTraces = `OTEL_EXPORTER_OTLP_TRACES_${option}`;
  const name = read(environment, forTraces) === undefined ? `OTEL_EXPORTER_OTLP_${option}` : forTraces;
  return { name, value: read(environment, name) };
}

function read(environment: NodeJS.ProcessEnv, name: string): string | undefined {
  return environment[name]?.trim() || undefined;
}
