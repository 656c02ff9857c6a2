import {
  Kind,
  specifiedScalarTypes,
  type DefinitionNode,
  type FieldDefinitionNode,
  type InputValueDefinitionNode,
  type ObjectTypeDefinitionNode,
  type ObjectTypeExtensionNode,
  type TypeNode,
} from 'graphql';
import type { Resolvers } from '../../../../bin/extension.d.ts';
import { limits } from '../../../config/limits.ts';
import type { Problems } from '../../../network/extension/module/problems.ts';
import { hint } from '../../../text/spelling-hint.ts';

// The rules that an extension's SDL must follow in addition to those of GraphQL. They keep it compatible with future core schemas.

type ObjectNode = ObjectTypeDefinitionNode | ObjectTypeExtensionNode;

const extensibleTypes = ['Query', 'Mutation', 'Post', 'User'];
const inputTypes = [...specifiedScalarTypes.map(({ name }) => name), 'JSON'];
/** The resolvers of all other core types expect internal rows, which an extension cannot supply. */
const outputTypes = [...inputTypes, 'DateTime', 'Long', 'Position', 'Post', 'User', 'RecordPayload', 'UserError'];

export const isOwnType = (name: string): boolean => /^Ext[A-Z]/.test(name);

export const isObjectNode = (node: DefinitionNode): node is ObjectNode =>
  node.kind === Kind.OBJECT_TYPE_DEFINITION || node.kind === Kind.OBJECT_TYPE_EXTENSION;

export const namedTypeOf = (type: TypeNode): string => (type.kind === Kind.NAMED_TYPE ? type.name.value : namedTypeOf(type.type));

export function* findSchemaProblems(definitions: readonly DefinitionNode[], resolvers: Resolvers): Problems {
  for (const definition of definitions) for (const problem of checkDefinition(definition)) yield `typeDefs: ${problem}`;
  yield* checkResolvers(definitions.filter(isObjectNode), resolvers);
}

function* checkDefinition(node: DefinitionNode): Problems {
  const name = ('name' in node && node.name?.value) || 'a definition';
  if (name === 'Subscription') yield 'an extension cannot add subscriptions; use the event feed instead';
  if (node.kind === Kind.OBJECT_TYPE_EXTENSION) {
    if (!extensibleTypes.includes(name)) yield `${name} cannot be extended; you can extend ${extensibleTypes.join(', ')}`;
    for (const field of node.fields ?? []) yield* checkAddedField(name, field);
  } else if ([Kind.OBJECT_TYPE_DEFINITION, Kind.INPUT_OBJECT_TYPE_DEFINITION, Kind.ENUM_TYPE_DEFINITION].includes(node.kind)) {
    if (extensibleTypes.includes(name)) yield `${name} is a core type; write "extend type ${name}"`;
    if (!isOwnType(name)) yield `the type ${name} must start with "Ext" and a capital letter, such as Ext${capitalize(name)}`;
  } else yield `${name} is not supported; an extension can use only "type", "input", "enum" and "extend type"`;

  if (node.kind === Kind.INPUT_OBJECT_TYPE_DEFINITION)
    for (const field of node.fields ?? []) yield* checkType(`${name}.${field.name.value}`, field, inputTypes);
  if (!isObjectNode(node)) return;
  if (node.interfaces?.length) yield `${name} cannot implement an interface`;
  for (const field of node.fields ?? []) {
    const path = `${name}.${field.name.value}`;
    yield* checkType(path, field, outputTypes);
    for (const argument of field.arguments ?? []) yield* checkArgument(`${path}(${argument.name.value}:)`, argument);
  }
}

function* checkAddedField(type: string, field: FieldDefinitionNode): Problems {
  const name = field.name.value;
  if (!/^ext[A-Z]/.test(name)) yield `${type}.${name} must start with "ext" and a capital letter, such as ext${capitalize(name)}`;
  if (field.type.kind === Kind.NON_NULL_TYPE)
    yield `${type}.${name} must be nullable, so that its failure does not discard core fields; remove the last "!"`;
}

function* checkArgument(path: string, argument: InputValueDefinitionNode): Problems {
  const { name, defaultValue } = argument;
  if (name.value === 'first' && defaultValue?.kind === Kind.INT && Number(defaultValue.value) > limits.pageSizeMax)
    yield `${path} can default to at most ${limits.pageSizeMax}`;
  if (name.value !== 'atLeast') return yield* checkType(path, argument, inputTypes);
  if (argument.type.kind !== Kind.NAMED_TYPE || argument.type.name.value !== 'Position') yield `${path} must have the type Position`;
}

function* checkType(path: string, { type }: { readonly type: TypeNode }, allowed: readonly string[]): Problems {
  const name = namedTypeOf(type);
  if (!isOwnType(name) && !allowed.includes(name))
    yield `${path} cannot have the type ${name}; use a type of your own that starts with "Ext", or one of ${allowed.join(', ')}`;
}

function* checkResolvers(objects: readonly ObjectNode[], resolvers: Resolvers): Problems {
  const declared = objects.flatMap(({ name, fields = [] }) => fields.map((field) => `${name.value}.${field.name.value}`));
  const resolved = Object.entries(resolvers).flatMap(([type, fields]) => Object.keys(fields).map((field) => `${type}.${field}`));
  for (const path of resolved) if (!declared.includes(path)) yield `resolvers.${path} has no field in typeDefs${hint(path, declared)}`;
  for (const path of declared)
    if (!isOwnType(path) && !resolved.includes(path)) yield `resolvers.${path} is missing; a field of a core type needs a resolver`;
}

const capitalize = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);
