/** The build output of `member/reader-process.ts`. This file is as deep in the package as the bundle, so the URL works from both. */
export const readerProgram = new URL('../../dist/bundle/importer.js', import.meta.url);
