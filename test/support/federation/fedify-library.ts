import { existsSync } from 'node:fs';

/** A Fedify object. Its declarations cannot be used, because the type check must pass where Fedify is not installed. */
// oxlint-disable-next-line typescript/no-explicit-any
export type FedifyObject = any;

const entry = new URL('../../../node_modules/.cache/fedify/index.mjs', import.meta.url);

export const isFedifyMissing = !existsSync(entry);
export const fedifySkipNote = 'Fedify is not installed. "node scripts/fedify.ts" installs it.';

/** The packages `@fedify/fedify`, `@fedify/vocab` and `@fedify/vocab-runtime`. They are undefined if `isFedifyMissing`. */
export const { fedify, vocab, runtime }: FedifyObject = isFedifyMissing ? {} : await import(entry.href);
