import { getOperationAST, parse } from 'graphql';
import type { GraphQLSchema } from 'graphql';
import { CompiledOperations, compiledAfter } from '../../../src/gateway/graphql/compiled-operations.ts';

/** Executes as the gateway does what comes often. */
export function compile(schema: GraphQLSchema, query: string, bytesMax?: number) {
  const operations = new CompiledOperations(schema, bytesMax);
  const definition = getOperationAST(parse(query))!;
  for (let time = 0; time < compiledAfter; time += 1) void operations.execute(definition, { query }, {});
  return async (context?: unknown) => operations.execute(definition, { query }, context)!;
}
