import { getOperationAST, parse, type GraphQLSchema } from 'graphql';
import { CompiledOperations, compiledAfter } from '../../../src/gateway/graphql/compiled-operations.ts';

/** Returns a function that executes the query through its compiled plan. */
export function compile(schema: GraphQLSchema, query: string, bytesMax?: number) {
  const operations = new CompiledOperations(schema, bytesMax);
  const definition = getOperationAST(parse(query))!;
  for (let time = 0; time < compiledAfter; time += 1) void operations.execute(definition, { query }, {});
  return async (context?: unknown) => operations.execute(definition, { query }, context)!;
}
