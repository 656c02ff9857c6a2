import { execute, parse, specifiedRules, validate, type ExecutionResult, type GraphQLError, type GraphQLFormattedError } from 'graphql';
import { systemClock } from '../../../src/platform/clock.ts';
import { createErrorMask } from '../../../src/gateway/error-mask.ts';
import { createGateway } from '../../../src/gateway/http/server.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { createMetrics } from '../../../src/platform/metrics.ts';
import { systemRandom } from '../../../src/platform/random.ts';
import { createWorld, logId } from './world.ts';

export type Variables = Readonly<Record<string, unknown>>;

export interface Operation {
  readonly query: string;
  readonly operationName?: string;
  readonly variables: Variables;
}

interface Result {
  readonly data?: unknown;
  readonly errors?: readonly GraphQLFormattedError[];
}

/** Executes operations both with graphql-js (`expected`) and through the gateway (`actual`). */
export async function startComparison() {
  const world = createWorld();
  const { schema } = world;
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: createMetrics() };
  const maskError = createErrorMask(ports);
  const services = { ...ports, maskError, logId, sessions: { find: async () => null } };
  const gateway = await createGateway(services as never, { schema, ready: async () => ({ ready: true, details: {} }) });
  const { url } = await gateway.listen({ host: '127.0.0.1', port: 0 });

  async function executed({ query, operationName, variables }: Operation): Promise<ExecutionResult> {
    const document = parse(query);
    const errors = validate(schema, document, specifiedRules, { maxErrors: 10 });
    return errors.length > 0 ? { errors } : execute({ schema, document, operationName, variableValues: variables, contextValue: {} });
  }

  async function expected(operation: Operation): Promise<Result> {
    const { data, errors } = await executed(operation).catch((error: GraphQLError): ExecutionResult => ({ errors: [error] }));
    return JSON.parse(JSON.stringify({ data, errors: errors?.map(maskError) })) as Result;
  }

  async function actual(operation: Operation): Promise<Result> {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`${url}/graphql`, { method: 'POST', headers, body: JSON.stringify(operation) });
    return (await response.json()) as Result;
  }

  return { world, expected, actual, stop: () => gateway.close() };
}

/** Normalizes a response for comparison. The order of fields matters, but the order of errors does not. */
export function comparable({ data, errors = [] }: Result): object {
  const normalized = errors.map((error) => {
    const { path, extensions: { errorId: _, ...extensions } = {}, ...rest } = error;
    const nullPath = path && pathOfNull(data, path);
    // If several errors propagate to the same null, any of them may be reported (section 6.4.4 of the specification).
    return nullPath && nullPath.length < path.length
      ? `null because of an error: ${nullPath.join('.')}`
      : JSON.stringify([path, extensions, rest.message, rest.locations]);
  });
  return { data: JSON.stringify(data), errors: [...new Set(normalized)].toSorted() };
}

/** Returns the prefix of an error's path at which the response is null. */
function pathOfNull(data: unknown, path: readonly (string | number)[]): readonly (string | number)[] {
  let value = data;
  const length = path.findIndex((key) => {
    if (value === null || value === undefined) return true;
    value = (value as Record<string | number, unknown>)[key];
    return false;
  });
  return length === -1 ? path : path.slice(0, length);
}
