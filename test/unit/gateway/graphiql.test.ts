import { readFile } from 'node:fs/promises';
import { buildSchema, parse, validate } from 'graphql';
import { expect, test } from 'vitest';
import { readSchemaText } from '../../../src/api/graphql/schema-text.ts';

const source = (name: string) => readFile(new URL(`../../../src/${name}`, import.meta.url), 'utf8');

test("GraphiQL's sample operations are valid against the schema", async () => {
  const [, firstSteps] = /defaultQuery = `([^`]*)`/.exec(await source('api/pages/graphiql.html'))!;
  const schema = buildSchema(readSchemaText());
  expect(validate(schema, parse(firstSteps!))).toEqual([]);
});
