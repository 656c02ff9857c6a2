import type { GraphQLSchema } from 'graphql';
import { activeSpan, inSpan } from '../../platform/tracing/active-span.ts';
import type { Tracer } from '../../platform/tracing/tracer.ts';
import { parseDocument } from '../graphql/documents.ts';
import { describeOperation, invalidOperation, recordErrors, type OperationSpan } from '../graphql/operation-spans.ts';
import { parseRequest } from '../graphql/request.ts';
import type { createOperationExecutor } from './execute-operation.ts';

type OperationExecutor = ReturnType<typeof createOperationExecutor>;

/** Records a span for each GraphQL operation of an HTTP request. */
export function traceOperations(execute: OperationExecutor, schema: GraphQLSchema, tracer: Tracer | undefined): OperationExecutor {
  if (tracer === undefined) return execute;
  return (body, ...rest) => {
    const parent = activeSpan();
    if (parent === undefined) return execute(body, ...rest);
    const startedAt = tracer.now();
    const { name, attributes } = describeRequest(schema, body);
    return inSpan(parent.startChild(name, { attributes, startedAt }), () => execute(body, ...rest), recordErrors);
  };
}

/** Documents are cached, so the executor does not parse this one again. */
function describeRequest(schema: GraphQLSchema, body: unknown): OperationSpan {
  try {
    const { query, operationName } = parseRequest(body);
    const parsed = parseDocument(schema, query);
    return 'errors' in parsed ? invalidOperation : describeOperation({ schema, document: parsed.document, operationName });
  } catch {
    // The executor reports the error.
    return invalidOperation;
  }
}
