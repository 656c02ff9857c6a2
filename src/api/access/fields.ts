import { defaultFieldResolver, Kind, type DocumentNode, type FieldDefinitionNode, type TypeNode } from 'graphql';
import type { ParsedApi, Resolver } from '../../gateway/graphql/schema.ts';
import type { LiveItem, LiveStream } from '../../gateway/live/live-stream.ts';
import type { Context } from '../../network/model/context.ts';
import { anonymousFields, anonymousSiteFields, ownContentFields } from './allowlist.ts';
import { isClosedTo } from '../../network/instance/members-only/setting.ts';
import { missingCredentialsError } from './policy.ts';

const rootTypes = ['Query', 'Mutation', 'Subscription'];

/** Guards every operation that is not on the allowlist, and every field that leads from an allowed operation to further objects. */
export function guardFields(api: ParsedApi, backendOnly: boolean): ParsedApi {
  const resolvers: Record<string, Record<string, Resolver>> = {};
  for (const [type, fields] of api.resolvers.flatMap((group) => Object.entries(group))) Object.assign((resolvers[type] ??= {}), fields);
  for (const [type, name] of findClosedFields(api.typeDefs, backendOnly)) {
    const fields = (resolvers[type] ??= {});
    const resolver = fields[name] ?? defaultFieldResolver;
    fields[name] = guard(type === 'Subscription' ? endWhenClosed(resolver) : resolver);
  }
  return { ...api, resolvers: [resolvers] };
}

export function* findClosedFields(typeDefs: DocumentNode, backendOnly: boolean): Generator<[type: string, field: string]> {
  const composites = readCompositeTypes(typeDefs);
  // The loop also visits the types that it adds.
  const reachable = new Set(rootTypes);
  for (const type of reachable)
    for (const field of composites.get(type) ?? []) {
      const [coordinate, result] = [`${type}.${field.name.value}`, nameOf(field.type)];
      if (ownContentFields.has(coordinate)) continue;
      if (anonymousFields.has(coordinate) || (!backendOnly && anonymousSiteFields.has(coordinate))) reachable.add(result);
      else if (rootTypes.includes(type) || (composites.has(result) && result !== 'UserError')) yield [type, field.name.value];
    }
}

/** Returns the fields of each object type. Interfaces and unions are included without fields. */
function readCompositeTypes(typeDefs: DocumentNode): Map<string, FieldDefinitionNode[]> {
  const types = new Map<string, FieldDefinitionNode[]>();
  for (const node of typeDefs.definitions) {
    if (node.kind === Kind.INTERFACE_TYPE_DEFINITION || node.kind === Kind.UNION_TYPE_DEFINITION) types.set(node.name.value, []);
    if (node.kind === Kind.OBJECT_TYPE_DEFINITION || node.kind === Kind.OBJECT_TYPE_EXTENSION)
      types.set(node.name.value, [...(types.get(node.name.value) ?? []), ...(node.fields ?? [])]);
  }
  return types;
}

const nameOf = (type: TypeNode): string => (type.kind === Kind.NAMED_TYPE ? type.name.value : nameOf(type.type));

const isAnonymous = ({ viewerId, hasServerKey }: Context): boolean => viewerId === null && !hasServerKey;

function guard(resolver: Resolver): Resolver {
  return (source, args, context, info) => {
    const { services, clientInfo }: Context = context;
    if (isAnonymous(context) && isClosedTo(services, clientInfo)) throw missingCredentialsError(services);
    return resolver(source, args, context, info);
  };
}

/** Ends an anonymous client's subscription when the site becomes members-only. */
function endWhenClosed(subscribe: Resolver): Resolver {
  async function watch(opening: unknown, { services }: Context): Promise<LiveStream<LiveItem>> {
    const stream = (await opening) as LiveStream<LiveItem>;
    const close = (): void => stream.fail(missingCredentialsError(services));
    if (services.membersOnly.isOn) close();
    else stream.afterEnd(services.membersOnly.onEnabled(close));
    return stream;
  }
  return (source, args, context, info) => {
    const opening = subscribe(source, args, context, info);
    return isAnonymous(context) ? watch(opening, context) : opening;
  };
}
