import {
  Kind,
  assertCompositeType,
  doTypesOverlap,
  getNamedType,
  isAbstractType,
  isEnumType,
  isInputObjectType,
  isListType,
  isNonNullType,
  isScalarType,
  typeFromAST,
  type FieldNode,
  type FragmentDefinitionNode,
  type GraphQLNamedType,
  type GraphQLObjectType,
  type GraphQLSchema,
  type GraphQLType,
  type NamedTypeNode,
  type OperationDefinitionNode,
  type SelectionSetNode,
} from 'graphql';

/** The scalars as they appear in JSON. */
const scalars: Readonly<Record<string, string>> = {
  Boolean: 'boolean',
  DateTime: 'string',
  Float: 'number',
  ID: 'string',
  Int: 'number',
  JSON: 'object | string | number | boolean',
  Long: 'number',
  Position: 'string',
  String: 'string',
};

/** Writes the TypeScript types of one file's operations and fragments, which must be valid. */
export class OperationTypes {
  readonly #schema: GraphQLSchema;
  readonly #useFragment: (name: string) => FragmentDefinitionNode;
  readonly #declarations = new Map<string, string>();

  /** `useFragment` is called for each fragment whose type is referenced. */
  constructor(schema: GraphQLSchema, useFragment: (name: string) => FragmentDefinitionNode) {
    this.#schema = schema;
    this.#useFragment = useFragment;
  }

  resultOf(definition: OperationDefinitionNode | FragmentDefinitionNode): string {
    const type =
      definition.kind === Kind.FRAGMENT_DEFINITION
        ? this.#schema.getType(definition.typeCondition.name.value)
        : this.#schema.getRootType(definition.operation);
    return this.#named(type!, definition.selectionSet);
  }

  variablesOf({ variableDefinitions = [] }: OperationDefinitionNode): string {
    return block(
      variableDefinitions.map(({ variable, type, defaultValue }) =>
        this.#input({ name: variable.name.value, type: typeFromAST(this.#schema, type)!, default: defaultValue }),
      ),
    );
  }

  /** Declares the enums and input types that have been referenced so far. */
  declarations(): string[] {
    return [...this.#declarations].map(([name, type]) => `export type ${name} = ${type};`).toSorted();
  }

  #type(type: GraphQLType, selection?: SelectionSetNode): string {
    const inner = isNonNullType(type) ? type.ofType : type;
    const text = isListType(inner) ? `ReadonlyArray<${this.#type(inner.ofType, selection)}>` : this.#named(getNamedType(inner), selection);
    return isNonNullType(type) ? text : `${text} | null`;
  }

  #named(type: GraphQLNamedType, selection?: SelectionSetNode): string {
    if (isScalarType(type)) {
      const scalar = scalars[type.name];
      if (scalar === undefined) throw new Error(`Add the scalar ${type.name} to scripts/generate/operation-types.ts.`);
      return scalar;
    }
    if (isEnumType(type)) return this.#declare(type.name, () => union(type.getValues().map(({ name }) => `'${name}'`)));
    if (isInputObjectType(type))
      return this.#declare(type.name, () =>
        block(
          Object.values(type.getFields())
            .map((field) => this.#input(field))
            .toSorted(),
        ),
      );
    const members = isAbstractType(type) ? this.#schema.getPossibleTypes(type) : [type];
    return union(members.map((member) => this.#object(member, selection!)));
  }

  #declare(name: string, write: () => string): string {
    if (this.#declarations.has(name)) return name;
    // The name is reserved first, because an input type may refer to itself.
    this.#declarations.set(name, '');
    this.#declarations.set(name, write());
    return name;
  }

  #input({ name, type, default: defaultValue }: { name: string; type: GraphQLType; default: unknown }): string {
    return `readonly ${name}${isNonNullType(type) && defaultValue === undefined ? '' : '?'}: ${this.#type(type)}`;
  }

  /** The intersection of the selected fields and of the fragments that apply to `type`. */
  #object(type: GraphQLObjectType, { selections }: SelectionSetNode): string {
    const fields: string[] = [];
    const parts: string[] = [];
    for (const node of selections) {
      const isConditional = node.directives?.some(({ name }) => ['include', 'skip'].includes(name.value));
      const addPart = (part: string) => parts.push(isConditional ? `Partial<${part}>` : part);
      if (node.kind === Kind.FIELD) {
        fields.push(`readonly ${(node.alias ?? node.name).value}${isConditional ? '?' : ''}: ${this.#field(type, node)}`);
      } else if (node.kind === Kind.INLINE_FRAGMENT) {
        if (this.#applies(node.typeCondition, type)) addPart(this.#object(type, node.selectionSet));
      } else if (this.#applies(this.#useFragment(node.name.value).typeCondition, type)) addPart(node.name.value);
    }
    if (fields.length > 0) parts.push(block(fields));
    return parts.join(' & ') || 'object';
  }

  #field(parent: GraphQLObjectType, { name, selectionSet }: FieldNode): string {
    return name.value === '__typename' ? `'${parent.name}'` : this.#type(parent.getFields()[name.value]!.type, selectionSet);
  }

  #applies(condition: NamedTypeNode | undefined, type: GraphQLObjectType): boolean {
    return !condition || doTypesOverlap(this.#schema, assertCompositeType(typeFromAST(this.#schema, condition)), type);
  }
}

const union = (members: readonly string[]): string => [...new Set(members)].toSorted().join(' | ');

function block(members: readonly string[]): string {
  if (members.length === 0) return 'Record<string, never>';
  const line = `{ ${members.join('; ')} }`;
  return line.length <= 90 ? line : `{\n${members.map((member) => `${member};\n`.replaceAll(/^(?=.)/gm, '  ')).join('')}}`;
}
