import {
  GraphQLError,
  Kind,
  assertValidSchema,
  buildASTSchema,
  parse,
  parseType,
  type ConstDirectiveNode,
  type DefinitionNode,
  type FieldDefinitionNode,
  type InputValueDefinitionNode,
  type NameNode,
} from 'graphql';
import { limits } from '../../../config/limits.ts';
import { InvalidExtension } from '../../../network/extension/module/invalid.ts';
import type { LoadedExtension } from '../../../network/extension/module/load.ts';
import { findSchemaProblems, isObjectNode, namedTypeOf } from './validate.ts';

/**
 * Returns the validated definitions that an extension adds to the `core` schema.
 * @throws {InvalidExtension}
 */
export function extensionDefinitions(extension: LoadedExtension, core: readonly DefinitionNode[]): readonly DefinitionNode[] {
  const declared = parseTypeDefs(extension);
  const [problem] = findSchemaProblems(declared, extension.resolvers ?? {});
  if (problem !== undefined) throw new InvalidExtension(extension.path, problem);
  const objectTypes = new Set(['Post', 'User', ...declared.filter(isObjectNode).map(({ name }) => name.value)]);
  const definitions = declared.map((node) =>
    isObjectNode(node) ? { ...node, fields: node.fields?.map((field) => completeField(field, node.name.value, objectTypes)) } : node,
  );
  try {
    assertValidSchema(buildASTSchema({ kind: Kind.DOCUMENT, definitions: [...core, ...definitions] }));
  } catch (error) {
    throw new InvalidExtension(extension.path, `typeDefs: ${(error as Error).message.replaceAll('\n\n', ' ')}`);
  }
  return definitions;
}

export function parseTypeDefs({ path, typeDefs = '' }: LoadedExtension): readonly DefinitionNode[] {
  try {
    return typeDefs.trim() === '' ? [] : parse(typeDefs).definitions;
  } catch (error) {
    if (!(error instanceof GraphQLError)) throw error;
    throw new InvalidExtension(path, `typeDefs, line ${error.locations?.[0]?.line}: ${error.message}`);
  }
}

const named = (value: string): NameNode => ({ kind: Kind.NAME, value });

/** Any resolver can read `viewerId`, so different viewers must never share the execution of a subscription event. */
const perViewer: ConstDirectiveNode = { kind: Kind.DIRECTIVE, name: named('perViewer') };

export const atLeast: InputValueDefinitionNode = { kind: Kind.INPUT_VALUE_DEFINITION, name: named('atLeast'), type: parseType('Position') };

/** Adds what every field needs and authors could forget. */
function completeField(field: FieldDefinitionNode, parent: string, objectTypes: ReadonlySet<string>): FieldDefinitionNode {
  const type = field.type.kind === Kind.NON_NULL_TYPE ? field.type.type : field.type;
  const isObjectList = type.kind === Kind.LIST_TYPE && objectTypes.has(namedTypeOf(type));
  return {
    ...field,
    arguments: addMissing(field.arguments, parent === 'Query' ? [atLeast] : []),
    directives: addMissing(field.directives, isObjectList ? [perViewer, listSizeOf(field)] : [perViewer]),
  };
}

/** Without a size, nested lists would multiply the work of a query without adding to its complexity. */
function listSizeOf(field: FieldDefinitionNode): ConstDirectiveNode {
  const first = field.arguments?.find(({ name }) => name.value === 'first')?.defaultValue;
  const value = first?.kind === Kind.INT ? first : ({ kind: Kind.INT, value: String(limits.pageSizeMax) } as const);
  return { kind: Kind.DIRECTIVE, name: named('listSize'), arguments: [{ kind: Kind.ARGUMENT, name: named('assumedSize'), value }] };
}

function addMissing<Node extends { readonly name: NameNode }>(declared: readonly Node[] | undefined, defaults: readonly Node[]): Node[] {
  return [...(declared ?? []), ...defaults.filter((node) => !declared?.some(({ name }) => name.value === node.name.value))];
}
