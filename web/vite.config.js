import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig, minifySync } from 'vite';
import { textsByLanguage } from './texts-plugin.js';

const gateway = process.env.STARLING_GATEWAY ?? 'http://localhost:8080';

/** In production, the gateway inserts `<base>`. See README.md. */
const developmentBase = {
  name: 'development base',
  apply: 'serve',
  transformIndexHtml: () => [{ tag: 'base', attrs: { href: '/' }, injectTo: 'head-prepend' }],
};

/** Vite does not minify files in `public`, but this script blocks every page. */
const minifyLoadAgain = {
  name: 'minify load-again.js',
  writeBundle({ dir }) {
    const path = join(dir, 'load-again.js');
    writeFileSync(path, minifySync(path, readFileSync(path, 'utf8')).code);
  },
};

export default defineConfig({
  root: import.meta.dirname,
  // URLs are relative, because a proxy may serve the gateway under a path prefix.
  base: './',
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  build: {
    outDir: '../dist/web',
    emptyOutDir: true,
    // Also applies to CSS. Keep README.md and `isSupported` in public/load-again.js in step with it.
    target: ['chrome111', 'edge111', 'firefox125', 'safari16.4', 'ios16.4'],
    // The content security policy allows no `data:` for scripts and fonts.
    assetsInlineLimit: 0,
    license: { fileName: 'licenses.md' },
    reportCompressedSize: false,
    // Each page is an entry of its own.
    rolldownOptions: {
      checks: { bundlerTimings: false },
      input: ['index.html', 'machine-room.html'].map((page) => join(import.meta.dirname, page)),
      // Keep the first load together. Otherwise, each lazily loaded view would split off another shared chunk.
      output: {
        codeSplitting: {
          groups: [
            {
              name: 'base',
              tags: ['$initial'],
              test: (id) => !/\/web\/(site\/|dashboard\/|machine-room|index\.html)/.test(id),
              priority: 1,
            },
            { name: 'site', tags: ['$initial'], test: /\/web\/site\/(?!main\.tsx)/ },
          ],
        },
      },
    },
  },
  server: {
    port: 5173,
    proxy: {
      '/graphql': { target: gateway, ws: true, changeOrigin: true, rewriteWsOrigin: true, configure: removeOrigin },
      '/import': { target: gateway, changeOrigin: true, configure: removeOrigin },
      '/media': { target: gateway, changeOrigin: true, configure: removeOrigin },
    },
  },
  plugins: [developmentBase, textsByLanguage, minifyLoadAgain],
});

/** The gateway rejects cross-origin requests. */
function removeOrigin(proxy) {
  proxy.on('proxyReq', (request) => request.removeHeader('origin'));
}
