import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { buildSchema, parse, validate } from 'graphql';
import { expect, test } from 'vitest';
import { readSchemaText } from '../../../src/api/graphql/schema-text.ts';

const schema = buildSchema(readSchemaText());
const site = new URL('../../../web/site/', import.meta.url);
const files = readdirSync(site, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('documents.ts'));

test.for(files)('the API understands what the site asks in %s', async (file) => {
  const operations = operationsIn(await import(fileURLToPath(new URL(file, site))), file);
  expect(operations).not.toEqual([]);
  expect(operations.flatMap(([name, text]) => validate(schema, parse(text)).map(({ message }) => `${name}: ${message}`))).toEqual([]);
});

/** Fragments are checked where they are used. */
function operationsIn(exported: unknown, name: string): [name: string, text: string][] {
  if (typeof exported === 'string') return /^\s*(query|mutation|subscription|\{)/.test(exported) ? [[name, exported]] : [];
  return Object.entries(exported as object).flatMap(([key, value]) => operationsIn(value, key));
}
