import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { FastifyInstance } from 'fastify';
import { staticRoute } from '../access/routes.ts';

/** The build copies GraphiQL's assets here, so the page loads nothing from third parties. */
const folder = new URL('../../../dist/graphiql/', import.meta.url);
const types: Readonly<Record<string, string>> = {
  'react.js': 'text/javascript',
  'react-dom.js': 'text/javascript',
  'graphql-ws.js': 'text/javascript',
  'graphiql.js': 'text/javascript',
  'graphiql.css': 'text/css',
};

/** Serves the GraphiQL IDE at /graphiql. */
export function addGraphiqlRoutes(app: FastifyInstance): void {
  const page = readFileSync(new URL('graphiql.html', import.meta.url), 'utf8');
  const policy = contentSecurityPolicy(page);
  app.get('/graphiql', staticRoute, (_, reply) =>
    reply.header('content-security-policy', policy).type('text/html; charset=utf-8').send(page),
  );
  for (const [name, type] of Object.entries(types)) {
    // Loaded on first request, because most nodes never serve it.
    let content: Buffer | undefined;
    app.get(`/graphiql/${name}`, staticRoute, (_, reply) => {
      content ??= readFileSync(new URL(name, folder));
      return reply.type(`${type}; charset=utf-8`).header('cache-control', 'public, max-age=3600').send(content);
    });
  }
}

/** Allows our own script files, and the inline script by its hash. The editor needs inline styles. */
function contentSecurityPolicy(page: string): string {
  const script = /<script>([\s\S]*?)<\/script>/.exec(page)?.[1] ?? '';
  const hash = createHash('sha256').update(script).digest('base64');
  return [
    "default-src 'none'",
    `script-src 'self' 'sha256-${hash}'`,
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data:",
    "font-src 'self' data:",
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ');
}
