import {
  Kind,
  getNamedType,
  isInterfaceType,
  isObjectType,
  typeFromAST,
  type DocumentNode,
  type FieldNode,
  type FragmentDefinitionNode,
  type GraphQLNamedType,
  type GraphQLSchema,
  type OperationDefinitionNode,
  type SelectionSetNode,
} from 'graphql';
import { limits } from '../../config/limits.ts';
import { listSizeOf, type Variables } from './list-size.ts';

export interface DeclaredVariable {
  readonly name: string;
  /** Undefined if the schema has no such type. */
  readonly type: GraphQLNamedType | undefined;
}

export interface QueryAnalysis {
  /** The deepest field nesting. Introspection is excluded, because graphql-js has its own limit for it. */
  readonly depth: number;
  readonly aliases: number;
  /** The field count of the largest operation. A fragment's fields count once per spread. */
  readonly fields: number;
  /** The variables of the named operation, or of the first one if no name is given. */
  variablesOf(operationName: string | null | undefined): readonly DeclaredVariable[];
  /** Returns the complexity of the named operation, or of the first one if no name is given. It is the sum of its selections' costs. */
  complexity(operationName: string | null | undefined, variables: Variables): number;
}

/** Measures a document that need not be valid. Unknown fields cost one. */
export function measure(schema: GraphQLSchema, document: DocumentNode): QueryAnalysis {
  const measurer = new Measurer(schema, document);
  const operations = document.definitions.filter((definition) => definition.kind === Kind.OPERATION_DEFINITION);
  const byName = new Map(
    operations.map((operation) => [
      operation.name?.value ?? '',
      { cost: measurer.costOf(operation), variables: declaredVariables(schema, operation) },
    ]),
  );
  const find = (name: string | null | undefined) => (name ? byName.get(name) : byName.values().next().value);
  const sizes = operations.map(({ selectionSet }) => measurer.sizeOf(selectionSet));
  return {
    depth: Math.max(0, ...sizes.map(({ depth }) => depth)),
    aliases: measurer.aliases,
    fields: Math.max(0, ...sizes.map(({ fields }) => fields)),
    variablesOf: (operationName) => find(operationName)?.variables ?? [],
    complexity: (operationName, variables) => find(operationName)?.cost(variables, new Map()) ?? 0,
  };
}

function declaredVariables(schema: GraphQLSchema, { variableDefinitions = [] }: OperationDefinitionNode): DeclaredVariable[] {
  return variableDefinitions.map(({ variable, type }) => ({ name: variable.name.value, type: getNamedType(typeFromAST(schema, type)) }));
}

interface Size {
  readonly depth: number;
  readonly fields: number;
}

/** Computes a selection's cost: its fields, multiplied by the sizes of the enclosing pages. `memo` caches fragment costs. */
type Cost = (variables: Variables, memo: Map<Cost, number>) => number;

/** Most fields are leaves, so they are added up once and not for each request. */
const leafCost: Cost = () => 1;

/** Measures each fragment only once, however often it is spread. */
class Measurer {
  readonly #schema: GraphQLSchema;
  readonly #fragments: ReadonlyMap<string, FragmentDefinitionNode>;
  readonly #fragmentSizes = new Map<string, Size>();
  readonly #fragmentCosts = new Map<string, Cost>();
  aliases = 0;

  constructor(schema: GraphQLSchema, document: DocumentNode) {
    this.#schema = schema;
    const fragments = document.definitions.filter((definition) => definition.kind === Kind.FRAGMENT_DEFINITION);
    this.#fragments = new Map(fragments.map((fragment) => [fragment.name.value, fragment]));
  }

  sizeOf(selectionSet: SelectionSetNode | undefined): Size {
    let depth = 0;
    let fields = 0;
    for (const selection of selectionSet?.selections ?? []) {
      const inner =
        selection.kind === Kind.FRAGMENT_SPREAD ? this.#fragmentSize(selection.name.value) : this.sizeOf(selection.selectionSet);
      const isField = selection.kind === Kind.FIELD;
      fields += inner.fields + (isField ? 1 : 0);
      if (!isField) depth = Math.max(depth, inner.depth);
      else if (!selection.name.value.startsWith('__')) depth = Math.max(depth, 1 + inner.depth);
    }
    return { depth, fields };
  }

  #fragmentSize(name: string): Size {
    const cached = this.#fragmentSizes.get(name);
    if (cached !== undefined) return cached;
    // This placeholder stops the recursion on a fragment cycle, which validation rejects.
    this.#fragmentSizes.set(name, { depth: 0, fields: 0 });
    const size = this.sizeOf(this.#fragments.get(name)?.selectionSet);
    this.#fragmentSizes.set(name, size);
    return size;
  }

  costOf(operation: OperationDefinitionNode): Cost {
    // A null prototype preserves a variable named `__proto__`.
    const defaults = Object.create(null) as Record<string, unknown>;
    for (const { variable, defaultValue } of operation.variableDefinitions ?? []) {
      if (defaultValue?.kind === Kind.INT) defaults[variable.name.value] = Number(defaultValue.value);
    }
    const cost = this.#selectionsCost(operation.selectionSet, this.#schema.getRootType(operation.operation) ?? undefined);
    // Most operations have no defaults, so avoid copying their variables on every request.
    if (Object.keys(defaults).length === 0) return cost;
    return (variables, memo) => cost({ ...defaults, ...variables }, memo);
  }

  #selectionsCost(selectionSet: SelectionSetNode, type: GraphQLNamedType | undefined): Cost {
    const costs = selectionSet.selections.map((selection) => {
      if (selection.kind === Kind.FIELD) return this.#fieldCost(selection, type);
      if (selection.kind === Kind.FRAGMENT_SPREAD) return this.#fragmentCost(selection.name.value);
      const condition = selection.typeCondition?.name.value;
      return this.#selectionsCost(selection.selectionSet, condition === undefined ? type : this.#schema.getType(condition));
    });
    const others = costs.filter((cost) => cost !== leafCost);
    const leaves = costs.length - others.length;
    return (variables, memo) => others.reduce((sum, cost) => sum + cost(variables, memo), leaves);
  }

  #fieldCost(node: FieldNode, parent: GraphQLNamedType | undefined): Cost {
    if (node.alias) this.aliases += 1;
    const field = isObjectType(parent) || isInterfaceType(parent) ? parent.getFields()[node.name.value] : undefined;
    const inner = node.selectionSet ? this.#selectionsCost(node.selectionSet, field && getNamedType(field.type)) : () => 0;
    // Introspection lists have no page size, so every introspection query is charged as a full one.
    if (node.name.value === '__schema' || node.name.value === '__type')
      return (variables, memo) => limits.introspectionComplexity + inner(variables, memo);
    const size = field && listSizeOf(field);
    if (!size) return node.selectionSet ? (variables, memo) => 1 + inner(variables, memo) : leafCost;
    return (variables, memo) => {
      const itemCost = inner(variables, memo);
      // An item that costs less than a page contains none, so an unusually long list cannot be multiplied any further.
      if (size.typical !== undefined && itemCost < limits.connectionComplexity) return 1 + size.typical * itemCost;
      return limits.connectionComplexity + size.requested(node, variables) * itemCost;
    };
  }

  #fragmentCost(name: string): Cost {
    const cached = this.#fragmentCosts.get(name);
    if (cached) return cached;
    let inner: Cost | undefined;
    const cost: Cost = (variables, memo) => {
      const memoized = memo.get(cost);
      if (memoized !== undefined) return memoized;
      memo.set(cost, 0);
      const sum = inner?.(variables, memo) ?? 0;
      memo.set(cost, sum);
      return sum;
    };
    this.#fragmentCosts.set(name, cost);
    const fragment = this.#fragments.get(name);
    if (fragment) inner = this.#selectionsCost(fragment.selectionSet, this.#schema.getType(fragment.typeCondition.name.value));
    return cost;
  }
}
