import {
  GraphQLObjectType,
  GraphQLScalarType,
  assertValidSchema,
  buildASTSchema,
  buildSchema,
  isAbstractType,
  isObjectType,
  type DocumentNode,
  type GraphQLFieldResolver,
  type GraphQLResolveInfo,
  type GraphQLSchema,
} from 'graphql';
import { withRecorder } from './mutation-recorder.ts';
import { withResumeToken } from './resume-token.ts';
import { scalars } from './scalars.ts';
import { safeResolver } from './safe-resolver.ts';

/** An application's GraphQL API. */
export interface Api {
  /**
   * The schema in SDL. It may declare the scalars `DateTime`, `Position` and `Long`. A parsed document is assumed to be valid, which makes
   * the start faster.
   */
  readonly typeDefs: string | DocumentNode;
  readonly resolvers: readonly Resolvers[];
  /** For each interface and union, returns the concrete type name of a row. */
  readonly typeResolvers?: Readonly<Record<string, (row: never) => string>>;
}

export interface ParsedApi extends Api {
  readonly typeDefs: DocumentNode;
}

/** @throws if a resolver has no matching field, so that typos fail at startup. */
export function createSchema({ typeDefs, resolvers, typeResolvers = {} }: Api): GraphQLSchema {
  const schema = typeof typeDefs === 'string' ? buildSchema(typeDefs) : buildASTSchema(typeDefs, { assumeValid: true });
  assertValidSchema(schema);
  attachScalars(schema);
  for (const type of Object.values(schema.getTypeMap())) if (isObjectType(type)) makeListsSafe(type);
  for (const group of resolvers) attachResolvers(schema, group);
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

/** Applies `safeResolver` to list fields that use the default resolver. */
function makeListsSafe(type: GraphQLObjectType): void {
  for (const field of Object.values(type.getFields())) field.resolve ??= safeResolver(field);
}

export function attachResolvers(schema: GraphQLSchema, resolversByType: Resolvers): void {
  for (const [typeName, fields] of Object.entries(resolversByType)) {
    for (const [name, resolver] of Object.entries(fields)) {
      const type = schema.getType(typeName);
      const field = type instanceof GraphQLObjectType ? type.getFields()[name] : undefined;
      if (field === undefined) throw new Error(`the schema has no field ${typeName}.${name}`);
      const resolve = resolver as GraphQLFieldResolver<unknown, unknown>;
      // Subscription payloads are already keyed by field name, so the default `resolve` works.
      if (typeName === 'Subscription') field.subscribe = withResumeToken(resolve);
      else field.resolve = safeResolver(field, typeName === 'Mutation' ? withRecorder(field, resolve) : resolve);
    }
  }
}

// Source, arguments and context are `never`, so that each resolver can declare its own types.
export type Resolver = (source: never, args: never, context: never, info: GraphQLResolveInfo) => unknown;

/** Resolvers by type name and field name. `Subscription` resolvers return a `LiveStream`. */
export type Resolvers = Readonly<Record<string, Readonly<Record<string, Resolver>>>>;
