import type { Api } from '../../gateway/graphql/schema.ts';
import { messageOf } from '../../network/errors.ts';
import { features } from '../../network/registry.ts';
import { node, typeOfNode } from './node.ts';
import { readExecutableSchemaText } from './schema-text.ts';

/** Assembles the GraphQL API from all features. */
export async function loadNetworkApi(): Promise<Api> {
  const modules = await Promise.all(features.flatMap((feature) => (feature.resolvers ? [feature.resolvers()] : [])));
  return {
    typeDefs: readExecutableSchemaText(),
    resolvers: [node, { UserError: { message: messageOf } }, ...modules.flatMap(({ resolvers }) => resolvers)],
    typeResolvers: Object.assign({ Node: typeOfNode }, ...modules.map(({ typeResolvers }) => typeResolvers)),
  };
}
