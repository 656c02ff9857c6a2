import { buildSchema } from 'graphql';
import { readExecutableSchemaText } from '../../src/api/graphql/schema-text.ts';
import { resolverTypes } from './resolver-types.ts';

/** The generated source files, by their path from the root of the repository. */
export async function generatedFiles(): Promise<Record<string, string>> {
  const schema = buildSchema(readExecutableSchemaText());
  return { 'src/network/model/graphql/schema.generated.ts': resolverTypes(schema) };
}
