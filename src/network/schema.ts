import { readFileSync } from 'node:fs';

/** The contract as clients are given it. */
export function readSchemaText(): string {
  return readFileSync(new URL('./schema.graphql', import.meta.url), 'utf8');
}
