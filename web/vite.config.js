import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig, minifySync } from 'vite';
import { textsByLanguage } from './texts-plugin.js';

const gateway = process.env.STARLING_GATEWAY ?? 'http://localhost:8080';

/** The gateway does the same for addresses with a slash in them: see README.md. */
const baseOfDevelopment = {
  name: 'base of development',
  apply: 'serve',
  transformIndexHtml: () => [{ tag: 'base', attrs: { href: '/' }, injectTo: 'head-prepend' }],
};

/** Vite copies `public` as it is, but every page waits for this one. */
const smallLoadAgain = {
  name: 'small load-again.js',
  writeBundle({ dir }) {
    const path = join(dir, 'load-again.js');
    writeFileSync(path, minifySync(path, readFileSync(path, 'utf8')).code);
  },
};

export default defineConfig({
  root: import.meta.dirname,
  // Relative addresses: the gateway may stand below a path of a proxy.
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
      // What a page needs at once stays together. Each view that is loaded later would else cut a file out of it.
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
      '/graphql': { target: gateway, ws: true, changeOrigin: true, rewriteWsOrigin: true, configure: asOwnOrigin },
      '/media': { target: gateway, changeOrigin: true, configure: asOwnOrigin },
    },
  },
  plugins: [baseOfDevelopment, textsByLanguage, smallLoadAgain],
});

/** The gateway answers pages of its own origin alone. */
function asOwnOrigin(proxy) {
  proxy.on('proxyReq', (request) => request.removeHeader('origin'));
}
