import { getOperationAST, parse, type GraphQLSchema } from 'graphql';
import type { SiteContext } from '../../../src/gateway/context.ts';
import { CompiledOperations, compilation } from '../../../src/gateway/graphql/compiled-operations.ts';

export const contextOf = (viewer?: string, publicUrl = 'https://example.org') =>
  ({ viewer, services: {}, clientInfo: { publicUrl } }) as SiteContext & { readonly viewer?: string };

/** Returns a function that executes the query through its compiled plan. */
export function compile(schema: GraphQLSchema, query: string, operations = new CompiledOperations(schema)) {
  const definition = getOperationAST(parse(query))!;
  for (let time = 0; time < compilation.after; time += 1) void operations.execute(definition, { query }, contextOf());
  return async (context = contextOf(), variables = {}) => operations.execute(definition, { query, variables }, context)!;
}
