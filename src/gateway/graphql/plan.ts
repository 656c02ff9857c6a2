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
  type DocumentNode,
  type FieldNode,
  type FragmentDefinitionNode,
  type GraphQLAbstractType,
  type GraphQLField,
  type GraphQLFieldResolver,
  type GraphQLLeafType,
  type GraphQLObjectType,
  type GraphQLOutputType,
  type GraphQLSchema,
  type OperationDefinitionNode,
  type SelectionSetNode,
} from 'graphql';
import { originalResolverOf } from './safe-resolver.ts';

// A plan is the request-independent part of an operation: its fields in response order, with fragments inlined and duplicate fields merged.

export interface Plan extends Source {
  readonly operation: OperationDefinitionNode;
  readonly root: Selection;
}

interface Source {
  readonly schema: GraphQLSchema;
  readonly fragments: Readonly<Record<string, FragmentDefinitionNode>>;
}

/** The fields selected on one object. */
export interface Selection {
  readonly fields: readonly Field[];
  /** Selections with the same layout share their templates. Only a `Node` has one, because a template is stored under the object's id. */
  readonly layout: string | undefined;
}

export interface Field {
  /** The response key: the alias or the field name. */
  readonly key: string;
  /** The JSON that precedes the value. */
  readonly start: string;
  /** `start` followed by `null` or `false`, if the field's type allows that value. */
  readonly ifNull: string | undefined;
  readonly ifFalse: string | undefined;
  readonly shape: Shape;
  /** Undefined if the field is a plain property. */
  readonly resolve: GraphQLFieldResolver<unknown, unknown> | undefined;
  /** Whether the resolver might read its `info` argument. Few do, and building it costs more than resolving most fields. */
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

/** `document` must be valid and contain no directives. */
export function planOperation(schema: GraphQLSchema, document: DocumentNode, operation: OperationDefinitionNode): Plan | undefined {
  const named = document.definitions.filter((definition) => definition.kind === Kind.FRAGMENT_DEFINITION);
  const source = { schema, fragments: Object.fromEntries(named.map((fragment) => [fragment.name.value, fragment])) };
  const type = schema.getRootType(operation.operation);
  return type ? { ...source, operation, root: planSelection(source, type, [operation.selectionSet]) } : undefined;
}

const metaFields = [SchemaMetaFieldDef, TypeMetaFieldDef, TypeNameMetaFieldDef];

function planSelection(source: Source, parentType: GraphQLObjectType, sets: readonly SelectionSetNode[]): Selection {
  const fields = [...collectFields(source, parentType, sets)].map(([key, nodes], index): Field => {
    const name = nodes[0]!.name.value;
    const definition = parentType.getFields()[name] ?? metaFields.find((field) => field.name === name)!;
    const resolve = originalResolverOf(definition);
    const subselections = nodes.flatMap(({ selectionSet }) => selectionSet ?? []);
    const serialize = (value: string) => [index === 0 ? '{"' : ',"', key, '":', value].join('');
    return {
      key,
      start: serialize(''),
      ifNull: isNonNullType(definition.type) ? undefined : serialize('null'),
      ifFalse: getNullableType(definition.type) === GraphQLBoolean ? serialize('false') : undefined,
      shape: planShape(source, definition.type, subselections),
      resolve,
      wantsInfo: resolve !== undefined && (resolve.length === 0 || resolve.length > 3),
      definition,
      parentType,
      nodes,
    };
  });
  const isNode = parentType.getInterfaces().some(({ name }) => name === 'Node');
  // One or two fields are faster to serialize than to look up.
  const hasTemplates = isNode && fields.length > 2;
  const layout = hasTemplates ? [parentType.name, ...fields.map(({ key, definition }) => `${key}:${definition.name}`)].join() : undefined;
  return { fields, layout };
}

function planShape(source: Source, declared: GraphQLOutputType, sets: readonly SelectionSetNode[]): Shape {
  const [type, isNullable] = [getNullableType(declared), !isNonNullType(declared)];
  if (isLeafType(type)) return { isNullable, kind: 'leaf', of: type };
  if (isListType(type)) return { isNullable, kind: 'list', of: planShape(source, type.ofType, sets) };
  if (!isAbstractType(type)) return { isNullable, kind: 'object', of: planSelection(source, type, sets) };
  // Concrete types are planned lazily, because nesting all possible types would grow exponentially.
  const planned = new Map<unknown, Selection>();
  const selectionOf = (typeName: unknown) => {
    if (!planned.has(typeName)) {
      const found = source.schema.getPossibleTypes(type).find(({ name }) => name === typeName);
      if (found === undefined) throw new TypeError(`${String(typeName)} is not a possible type of ${type.name}`);
      planned.set(typeName, planSelection(source, found, sets));
    }
    return planned.get(typeName)!;
  };
  return { isNullable, kind: 'abstract', of: type, selectionOf };
}

/** Groups fields by response key, as in section 6.3.2 of the GraphQL specification. */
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
      const condition = fragment.typeCondition ? schema.getType(fragment.typeCondition.name.value) : type;
      if (condition === type || (isAbstractType(condition) && schema.isSubType(condition, type))) collect(fragment.selectionSet);
    }
  };
  for (const set of sets) collect(set);
  return fields;
}
