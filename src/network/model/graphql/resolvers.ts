import type { GraphQLResolveInfo } from 'graphql';
import type { LiveItem } from '../../../gateway/live/live-stream.ts';
import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import type { Context } from '../context.ts';
import type { FieldArguments, ObjectTypes, Source } from './schema.generated.ts';

/** Resolvers by type and field. The compiler checks their names, arguments and results against the schema. */
export type Resolvers = {
  readonly [Type in keyof ObjectTypes]?: { readonly [Field in keyof ObjectTypes[Type]]?: Resolver<Type, Field> };
};

export type Resolver<Type extends keyof ObjectTypes, Field extends keyof ObjectTypes[Type]> = (
  source: Type extends 'Query' | 'Mutation' | 'Subscription' ? unknown : Source<Type>,
  args: ArgumentsOf<`${Type}.${Field & string}`>,
  context: Context,
  info: GraphQLResolveInfo,
) => MaybePromise<Type extends 'Subscription' ? AsyncIterable<LiveItem> : ObjectTypes[Type][Field]>;

type ArgumentsOf<Name> = Name extends keyof FieldArguments ? FieldArguments[Name] : object;
