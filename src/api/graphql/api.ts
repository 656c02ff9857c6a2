import type { ParsedApi } from '../../gateway/graphql/schema.ts';
import { describeUserError, messageOf } from '../../network/errors.ts';
import type { LoadedExtension } from '../../network/extension/module/load.ts';
import { features } from '../../network/registry.ts';
import { node, resolveNodeType } from './node.ts';
import { readExecutableSchema } from './schema-text.ts';
import type { Resolvers } from '../../network/model/graphql/resolvers.ts';

const userError = {
  UserError: {
    message: messageOf,
    messageId: (error) => describeUserError(error).messageId,
    messageParameters: (error) => describeUserError(error).messageParameters ?? [],
  },
} satisfies Resolvers;

/** Assembles the GraphQL API from all features and the extension module. */
export async function loadNetworkApi(extension?: LoadedExtension): Promise<ParsedApi> {
  const modules = await Promise.all(features.flatMap((feature) => (feature.resolvers ? [feature.resolvers()] : [])));
  const added = extension ? (await import('./extension/resolvers.ts')).extensionResolvers(extension) : [];
  return {
    typeDefs: readExecutableSchema(extension),
    resolvers: [node, userError, ...modules.flatMap(({ resolvers }) => resolvers), ...added],
    typeResolvers: Object.assign({ Node: resolveNodeType }, ...modules.map(({ typeResolvers }) => typeResolvers)),
  };
}
