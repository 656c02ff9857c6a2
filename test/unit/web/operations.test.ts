import { Kind, buildASTSchema, buildSchema, lexicographicSortSchema, parse } from 'graphql';
import { assert, describe, expect, test } from 'vitest';
import { readSiteOperations } from '../../../scripts/generate/files.ts';
import { documentOf, operationModules, parseDefinitions } from '../../../scripts/generate/operations.ts';
import { readExecutableSchema } from '../../../src/api/graphql/schema-text.ts';
import { limits } from '../../../src/config/limits.ts';
import { compiledFieldsMax } from '../../../src/gateway/graphql/compiled-operations.ts';
import { prepareDocument } from '../../../src/gateway/graphql/documents.ts';
import { sourceFiles } from '../../support/source-files.ts';

describe("the site's operations", () => {
  const schema = buildASTSchema(readExecutableSchema());
  const definitions = parseDefinitions(schema, readSiteOperations());
  const operations = [...definitions]
    .filter(([, { kind }]) => kind === Kind.OPERATION_DEFINITION)
    .map(([name, operation]) => ({ name, text: documentOf(operation, definitions) }));
  const files = sourceFiles('web');

  test('are valid and within the limits of the gateway', () => {
    for (const { name, text } of operations) {
      expect(prepareDocument(schema, text), name).not.toHaveProperty('errors');
      if (name.endsWith('Subscription')) expect(parse(text).tokenCount, name).toBeLessThanOrEqual(limits.subscribeTokensMax);
    }
  });

  test('are small enough to be compiled', () => {
    for (const { name, text } of operations) {
      const prepared = prepareDocument(schema, text);
      assert(!('errors' in prepared));
      expect(prepared.analysis.fields, name).toBeLessThanOrEqual(compiledFieldsMax);
    }
  });

  test('leave room for a full page of replies in a thread', () => {
    const prepared = prepareDocument(schema, operations.find(({ name }) => name === 'ThreadQuery')!.text);
    assert(!('errors' in prepared));
    const complexity = prepared.analysis.complexity(null, { url: '/', first: 50 });
    expect(complexity).toBeGreaterThan(0);
    expect(complexity).toBeLessThanOrEqual(limits.queryComplexityMax);
  });

  test('are all used', () => {
    const words = new Set(files.flatMap(({ path, text }) => (path.endsWith('.generated.ts') ? [] : text.split(/\W+/))));
    expect(operations.map(({ name }) => name[0]!.toLowerCase() + name.slice(1)).filter((name) => !words.has(name))).toEqual([]);
  });

  test('leave no generated file without a source', () => {
    const generated = files.map(({ path }) => path).filter((path) => path.endsWith('.generated.ts'));
    expect(generated.toSorted()).toEqual(Object.keys(operationModules(schema, definitions)).toSorted());
  });

  test('are generated independently of the order of the schema', () => {
    expect(operationModules(lexicographicSortSchema(schema), definitions)).toEqual(operationModules(schema, definitions));
  });
});

describe('the generator', () => {
  const schema = buildSchema(`
    enum Size { SMALL BIG }
    input Where { size: Size!, limit: Int! = 1, not: Where }
    type Bird { id: ID!, names: [String]! }
    type Tree { size: Size }
    union Thing = Tree | Bird
    type Query { bird: Bird, thing(where: Where): Thing! }
  `);
  const generate = (text: string) => {
    const files = { 'web/a.graphql': text, 'web/b.graphql': 'fragment Id on Bird { id } fragment Bird on Bird { ...Id }' };
    return operationModules(schema, parseDefinitions(schema, files))['web/a.generated.ts'];
  };
  const filtered = 'query A($where: Where) { thing(where: $where) { ...Id } }';

  test.for([
    ['aliases and null', 'query A { one: bird { names } }', '{ one: { names: ReadonlyArray<string | null> } | null }'],
    ['unions', 'query A { thing { __typename ...Id } }', "thing: Id & { __typename: 'Bird' } | { __typename: 'Tree' }"],
    ['enums', 'query A { thing { ... on Tree { size } } }', "type Size = 'BIG' | 'SMALL'"],
    ['conditions', 'query A($a: Boolean!) { bird @skip(if: $a) { ...Id @include(if: $a) } }', '{ bird?: Partial<Id> | null }'],
    ['variables', filtered, 'Operation<AQuery, { where?: Where | null }>'],
    ['input types', filtered, 'type Where = { limit?: number; not?: Where | null; size: Size }'],
    ['nested fragments', 'query A { bird { ...Bird ...Id } }', '"{bird{...Bird...Id}}" + birdFragment + idFragment\n'],
  ] as const)('handles %s', ([, text, expected]) => {
    expect(generate(text)?.replaceAll('readonly ', '').replaceAll(' ...', '...')).toContain(expected);
  });

  test('reports the location of a misspelt field', () => {
    expect(() => generate('query A {\n bird { name } }')).toThrow(/Cannot query field "name".*web\/a\.graphql:2/s);
  });

  test('rejects an operation without a name', () => {
    expect(() => generate('{ bird { id } }')).toThrow('web/a.graphql');
  });
});
