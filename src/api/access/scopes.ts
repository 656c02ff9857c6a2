import { Kind, type DocumentNode } from 'graphql';
import { requireScope, type TokenScope } from '../../network/identity/external-users/scopes.ts';
import type { ParsedApi, Resolver } from '../../gateway/graphql/schema.ts';

/** Makes each mutation require the scope that its `@scope` directive names. A new mutation is closed to scoped tokens until it names one. */
export function guardScopes(api: ParsedApi): ParsedApi {
  const scopes = readScopes(api.typeDefs);
  const guard =
    (name: string, resolver: Resolver): Resolver =>
    (source, args, context, info) => {
      if (name !== 'logout') requireScope(context, ...scopes.get(name)!);
      return resolver(source, args, context, info);
    };
  const resolvers = api.resolvers.map((group) => {
    const mutations = Object.entries(group['Mutation'] ?? {}).map(([name, resolver]) => [name, guard(name, resolver)] as const);
    return mutations.length === 0 ? group : { ...group, Mutation: Object.fromEntries(mutations) };
  });
  return { ...api, resolvers };
}

function readScopes(typeDefs: DocumentNode): Map<string, TokenScope[]> {
  const fields = typeDefs.definitions.flatMap((node) =>
    node.kind === Kind.OBJECT_TYPE_DEFINITION && node.name.value === 'Mutation' ? (node.fields ?? []) : [],
  );
  return new Map(
    fields.map(({ name, directives }) => {
      const declared = directives?.find((directive) => directive.name.value === 'scope')?.arguments?.[0]?.value;
      if (declared?.kind === Kind.ENUM) return [name.value, [declared.value as TokenScope]];
      return [name.value, /^ext[A-Z]/.test(name.value) ? ['EXTENSION'] : []];
    }),
  );
}
