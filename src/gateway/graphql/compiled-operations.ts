import { BREAK, Kind, getVariableValues, isInputObjectType, isNonNullType, visit } from 'graphql';
import type { ASTNode, DocumentNode, ExecutionResult, GraphQLError, GraphQLSchema, OperationDefinitionNode, TypeNode } from 'graphql';
import { compileQuery, isCompiledQuery } from 'graphql-jit';
import { LRUCache } from 'lru-cache';
import type { GatewayContext } from '../context.ts';
import { documentsRememberedMax, prepareDocument } from './documents.ts';
import type { GraphqlRequest, ParsedDocument, Variables } from './documents.ts';
import { executionInfo } from './schema.ts';

// Operations that come often are compiled. To execute a page of twenty entries then takes a third of the time. `isMisread` keeps out what would go wrong.

/** How often an operation is executed before it is compiled. That costs some milliseconds once. */
export const compiledAfter = 2;

/** A larger document is not compiled: each field costs some 0.1 ms, in which no other request is answered. Fields of fragments count wherever they are spread. */
const compiledFieldsMax = 200;

/** Errors that are told of the variables of one request, as in an execution by GraphQL itself. */
const variableErrorsMax = 50;

/** Executes an operation with the variables of a request. Without a promise where no resolver gave one. */
type Execute = (request: GraphqlRequest, context: GatewayContext) => ExecutionResult | Promise<ExecutionResult>;

interface Known {
  requests: number;
  /** Absent before it is compiled, null where it cannot be. */
  execute?: Execute | null;
}

/** The operations of one gateway, by their definition in a parsed document. */
export class CompiledOperations {
  readonly #schema: GraphQLSchema;
  readonly #known = new LRUCache<OperationDefinitionNode, Known>({ max: documentsRememberedMax });

  constructor(schema: GraphQLSchema) {
    this.#schema = schema;
  }

  /** Undefined: GraphQL itself has to execute it, since it has not come often yet, or would be misread. */
  find(definition: OperationDefinitionNode, parsed: ParsedDocument, request: GraphqlRequest): Execute | undefined {
    let known = this.#known.get(definition);
    if (known === undefined) this.#known.set(definition, (known = { requests: 0 }));
    if (known.requests++ < compiledAfter) return undefined;
    if (known.execute === undefined) known.execute = this.#compile(definition, parsed, request);
    return known.execute === null || hasMisreadValue(definition, request.variables) ? undefined : known.execute;
  }

  #compile(definition: OperationDefinitionNode, { measures }: ParsedDocument, { query, operationName }: GraphqlRequest): Execute | null {
    const prepared = prepareDocument(this.#schema, query);
    if ('errors' in prepared || measures.fields > compiledFieldsMax || isMisread(this.#schema, prepared.document, definition)) return null;
    const compiled = compileQuery(this.#schema, prepared.document, operationName, executionInfo);
    if (!isCompiledQuery(compiled)) return null;
    return ({ variables = {} }, context) => {
      const errors = this.#errorsOfVariables(definition, variables);
      return errors.length > 0 ? { errors } : compiled.query({}, context, variables);
    };
  }

  /** Compiled operations find them too, but tell them in other words, and each of any number. */
  #errorsOfVariables({ variableDefinitions = [] }: OperationDefinitionNode, variables: Record<string, unknown>): readonly GraphQLError[] {
    if (variableDefinitions.length === 0) return [];
    return getVariableValues(this.#schema, variableDefinitions, variables, { maxErrors: variableErrorsMax }).errors ?? [];
  }
}

// What `graphql-jit` gets wrong. A test compares the answers to all that it may compile with those of GraphQL itself.

/** Must an operation not be compiled, whatever its variables are? */
export function isMisread(schema: GraphQLSchema, document: DocumentNode, { variableDefinitions = [] }: OperationDefinitionNode): boolean {
  return (
    hasMisreadNode(document) ||
    // It finds a variable that nobody sent, if it is named like a member of every JavaScript object.
    variableDefinitions.some(({ variable, type }) => variable.name.value in Object.prototype || hasNeededDefault(schema, type))
  );
}

function hasMisreadNode(document: DocumentNode): boolean {
  let found = false;
  const stop = () => {
    found = true;
    return BREAK;
  };
  visit(document, {
    // Where a field or a fragment stands several times, it mixes up the conditions.
    Directive: stop,
    // It lets the field vanish.
    Field: ({ alias }) => (alias?.value === '__proto__' ? stop() : undefined),
    // In a list or an object it takes one that was left out for null.
    Variable: (_node, _key, parent) => (isValuePart(parent) ? stop() : undefined),
  });
  return found;
}

function isValuePart(parent: ASTNode | readonly ASTNode[] | undefined): boolean {
  return parent !== undefined && (!('kind' in parent) || parent.kind === Kind.OBJECT_FIELD);
}

/** It wants a field of an input that must not be null, also if the field has a default. */
function hasNeededDefault(schema: GraphQLSchema, type: TypeNode): boolean {
  if (type.kind !== Kind.NAMED_TYPE) return hasNeededDefault(schema, type.type);
  const input = schema.getType(type.name.value);
  return (
    isInputObjectType(input) &&
    Object.values(input.getFields()).some((field) => isNonNullType(field.type) && field.defaultValue !== undefined)
  );
}

/** Of variables with a default, it misses one that must not be null and was left out, and passes null to an argument that must not be null. */
export function hasMisreadValue({ variableDefinitions = [] }: OperationDefinitionNode, variables: Variables): boolean {
  return variableDefinitions.some(({ variable, type, defaultValue }) => {
    if (defaultValue === undefined) return false;
    const given = variables?.[variable.name.value];
    return given === null || (given === undefined && type.kind === Kind.NON_NULL_TYPE);
  });
}
