import { GraphQLObjectType, GraphQLScalarType, assertValidSchema, buildSchema, isAbstractType, isObjectType } from 'graphql';
import type { GraphQLFieldResolver, GraphQLResolveInfo, GraphQLSchema } from 'graphql';
import { scalars } from './scalars.ts';
import { safeResolver } from './safe-resolver.ts';

/** What an application offers. */
export interface Api {
  /** In the schema language. It may declare the scalars `DateTime`, `Position` and `Long`. */
  readonly typeDefs: string;
  readonly resolvers: readonly Resolvers[];
  /** Says what a row is, for each interface and union. */
  readonly typeResolvers?: Readonly<Record<string, (row: never) => string>>;
}

/** @throws for a resolver without a field, so that a misspelt name is found at the start. */
export function createSchema({ typeDefs, resolvers, typeResolvers = {} }: Api): GraphQLSchema {
  const schema = buildSchema(typeDefs);
  assertValidSchema(schema);
  attachScalars(schema);
  for (const type of Object.values(schema.getTypeMap())) if (isObjectType(type)) makeListsSafe(type);
  for (const concern of resolvers) attachResolvers(schema, concern);
  for (const [name, resolveType] of Object.entries(typeResolvers)) {
    const type = schema.getType(name);
    if (!isAbstractType(type)) throw new Error(`the schema has no interface or union ${name}`);
    type.resolveType = (row) => resolveType(row as never);
  }
  return schema;
}

function attachScalars(schema: GraphQLSchema): void {
  for (const [name, scalar] of Object.entries(scalars)) {
    const type = schema.getType(name);
    if (type instanceof GraphQLScalarType) Object.assign(type, scalar);
  }
}

/** Those that are properties of their parent, and have no resolver of their own. */
function makeListsSafe(type: GraphQLObjectType): void {
  for (const field of Object.values(type.getFields())) field.resolve ??= safeResolver(field);
}

export function attachResolvers(schema: GraphQLSchema, resolversByType: Resolvers): void {
  for (const [typeName, fields] of Object.entries(resolversByType)) {
    for (const [name, resolver] of Object.entries(fields)) {
      const type = schema.getType(typeName);
      const field = type instanceof GraphQLObjectType ? type.getFields()[name] : undefined;
      if (field === undefined) throw new Error(`the schema has no field ${typeName}.${name}`);
      // What a subscription gives is already named like its field, so that it needs no `resolve`.
      if (typeName === 'Subscription') field.subscribe = resolver as GraphQLFieldResolver<unknown, unknown>;
      else field.resolve = safeResolver(field, resolver as GraphQLFieldResolver<unknown, unknown>);
    }
  }
}

// Source, arguments and context are `never` here, so that each resolver may name its own.
export type Resolver = (source: never, args: never, context: never, info: GraphQLResolveInfo) => unknown;

/** Resolvers by the type and the name of their field. A field of `Subscription` gives a `LiveStream`. */
export type Resolvers = Readonly<Record<string, Readonly<Record<string, Resolver>>>>;
