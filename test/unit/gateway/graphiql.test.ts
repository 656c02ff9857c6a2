import { readFile } from 'node:fs/promises';
import { buildSchema, parse, validate } from 'graphql';
import { expect, test } from 'vitest';
import { readSchemaText } from '../../../src/api/graphql/schema-text.ts';

test("GraphiQL's sample operations are valid against the schema", async () => {
  const page = await readFile(new URL('../../../web/graphiql/index.html', import.meta.url), 'utf8');
  const [, firstSteps] = /<pre id="examples" hidden>([^<]*)</.exec(page)!;
  const schema = buildSchema(readSchemaText());
  expect(validate(schema, parse(firstSteps!))).toEqual([]);
});
