import {
  getNamedType,
  isEnumType,
  isInputObjectType,
  isLeafType,
  isListType,
  isNonNullType,
  isObjectType,
  type GraphQLArgument,
  type GraphQLInputField,
  type GraphQLInputType,
} from 'graphql';
import type { Operation } from '../../../scripts/reference/schema.ts';
import type { GraphqlResponse } from '../../support/graphql-client.ts';

/** Writes the required arguments. Every string is "other", and every id is `id`. */
function argumentsOf(inputs: readonly (GraphQLArgument | GraphQLInputField)[], id: string): string {
  return inputs
    .filter(({ type }) => isNonNullType(type))
    .map(({ name, type }) => `${name}: ${literalOf(type, id)}`)
    .join(', ');
}

function literalOf(type: GraphQLInputType, id: string): string {
  if (isNonNullType(type)) return literalOf(type.ofType, id);
  if (isListType(type)) return '[]';
  if (isEnumType(type)) return type.getValues()[0]!.name;
  if (isInputObjectType(type)) return `{ ${argumentsOf(Object.values(type.getFields()), id)} }`;
  return { Int: '1', Float: '0', Boolean: 'false', DateTime: '"2030-01-01T00:00:00.000Z"', ID: `"${id}"` }[type.name] ?? '"other"';
}

export function documentFor({ root, field }: Operation, id: string): string {
  const type = getNamedType(field.type);
  const selection = isLeafType(type)
    ? ''
    : isObjectType(type) && 'userErrors' in type.getFields()
      ? '{ userErrors { code } }'
      : '{ __typename }';
  const args = argumentsOf(field.args, id);
  return `${root.name.toLowerCase()} { result: ${field.name}${args && `(${args})`} ${selection} }`;
}

/** Returns the codes of both errors and user errors. */
export function codesIn({ data, errors }: GraphqlResponse<{ result: { userErrors?: { code: string }[] } | null }>): string[] {
  return [...errors.map(({ extensions }) => String(extensions?.code)), ...(data?.result?.userErrors ?? []).map(({ code }) => code)];
}
