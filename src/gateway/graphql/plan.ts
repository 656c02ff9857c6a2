import {
  GraphQLBoolean,
  GraphQLInt,
  Kind,
  SchemaMetaFieldDef,
  TypeMetaFieldDef,
  TypeNameMetaFieldDef,
  getArgumentValues,
  getNullableType,
  isAbstractType,
  isLeafType,
  isListType,
  isNonNullType,
  visit,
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
import { siteResolverOf, type SiteResolver } from './site-resolver.ts';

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
  /** Selections with the same layout share their templates. Only a `Node` has one, because other rows are not cached. */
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
  /** `start` followed by `usualValue`, or an empty string if the field has none. */
  readonly usual: string;
  /** The most likely value of a field that depends on the viewer: false, 0, null or `emptyList`. */
  readonly usualValue: unknown;
  readonly shape: Shape;
  /** Undefined if they have to be coerced for each request. */
  readonly args: Readonly<Record<string, unknown>> | undefined;
  /** Undefined if each request has to resolve the field itself. */
  readonly resolveForSite: SiteResolver | undefined;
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
    const shape = planShape(source, definition.type, subselections);
    const args = constantArguments(definition, nodes[0]!);
    const [usualValue, usual] = usualOf(shape);
    return {
      key,
      start: serialize(''),
      ifNull: isNonNullType(definition.type) ? undefined : serialize('null'),
      ifFalse: getNullableType(definition.type) === GraphQLBoolean ? serialize('false') : undefined,
      usual: usual && serialize(usual),
      usualValue,
      shape,
      args,
      resolveForSite: args && (resolve ? siteResolverOf(resolve) : (row) => row[name]),
      resolve,
      wantsInfo: resolve !== undefined && (resolve.length === 0 || resolve.length > 3),
      definition,
      parentType,
      nodes,
    };
  });
  const isNode = parentType.getInterfaces().some(({ name }) => name === 'Node');
  // One or two fields are faster to serialize than to look up.
  return { fields, layout: isNode && fields.length > 2 ? parentType.name + layoutOf(fields) : undefined };
}

/** Describes everything that a template depends on. */
function layoutOf(fields: readonly Field[]): string {
  const inner = (shape: Shape): string =>
    shape.kind === 'list' ? inner(shape.of) : shape.kind === 'object' ? layoutOf(shape.of.fields) : '';
  const describe = ({ key, definition, args, shape, resolveForSite }: Field) =>
    `${key}:${definition.name}${resolveForSite ? JSON.stringify(args) + inner(shape) : ''}`;
  return `{${fields.map(describe).join()}}`;
}

export const emptyList = Symbol('empty list');
const noUsualValue = Symbol('no usual value');

function usualOf({ kind, of, isNullable }: Shape): readonly [value: unknown, json: string] {
  if (of === GraphQLBoolean) return [false, 'false'];
  if (of === GraphQLInt) return [0, '0'];
  if (kind === 'list') return [emptyList, '[]'];
  return isNullable ? [null, 'null'] : [noUsualValue, ''];
}

/** All requests share the result, so it must not contain an object that a resolver could change. */
function constantArguments(definition: GraphQLField<unknown, unknown>, node: FieldNode): Field['args'] {
  let hasVariable = false;
  for (const argument of node.arguments ?? []) visit(argument, { Variable: () => void (hasVariable = true) });
  if (hasVariable) return undefined;
  try {
    const args = getArgumentValues(definition, node);
    return Object.values(args).some((value) => typeof value === 'object' && value !== null) ? undefined : Object.freeze(args);
  } catch {
    return undefined;
  }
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
