import { dirname, resolve } from 'node:path';
import { fastifyStatic } from '@fastify/static';
import type { FastifyInstance } from 'fastify';
import { staticRoute } from '../access/routes.ts';

/** Serves a folder that Vite has built, except its HTML pages. Call it in a plugin of its own, because it marks every route as static. */
export async function addStaticFiles(files: FastifyInstance, folder: string): Promise<void> {
  files.addHook('onRoute', (route) => void (route.config = { ...route.config, ...staticRoute.config }));
  await files.register(fastifyStatic, {
    root: resolve(folder),
    // Register only the files that exist at startup, which rules out path traversal.
    wildcard: false,
    index: false,
    globIgnore: ['**/*.{html,br,gz}'],
    preCompressed: true,
    cacheControl: false,
    decorateReply: false,
    // Asset file names contain a content hash.
    setHeaders: (reply, path) =>
      void reply.header('cache-control', dirname(path).endsWith('assets') ? 'public, max-age=31536000, immutable' : 'no-cache'),
  });
}
