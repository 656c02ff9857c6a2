import {
  GraphQLBoolean,
  Kind,
  SchemaMetaFieldDef,
  TypeMetaFieldDef,
  TypeNameMetaFieldDef,
  getNullableType,
  isAbstractType,
  isLeafType,
  isListType,
  isNonNullType,
} from 'graphql';
import type {
  DocumentNode,
  FieldNode,
  FragmentDefinitionNode,
  GraphQLAbstractType,
  GraphQLField,
  GraphQLFieldResolver,
  GraphQLLeafType,
  GraphQLObjectType,
  GraphQLOutputType,
  GraphQLSchema,
  OperationDefinitionNode,
  SelectionSetNode,
} from 'graphql';
import { dependsOnViewer } from '../websocket/document-traits.ts';
import { ownResolverOf } from './safe-resolver.ts';

// What can be known of an operation before any request: its fields in the order of the answer, with fragments spread and equal fields merged.

export interface Plan extends Source {
  readonly operation: OperationDefinitionNode;
  readonly root: Selection;
}

interface Source {
  readonly schema: GraphQLSchema;
  readonly fragments: Readonly<Record<string, FragmentDefinitionNode>>;
}

/** What is asked of one object. */
export interface Selection {
  readonly fields: readonly Field[];
  /** How many of them are pieces. */
  readonly pieces: number;
}

export interface Field {
  /** In the answer. */
  readonly key: string;
  /** The JSON before its value. */
  readonly start: string;
  /** The same with the value, where the field may have it. */
  readonly ifNull: string | undefined;
  readonly ifFalse: string | undefined;
  /** Its number among the pieces of its selection; -1 for a hole. */
  readonly piece: number;
  readonly shape: Shape;
  /** Undefined for a property. */
  readonly resolve: GraphQLFieldResolver<unknown, unknown> | undefined;
  /** May the resolver look at its fourth argument? Few do, and to make it costs more than most fields. */
  readonly wantsInfo: boolean;
  readonly definition: GraphQLField<unknown, unknown>;
  readonly parentType: GraphQLObjectType;
  readonly nodes: readonly FieldNode[];
}

export type Shape = { readonly isNullable: boolean } & (
  | { readonly kind: 'leaf'; readonly of: GraphQLLeafType }
  | { readonly kind: 'list'; readonly of: Shape }
  | { readonly kind: 'object'; readonly of: Selection }
  | { readonly kind: 'abstract'; readonly of: GraphQLAbstractType; selectionOf(typeName: unknown): Selection }
);

/** `document`: valid, and without directives. */
export function planOperation(schema: GraphQLSchema, document: DocumentNode, operation: OperationDefinitionNode): Plan | undefined {
  const named = document.definitions.filter((definition) => definition.kind === Kind.FRAGMENT_DEFINITION);
  const source = { schema, fragments: Object.fromEntries(named.map((fragment) => [fragment.name.value, fragment])) };
  const type = schema.getRootType(operation.operation);
  return type ? { ...source, operation, root: planSelection(source, type, [operation.selectionSet]) } : undefined;
}

const metaFields = [SchemaMetaFieldDef, TypeMetaFieldDef, TypeNameMetaFieldDef];

function planSelection(source: Source, parentType: GraphQLObjectType, sets: readonly SelectionSetNode[]): Selection {
  let pieces = 0;
  const fields = [...collectFields(source, parentType, sets)].map(([key, nodes], at): Field => {
    const name = nodes[0]!.name.value;
    const definition = parentType.getFields()[name] ?? metaFields.find((field) => field.name === name)!;
    const resolve = ownResolverOf(definition);
    const below = nodes.flatMap(({ selectionSet }) => selectionSet ?? []);
    const written = (value: string) => [at === 0 ? '{"' : ',"', key, '":', value].join('');
    return {
      key,
      start: written(''),
      ifNull: isNonNullType(definition.type) ? undefined : written('null'),
      ifFalse: getNullableType(definition.type) === GraphQLBoolean ? written('false') : undefined,
      piece: isPiece(parentType, definition) ? pieces++ : -1,
      shape: planShape(source, definition.type, below),
      resolve,
      wantsInfo: resolve !== undefined && (resolve.length === 0 || resolve.length > 3),
      definition,
      parentType,
      nodes,
    };
  });
  return { fields, pieces };
}

/** Texts and dates of a `Node` that all viewers see alike. Counts and flags are written faster than they are looked up. */
function isPiece(parentType: GraphQLObjectType, field: GraphQLField<unknown, unknown>): boolean {
  const type = getNullableType(field.type);
  const isText = isLeafType(type) && !['Boolean', 'Int', 'Long', 'Float'].includes(type.name);
  return isText && !dependsOnViewer(field) && parentType.getInterfaces().some(({ name }) => name === 'Node');
}

function planShape(source: Source, declared: GraphQLOutputType, sets: readonly SelectionSetNode[]): Shape {
  const [type, isNullable] = [getNullableType(declared), !isNonNullType(declared)];
  if (isLeafType(type)) return { isNullable, kind: 'leaf', of: type };
  if (isListType(type)) return { isNullable, kind: 'list', of: planShape(source, type.ofType, sets) };
  if (!isAbstractType(type)) return { isNullable, kind: 'object', of: planSelection(source, type, sets) };
  // Each when it first comes: all possible types, nested, would multiply.
  const planned = new Map<unknown, Selection>();
  const selectionOf = (typeName: unknown) => {
    if (!planned.has(typeName)) {
      const found = source.schema.getPossibleTypes(type).find(({ name }) => name === typeName);
      if (found === undefined) throw new TypeError(`${String(typeName)} is no ${type.name}`);
      planned.set(typeName, planSelection(source, found, sets));
    }
    return planned.get(typeName)!;
  };
  return { isNullable, kind: 'abstract', of: type, selectionOf };
}

/** By their keys, as in section 6.3.2 of the specification. */
function collectFields({ schema, fragments }: Source, type: GraphQLObjectType, sets: readonly SelectionSetNode[]) {
  const fields = new Map<string, FieldNode[]>();
  const spread = new Set<unknown>();
  const collect = ({ selections }: SelectionSetNode) => {
    for (const node of selections) {
      if (node.kind === Kind.FIELD) {
        const key = (node.alias ?? node.name).value;
        fields.set(key, [...(fields.get(key) ?? []), node]);
        continue;
      }
      const fragment = node.kind === Kind.FRAGMENT_SPREAD ? fragments[node.name.value]! : node;
      if (spread.has(fragment)) continue;
      spread.add(fragment);
      const wanted = fragment.typeCondition ? schema.getType(fragment.typeCondition.name.value) : type;
      if (wanted === type || (isAbstractType(wanted) && schema.isSubType(wanted, type))) collect(fragment.selectionSet);
    }
  };
  for (const set of sets) collect(set);
  return fields;
}
