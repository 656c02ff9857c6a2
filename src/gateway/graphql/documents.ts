import {
  GraphQLError,
  GraphQLInt,
  Kind,
  NoFragmentCyclesRule,
  getNamedType,
  getNullableType,
  isInterfaceType,
  isListType,
  isObjectType,
  parse,
  specifiedRules,
  validate,
} from 'graphql';
import type {
  DocumentNode,
  FieldNode,
  FragmentDefinitionNode,
  GraphQLField,
  GraphQLNamedType,
  GraphQLOutputType,
  GraphQLSchema,
  OperationDefinitionNode,
  SelectionSetNode,
} from 'graphql';
import { LRUCache } from 'lru-cache';
import { isRecord, parseRecord } from '../../platform/json.ts';
import { apiError, badUserInput } from '../errors.ts';
import { limits } from '../../config/limits.ts';
import { subscriptionKeepsItsField } from './subscription-rule.ts';
import { checkVariableSize } from './variable-size.ts';

/** One operation as a client sends it. */
export interface GraphqlRequest {
  readonly query: string;
  readonly variables?: Record<string, unknown>;
  readonly operationName?: string;
}

/** The parameters of a GET request, with JSON in two of them, as if they had come in a body. @throws BAD_USER_INPUT */
export function readQueryString({ query, operationName, variables, extensions }: Readonly<Record<string, unknown>>): object {
  const others = { query, operationName, ...(typeof extensions === 'string' && { extensions: parseRecord(extensions) }) };
  if (typeof variables !== 'string' || variables === '') return others;
  try {
    return { ...others, variables: JSON.parse(variables) as unknown };
  } catch {
    throw badUserInput('"variables" has to be a JSON object.');
  }
}

/** Other members are ignored. @throws BAD_USER_INPUT @throws PERSISTED_QUERY_NOT_SUPPORTED where the hash of a document came alone. */
export function parseRequest(body: unknown): GraphqlRequest {
  if (!isRecord(body)) throw badUserInput('A request is a JSON object with a "query", or an array of such objects.');
  const { query, variables, operationName, extensions } = body;
  if (query === undefined && isRecord(extensions) && isRecord(extensions['persistedQuery']))
    throw apiError('PERSISTED_QUERY_NOT_SUPPORTED');
  if (typeof query !== 'string' || query === '') throw badUserInput('"query" has to be a GraphQL document, as a string.');
  if (variables !== undefined && variables !== null && !isRecord(variables)) throw badUserInput('"variables" has to be a JSON object.');
  if (operationName !== undefined && operationName !== null && typeof operationName !== 'string')
    throw badUserInput('"operationName" has to be a string.');
  return { query, ...(variables ? { variables } : {}), ...(operationName ? { operationName } : {}) };
}

/** Documents that are remembered as parsed and checked. Programs have few of them; people who try queries must not fill the memory. */
export const documentsRememberedMax = 128;

const rules = [...specifiedRules, subscriptionKeepsItsField];

/** A parsed document whose shape is within the limits. Its complexity depends on the variables: `checkComplexity`. */
export interface ParsedDocument {
  readonly document: DocumentNode;
  readonly measures: Measures;
}

export type Prepared = ParsedDocument | { readonly errors: readonly GraphQLError[] };

interface Remembered {
  readonly parsed: Prepared;
  /** Absent until it is asked for. */
  validated?: Prepared;
}

const rememberedBySchema = new WeakMap<GraphQLSchema, LRUCache<string, Remembered>>();

/** Parses and measures, for an executor that validates by itself. Errors are remembered too: the same bad document again costs nothing. */
export function parseDocument(schema: GraphQLSchema, source: string): Prepared {
  return remembered(schema, source).parsed;
}

/** Parses, measures and validates. After `checkComplexity` the document can be executed. */
export function prepareDocument(schema: GraphQLSchema, source: string): Prepared {
  const entry = remembered(schema, source);
  return (entry.validated ??= validated(schema, entry.parsed));
}

function remembered(schema: GraphQLSchema, source: string): Remembered {
  // Checked first: such a text must not stay in memory as a key.
  if (source.length > limits.queryBytesMax || Buffer.byteLength(source) > limits.queryBytesMax) {
    return { parsed: { errors: [apiError('QUERY_TOO_COMPLEX', `A document has at most ${limits.queryBytesMax} bytes.`)] } };
  }
  let documents = rememberedBySchema.get(schema);
  if (documents === undefined) rememberedBySchema.set(schema, (documents = new LRUCache({ max: documentsRememberedMax })));
  let entry = documents.get(source);
  if (entry === undefined) documents.set(source, (entry = { parsed: parsed(schema, source) }));
  return entry;
}

function parsed(schema: GraphQLSchema, source: string): Prepared {
  try {
    const document = parse(source, { maxTokens: limits.queryTokensMax });
    // Before all other rules: the one that compares fields in pairs runs out of stack on large circles of fragments.
    const circles = validate(schema, document, [NoFragmentCyclesRule], { maxErrors: 10 });
    if (circles.length > 0) return { errors: circles };
    const measures = measure(schema, document);
    checkShape(measures);
    return { document, measures };
  } catch (error) {
    if (!(error instanceof GraphQLError)) throw error;
    const tooMany = error.message.includes(`more that ${limits.queryTokensMax} tokens`);
    return { errors: [tooMany ? apiError('QUERY_TOO_COMPLEX', `A document has at most ${limits.queryTokensMax} tokens.`) : error] };
  }
}

function validated(schema: GraphQLSchema, document: Prepared): Prepared {
  if ('errors' in document) return document;
  const errors = validate(schema, document.document, rules, { maxErrors: 10 });
  return errors.length > 0 ? { errors } : document;
}

/** @throws QUERY_TOO_COMPLEX */
export function checkShape({ depth, aliases }: Measures): void {
  const { queryDepthMax, queryAliasesMax } = limits;
  if (depth > queryDepthMax) throw apiError('QUERY_TOO_COMPLEX', `Fields may be nested ${queryDepthMax} deep; these are ${depth} deep.`);
  if (aliases > queryAliasesMax)
    throw apiError('QUERY_TOO_COMPLEX', `A document may have ${queryAliasesMax} aliases; this one has ${aliases}.`);
}

/** Returns the complexity, so that a batch can add it up. `already`: of earlier operations of the batch. @throws QUERY_TOO_COMPLEX @throws BAD_USER_INPUT */
export function checkComplexity(measures: Measures, operationName: string | null | undefined, variables: Variables, already = 0): number {
  const { queryComplexityMax } = limits;
  if (variables) checkVariableSize(measures.variableNames.map((name) => variables[name]));
  const complexity = already + measures.complexity(operationName, variables);
  if (complexity <= queryComplexityMax) return complexity;
  throw apiError(
    'QUERY_TOO_COMPLEX',
    `The complexity is ${complexity}, and at most ${queryComplexityMax}: ask for smaller pages or fewer fields.`,
  );
}

const comparisonsOver = `To compare the fields of this document in pairs costs more than ${limits.queryComparisonMax}: ask for each field once.`;

/** GraphQL itself has limits too, and says no more than that one was reached. Undefined for any other message. */
export function limitReached(message: string): GraphQLError | undefined {
  if (message === 'Validation aborted.') return apiError('QUERY_TOO_COMPLEX', comparisonsOver);
  return message === 'Maximum introspection depth exceeded' ? apiError('QUERY_TOO_COMPLEX', `${message}.`) : undefined;
}

export type Variables = Readonly<Record<string, unknown>> | null | undefined;

export interface Measures {
  /** Fields nested in each other. Introspection does not count: a rule of GraphQL itself bounds it. */
  readonly depth: number;
  readonly aliases: number;
  /** Fields of the largest operation. Those of a fragment count wherever it is spread. */
  readonly fields: number;
  /** Declared by any of the operations. */
  readonly variableNames: readonly string[];
  /** The complexity of an operation. Without a name: of the only one. */
  complexity(operationName: string | null | undefined, variables: Variables): number;
}

/** Measures a document that need not be valid. Unknown fields cost one. */
export function measure(schema: GraphQLSchema, document: DocumentNode): Measures {
  const measurer = new Measurer(schema, document);
  const operations = document.definitions.filter((definition) => definition.kind === Kind.OPERATION_DEFINITION);
  const costs = new Map(operations.map((operation) => [operation.name?.value ?? '', measurer.costOf(operation)]));
  const sizes = operations.map(({ selectionSet }) => measurer.sizeOf(selectionSet));
  return {
    depth: Math.max(0, ...sizes.map(({ depth }) => depth)),
    aliases: measurer.aliases,
    fields: Math.max(0, ...sizes.map(({ fields }) => fields)),
    variableNames: [
      ...new Set(operations.flatMap(({ variableDefinitions = [] }) => variableDefinitions.map(({ variable }) => variable.name.value))),
    ],
    complexity(operationName, variables) {
      const cost = typeof operationName === 'string' && operationName !== '' ? costs.get(operationName) : costs.values().next().value;
      return cost ? cost(variables, new Map()) : 0;
    },
  };
}

interface Size {
  readonly depth: number;
  readonly fields: number;
}

/** What a selection costs, given the variables: its fields, times the sizes of the pages that they stand in. `memo`: costs of fragments. */
type Cost = (variables: Variables, memo: Map<Cost, number>) => number;

/** A fragment may be spread many times, and in other fragments. Each is measured once. */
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
        selection.kind === Kind.FRAGMENT_SPREAD ? this.#sizeOfFragment(selection.name.value) : this.sizeOf(selection.selectionSet);
      const isField = selection.kind === Kind.FIELD;
      fields += inner.fields + (isField ? 1 : 0);
      if (!isField) depth = Math.max(depth, inner.depth);
      else if (!selection.name.value.startsWith('__')) depth = Math.max(depth, 1 + inner.depth);
    }
    return { depth, fields };
  }

  #sizeOfFragment(name: string): Size {
    const known = this.#fragmentSizes.get(name);
    if (known !== undefined) return known;
    // For a fragment that contains itself. Validation refuses it.
    this.#fragmentSizes.set(name, { depth: 0, fields: 0 });
    const size = this.sizeOf(this.#fragments.get(name)?.selectionSet);
    this.#fragmentSizes.set(name, size);
    return size;
  }

  costOf(operation: OperationDefinitionNode): Cost {
    // Without a prototype, in which a variable named `__proto__` would be lost.
    const defaults = Object.create(null) as Record<string, unknown>;
    for (const { variable, defaultValue } of operation.variableDefinitions ?? []) {
      if (defaultValue?.kind === Kind.INT) defaults[variable.name.value] = Number(defaultValue.value);
    }
    const cost = this.#costOfSelections(operation.selectionSet, this.#schema.getRootType(operation.operation) ?? undefined);
    // Most operations have none, and need no copy of their variables for each request.
    if (Object.keys(defaults).length === 0) return cost;
    return (variables, memo) => cost({ ...defaults, ...variables }, memo);
  }

  #costOfSelections(selectionSet: SelectionSetNode, type: GraphQLNamedType | undefined): Cost {
    const costs = selectionSet.selections.map((selection) => {
      if (selection.kind === Kind.FIELD) return this.#costOfField(selection, type);
      if (selection.kind === Kind.FRAGMENT_SPREAD) return this.#costOfFragment(selection.name.value);
      const condition = selection.typeCondition?.name.value;
      return this.#costOfSelections(selection.selectionSet, condition === undefined ? type : this.#schema.getType(condition));
    });
    return (variables, memo) => costs.reduce((sum, cost) => sum + cost(variables, memo), 0);
  }

  #costOfField(node: FieldNode, parent: GraphQLNamedType | undefined): Cost {
    if (node.alias) this.aliases += 1;
    const field = isObjectType(parent) || isInterfaceType(parent) ? parent.getFields()[node.name.value] : undefined;
    const inner = node.selectionSet ? this.#costOfSelections(node.selectionSet, field && getNamedType(field.type)) : () => 0;
    // Its lists have no sizes to multiply by, so any introspection costs what a whole one does.
    if (node.name.value === '__schema' || node.name.value === '__type')
      return (variables, memo) => limits.introspectionComplexity + inner(variables, memo);
    const isConnection = field?.args.some((argument) => argument.name === 'first' && argument.type === GraphQLInt);
    const assumed = field && assumedSizeOf(field);
    if (!isConnection && assumed === undefined) return (variables, memo) => 1 + inner(variables, memo);
    const size = (variables: Variables) =>
      assumed === undefined ? pageSize(node, variables) : Math.max(intArgument(node, 'first', variables) ?? assumed, 1);
    return (variables, memo) => limits.connectionComplexity + size(variables) * inner(variables, memo);
  }

  #costOfFragment(name: string): Cost {
    const known = this.#fragmentCosts.get(name);
    if (known) return known;
    let inner: Cost | undefined;
    const cost: Cost = (variables, memo) => {
      const done = memo.get(cost);
      if (done !== undefined) return done;
      memo.set(cost, 0);
      const sum = inner?.(variables, memo) ?? 0;
      memo.set(cost, sum);
      return sum;
    };
    this.#fragmentCosts.set(name, cost);
    const fragment = this.#fragments.get(name);
    if (fragment) inner = this.#costOfSelections(fragment.selectionSet, this.#schema.getType(fragment.typeCondition.name.value));
    return cost;
  }
}

function isListOfNodes(type: GraphQLOutputType): boolean {
  const named = getNamedType(type);
  return isListType(getNullableType(type)) && isObjectType(named) && named.getInterfaces().some(({ name }) => name === 'Node');
}

/** Of a list that has no pages. Uncharged, such lists inside each other would multiply without bound. */
export function assumedSizeOf(field: GraphQLField<unknown, unknown>): number | undefined {
  const said = field.astNode?.directives?.find(({ name }) => name.value === 'listSize')?.arguments?.[0]?.value;
  if (said?.kind === Kind.INT) return Number(said.value);
  return isListOfNodes(field.type) ? limits.pageSizeMax : undefined;
}

/** What the resolver will take. Sizes that it refuses count as the largest. */
function pageSize(node: FieldNode, variables: Variables): number {
  const size = intArgument(node, 'first', variables) ?? intArgument(node, 'last', variables) ?? limits.pageSizeDefault;
  return Math.min(Math.max(size, 1), limits.pageSizeMax);
}

function intArgument(node: FieldNode, name: string, variables: Variables): number | undefined {
  const value = node.arguments?.find((argument) => argument.name.value === name)?.value;
  if (value?.kind === Kind.INT) return Number(value.value);
  const given = value?.kind === Kind.VARIABLE ? variables?.[value.name.value] : undefined;
  return typeof given === 'number' ? given : undefined;
}
