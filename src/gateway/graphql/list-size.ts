import {
  GraphQLInt,
  Kind,
  getNullableType,
  isListType,
  type FieldNode,
  type GraphQLArgument,
  type GraphQLField,
  type ValueNode,
} from 'graphql';
import { limits } from '../../config/limits.ts';

export type Variables = Readonly<Record<string, unknown>> | null | undefined;

type Field = GraphQLField<unknown, unknown>;

/** How many items of a list or a connection count toward a query's complexity. */
export interface ListSize {
  requested(node: FieldNode, variables: Variables): number;
  readonly typical?: number | undefined;
}

/**
 * The size that the schema states with `@listSize` or with an argument `first`. Every list that can be nested in itself needs one,
 * which a test enforces, because it would otherwise multiply the work of a query for free.
 */
export function listSizeOf(field: Field): ListSize | undefined {
  const assumed = declaredSize(field, 'assumedSize');
  if (assumed !== undefined) {
    const count = isBatchLookup(field) ? countIds : (node: FieldNode, variables: Variables) => intArgument(node, 'first', variables);
    return { requested: (node, variables) => Math.max(count(node, variables) ?? assumed, 1), typical: declaredSize(field, 'typicalSize') };
  }
  const first = field.args.find(({ name, type }) => name === 'first' && type === GraphQLInt);
  if (!first) return undefined;
  const sizeDefault = defaultPageSize(first);
  return {
    requested(node, variables) {
      const size = intArgument(node, 'first', variables) ?? intArgument(node, 'last', variables) ?? sizeDefault;
      // The resolver rejects larger sizes.
      return Math.min(Math.max(size, 1), limits.pageSizeMax);
    },
  };
}

export const defaultPageSize = (first: GraphQLArgument): number => toInt(first.default?.literal, null) ?? limits.pageSizeDefault;

function declaredSize({ astNode }: Field, argument: 'assumedSize' | 'typicalSize'): number | undefined {
  const directive = astNode?.directives?.find(({ name }) => name.value === 'listSize');
  return toInt(directive?.arguments?.find(({ name }) => name.value === argument)?.value, null);
}

const idArguments = new Set(['ids', 'externalIds']);

/** Whether the field returns one item, or null, for each of its ids. */
function isBatchLookup({ args, type }: Field): boolean {
  return isListType(getNullableType(type)) && args.some(({ name }) => idArguments.has(name));
}

function countIds(node: FieldNode, variables: Variables): number | undefined {
  const value = node.arguments?.find((argument) => idArguments.has(argument.name.value))?.value;
  if (value?.kind === Kind.LIST) return value.values.length;
  const variable = value?.kind === Kind.VARIABLE ? variables?.[value.name.value] : undefined;
  return Array.isArray(variable) ? variable.length : undefined;
}

function intArgument(node: FieldNode, name: string, variables: Variables): number | undefined {
  return toInt(node.arguments?.find((argument) => argument.name.value === name)?.value, variables);
}

function toInt(value: ValueNode | undefined, variables: Variables): number | undefined {
  if (value?.kind === Kind.INT) return Number(value.value);
  const variable = value?.kind === Kind.VARIABLE ? variables?.[value.name.value] : undefined;
  return typeof variable === 'number' ? variable : undefined;
}
