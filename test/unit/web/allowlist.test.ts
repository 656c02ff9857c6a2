import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildASTSchema, Kind, parse, separateOperations, TypeInfo, visit, visitWithTypeInfo, type DocumentNode } from 'graphql';
import { expect, test } from 'vitest';
import { findClosedFields } from '../../../src/api/access/fields.ts';
import { loadNetworkApi } from '../../../src/api/graphql/api.ts';

const folder = join(import.meta.dirname, '../../../web');
const documents = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.graphql'))
  .map((name) => ({ definitions: parse(readFileSync(join(folder, name), 'utf8')).definitions }));
const fragments = documents.flatMap(({ definitions }) => definitions.filter(({ kind }) => kind === Kind.FRAGMENT_DEFINITION));
const operations = documents.flatMap(({ definitions }) => {
  const own = definitions.filter(({ kind }) => kind === Kind.OPERATION_DEFINITION);
  const separated = separateOperations({ kind: Kind.DOCUMENT, definitions: [...own, ...fragments] });
  return Object.entries(separated).map(([name, document]) => ({ name, document }));
});

const { typeDefs } = await loadNetworkApi();
const schema = buildASTSchema(typeDefs, { assumeValidSDL: true });

/** Leaves out the fields that a page requests only under a condition, such as being logged in. */
function fieldsOf(document: DocumentNode): string[] {
  const [types, found] = [new TypeInfo(schema), new Set<string>()];
  visit(
    document,
    visitWithTypeInfo(types, {
      Field: ({ name, directives }) => (directives?.length ? false : void found.add(`${types.getParentType()?.name}.${name.value}`)),
    }),
  );
  return [...found];
}

test.each([false, true])(
  'the operations that visitors and suspended members may start need no closed field (backend only: %s)',
  (backendOnly) => {
    const closed = new Set([...findClosedFields(typeDefs, backendOnly)].map((coordinate) => coordinate.join('.')));
    const open = operations
      .map(({ name, document }) => ({ name, closed: fieldsOf(document).filter((field) => closed.has(field)) }))
      .filter((operation) => !operation.closed.some((field) => /^(Query|Mutation|Subscription)\./.test(field)));
    expect(open.map(({ name }) => name)).toEqual(expect.arrayContaining(['AccountStatus', 'Appeal', 'DeleteSuspendedAccount']));
    expect(open.filter((operation) => operation.closed.length > 0)).toEqual([]);
  },
);
