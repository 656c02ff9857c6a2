import {
  defaultFieldResolver,
  getNamedType,
  getNullableType,
  isLeafType,
  isListType,
  type GraphQLField,
  type GraphQLFieldResolver,
} from 'graphql';

type FieldResolver = GraphQLFieldResolver<unknown, unknown>;

/** Maps each wrapper to the resolver that it wraps. */
const originalResolvers = new WeakMap<FieldResolver, FieldResolver | undefined>();

/** Returns the application's unwrapped resolver, or undefined for a plain property. */
export function originalResolverOf({ resolve }: GraphQLField<unknown, unknown>): FieldResolver | undefined {
  return resolve && originalResolvers.has(resolve) ? originalResolvers.get(resolve) : resolve;
}

/**
 * Works around graphql/graphql-js#3528: when a list item fails synchronously, `graphql` abandons the promises of earlier items, and an
 * unhandled rejection crashes the process. Wrapping every item in a promise prevents synchronous failures. Returns undefined if the field
 * needs no resolver.
 */
export function safeResolver({ type }: GraphQLField<unknown, unknown>, resolver?: FieldResolver): FieldResolver | undefined {
  if (!isListType(getNullableType(type)) || isLeafType(getNamedType(type))) return resolver;
  const safe: FieldResolver = (source, args, context, info) => {
    const value = (resolver ?? defaultFieldResolver)(source, args, context, info);
    return value instanceof Promise ? value.then(wrapItemsInPromises) : wrapItemsInPromises(value);
  };
  originalResolvers.set(safe, resolver);
  return safe;
}

function wrapItemsInPromises(value: unknown): unknown {
  return Array.isArray(value) ? value.map((entry) => Promise.resolve(entry)) : value;
}
