import { activeSpan, inSpan } from '../platform/tracing/active-span.ts';
import type { Tracer } from '../platform/tracing/tracer.ts';
import type { Transport } from './transport.ts';

/** Records a span for each request, and sends its context along. The subject is omitted, because it is derived from a user id. */
export function traceTransport(transport: Transport, tracer: Tracer | undefined): Transport {
  if (tracer === undefined) return transport;
  const attributes = { 'messaging.system': transport.name, 'messaging.operation.name': 'request', 'messaging.operation.type': 'send' };
  return {
    ...transport,
    request(subject, message, options) {
      const span = activeSpan()?.startChild('request', { kind: 'client', attributes });
      return inSpan(span, () => transport.request(subject, span ? { ...message, traceparent: span.traceparent } : message, options));
    },
  };
}
