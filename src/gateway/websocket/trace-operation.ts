import type { ExecutionArgs, GraphQLError, GraphQLFormattedError } from 'graphql';
import { inSpan } from '../../platform/tracing/active-span.ts';
import type { Tracer } from '../../platform/tracing/tracer.ts';
import { errorCodeOf } from '../error-mask.ts';
import { describeOperation, recordErrors } from '../graphql/operation-spans.ts';

type Run<Result> = (args: ExecutionArgs & { readonly traceparent?: unknown }) => Result | Promise<Result>;

/** Records a span for a query, a mutation or the start of a subscription. A connection can last for days, so it has no span itself. */
export function traceOperation<Result extends object>(run: Run<Result>, tracer: Tracer | undefined): Run<Result> {
  if (tracer === undefined) return run;
  return (args) => {
    const { name, attributes } = describeOperation(args);
    const started = tracer.startRequest(name, args.traceparent, { ...attributes, 'network.protocol.name': 'websocket' });
    return inSpan(
      started,
      async () => run(args),
      (span, result) => {
        const { errors } = result as { readonly errors?: readonly GraphQLError[] };
        recordErrors(span, { errors: errors?.map(toCodeOnly) });
      },
    );
  };
}

/** The errors are masked later. Masking them here would log and count them twice. */
function toCodeOnly(error: GraphQLError): GraphQLFormattedError {
  return { message: '', extensions: { code: errorCodeOf(error) } };
}
