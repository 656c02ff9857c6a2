import { Kind, getOperationAST, type ExecutionArgs, type GraphQLFormattedError, type SelectionSetNode } from 'graphql';
import type { Attributes, Span } from '../../platform/tracing/tracer.ts';
import { httpStatusOf, isErrorCode } from '../errors.ts';

export interface OperationSpan {
  readonly name: string;
  readonly attributes: Attributes;
}

export const invalidOperation: OperationSpan = { name: 'GraphQL Operation', attributes: {} };

/**
 * Names a span after the operation's first root field, as in `mutation createPost`. Only names from the schema are used, because a client
 * can put anything in an operation name, an alias or an unknown field.
 */
export function describeOperation(args: Pick<ExecutionArgs, 'schema' | 'document' | 'operationName'>): OperationSpan {
  const { schema, document, operationName } = args;
  const definition = getOperationAST(document, operationName);
  if (!definition) return invalidOperation;
  const known = schema.getRootType(definition.operation)?.getFields() ?? {};
  const fields = new Set<string>();
  // The loop also visits the fragments that it adds, once each.
  const selectionSets = new Set<SelectionSetNode>([definition.selectionSet]);
  for (const { selections } of selectionSets) {
    for (const selection of selections) {
      if (selection.kind === Kind.INLINE_FRAGMENT) selectionSets.add(selection.selectionSet);
      else if (selection.kind === Kind.FIELD) fields.add(selection.name.value);
      else
        for (const other of document.definitions)
          if (other.kind === Kind.FRAGMENT_DEFINITION && other.name.value === selection.name.value) selectionSets.add(other.selectionSet);
    }
  }
  const names = [...fields].filter((name) => Object.hasOwn(known, name));
  return {
    name: names.length === 0 ? definition.operation : `${definition.operation} ${names[0]}`,
    attributes: { 'graphql.operation.type': definition.operation, 'starling.graphql.fields': names },
  };
}

/** Records the codes of masked errors. As in HTTP, a client's mistake does not mark the span as failed. */
export function recordErrors(span: Span, { errors }: { readonly errors?: readonly GraphQLFormattedError[] | undefined }): void {
  if (errors === undefined) return;
  const codes = [...new Set(errors.map(({ extensions }) => extensions?.['code']).filter(isErrorCode))];
  const errorId = errors.map(({ extensions }) => extensions?.['errorId']).find((id) => typeof id === 'string');
  span.set({ 'starling.graphql.error_codes': codes, 'starling.error_id': errorId });
  const failure = codes.find((code) => httpStatusOf(code) >= 500);
  if (failure !== undefined) span.fail(failure);
}
