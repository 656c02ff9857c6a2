import {
  GraphQLError,
  GraphQLObjectType,
  GraphQLScalarType,
  Kind,
  assertValidSchema,
  buildSchema,
  defaultFieldResolver,
  getNamedType,
  getNullableType,
  isAbstractType,
  isLeafType,
  isListType,
  isObjectType,
} from 'graphql';
import type { GraphQLField, GraphQLFieldResolver, GraphQLResolveInfo, GraphQLScalarTypeConfig, GraphQLSchema } from 'graphql';
import { LRUCache } from 'lru-cache';
import { formatPosition, parsePosition } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import { badUserInput } from '../errors.ts';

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
function safeResolver({ type }: GraphQLField<unknown, unknown>, resolver?: FieldResolver): FieldResolver | undefined {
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

type Scalar<Internal, External> = Pick<GraphQLScalarTypeConfig<Internal, External>, 'serialize' | 'parseValue' | 'parseLiteral'>;

/** Dates whose text is remembered. Most pages show the same entries as those before, and to write a date costs more than all other fields of one. */
const datesRememberedMax = 10_000;

const dates = new LRUCache<number, string>({ max: datesRememberedMax, memoMethod: (ms) => new Date(ms).toISOString() });

/** Inside: milliseconds since the epoch. It is never an argument. */
const dateTime: Scalar<number, string> = {
  serialize: (value) => dates.memo(value as number),
  parseValue: notAnInput('DateTime'),
  parseLiteral: notAnInput('DateTime'),
};

/** Inside: a `Position`. Resolvers check whether it is one of this log. */
const position: Scalar<Position, string> = {
  serialize: (value) => formatPosition(value as Position),
  parseValue: (value) => positionFrom(value),
  parseLiteral: (node) => positionFrom(node.kind === Kind.STRING ? node.value : undefined),
};

const long: Scalar<number, number> = {
  serialize(value) {
    if (!Number.isSafeInteger(value)) throw new TypeError('a Long must be a safe integer');
    return value as number;
  },
  parseValue: notAnInput('Long'),
  parseLiteral: notAnInput('Long'),
};

export const scalars = { DateTime: dateTime, Position: position, Long: long };

function positionFrom(value: unknown): Position {
  const parsed = typeof value === 'string' ? parsePosition(value) : undefined;
  if (parsed === undefined) throw badUserInput('This is not a position: hand back one that an answer contained.');
  return parsed;
}

function notAnInput(name: string): () => never {
  return () => {
    throw new GraphQLError(`${name} is never an argument.`);
  };
}
