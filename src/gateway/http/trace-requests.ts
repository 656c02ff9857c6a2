import type { ServerResponse } from 'node:http';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { withSpan } from '../../platform/tracing/active-span.ts';
import type { Span, Tracer } from '../../platform/tracing/tracer.ts';

/** Health checks, metrics and static files are frequent, and their traces would be empty. */
const untracedRoutes = /^\/(?:healthz|readyz|metrics|assets\/.*)$|\/health\/?$/;

/** Records a span for each request to a route. It has the route's pattern, but not the URL, the headers or the client's IP address. */
export function traceRequests(app: FastifyInstance, tracer: Tracer): void {
  const spans = new WeakMap<FastifyRequest, Span>();
  app.addHook('onRequest', (request, { raw: response }, done) => {
    const span = startRequest(tracer, request);
    if (span !== undefined) {
      spans.set(request, span);
      response.once('close', () => endRequest(span, response));
    }
    done();
  });
  // The span becomes active only now, because admission control resumes a queued request in the context of another one.
  app.addHook('preHandler', (request, _, done) => withSpan(spans.get(request), done));
}

function startRequest(tracer: Tracer, { method, headers, routeOptions: { url: route } }: FastifyRequest): Span | undefined {
  if (route === undefined || method === 'OPTIONS' || untracedRoutes.test(route)) return undefined;
  const attributes = { 'http.request.method': method, 'http.route': route, 'url.scheme': 'http' };
  return tracer.startRequest(`${method} ${route}`, headers['traceparent'], attributes);
}

function endRequest(span: Span, { headersSent, statusCode }: ServerResponse): void {
  // There is no status if the client disconnected first.
  if (headersSent) span.set({ 'http.response.status_code': statusCode });
  if (statusCode >= 500) span.fail(String(statusCode));
  span.end();
}
