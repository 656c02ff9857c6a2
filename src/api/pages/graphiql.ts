import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { FastifyInstance } from 'fastify';
import { staticRoute } from '../access/routes.ts';
import { addStaticFiles } from './static-files.ts';

/** The build bundles `web/graphiql` here, so the page loads nothing from third parties. */
const folder = fileURLToPath(new URL('../../../dist/graphiql/', import.meta.url));

/** The editor needs inline styles, and its style sheet embeds fonts and images. */
const policy = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data:",
  "font-src 'self' data:",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join('; ');

/** Serves the GraphiQL IDE at /graphiql, if it has been built. */
export async function addGraphiqlRoutes(app: FastifyInstance): Promise<void> {
  const path = join(folder, 'index.html');
  if (!existsSync(path)) return;
  const page = readFileSync(path, 'utf8');
  app.get('/graphiql', staticRoute, (_, reply) =>
    reply.headers({ 'content-security-policy': policy, 'cache-control': 'no-cache' }).type('text/html; charset=utf-8').send(page),
  );
  await app.register((files) => addStaticFiles(files, folder));
}
