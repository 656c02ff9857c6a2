import { defineConfig } from 'vite';

// GraphiQL has a build of its own, so that React and the editor share no chunk with the site, and are not precompressed, which is slow.

export default defineConfig({
  root: import.meta.dirname,
  // URLs are relative, because a proxy may serve the gateway under a path prefix.
  base: './',
  build: {
    emptyOutDir: true,
    // The page is served at /graphiql, so its relative URLs start one level up.
    assetsDir: 'graphiql/assets',
    chunkSizeWarningLimit: Infinity,
    reportCompressedSize: false,
    // React packages contain "use client", which means nothing without server rendering.
    rolldownOptions: { checks: { bundlerTimings: false, moduleLevelDirective: false } },
  },
  worker: { format: 'es' },
});
