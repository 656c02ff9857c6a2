import { defaultFieldResolver, getNamedType, getNullableType, isLeafType, isListType } from 'graphql';
import type { GraphQLField, GraphQLFieldResolver } from 'graphql';

type FieldResolver = GraphQLFieldResolver<unknown, unknown>;

/** What each safe resolver was made of. */
const ownResolvers = new WeakMap<FieldResolver, FieldResolver | undefined>();

/** As the application gave it. Undefined for a property. */
export function ownResolverOf({ resolve }: GraphQLField<unknown, unknown>): FieldResolver | undefined {
  return resolve && ownResolvers.has(resolve) ? ownResolvers.get(resolve) : resolve;
}

/**
 * `graphql` forgets what it has begun for the first entries of a list when a later one fails at once (graphql/graphql-js#3528), and an unhandled rejection
 * ends the process. Here each entry comes as a promise, so that none fails at once. Undefined: the field needs no resolver.
 */
export function safeResolver({ type }: GraphQLField<unknown, unknown>, resolver?: FieldResolver): FieldResolver | undefined {
  if (!isListType(getNullableType(type)) || isLeafType(getNamedType(type))) return resolver;
  const safe: FieldResolver = (source, args, context, info) => {
    const value = (resolver ?? defaultFieldResolver)(source, args, context, info);
    return value instanceof Promise ? value.then(entriesApart) : entriesApart(value);
  };
  ownResolvers.set(safe, resolver);
  return safe;
}

function entriesApart(value: unknown): unknown {
  return Array.isArray(value) ? value.map((entry) => Promise.resolve(entry)) : value;
}
