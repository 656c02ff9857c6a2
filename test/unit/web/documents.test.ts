import { buildSchema, parse, validate } from 'graphql';
import { expect, test } from 'vitest';
import { mutations, queries, subscriptions } from '../../../web/site/data/documents.ts';
import { readSchemaText } from '../../../src/network/schema.ts';

const schema = buildSchema(readSchemaText());

test.for(Object.entries({ ...queries, ...mutations, ...subscriptions }))('the API understands what the site asks: %s', ([, document]) => {
  expect(validate(schema, parse(document))).toEqual([]);
});
