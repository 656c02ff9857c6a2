import { execute, parse, specifiedRules, validate } from 'graphql';
import type { ExecutionResult, GraphQLError, GraphQLFormattedError } from 'graphql';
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

interface Answer {
  readonly data?: unknown;
  readonly errors?: readonly GraphQLFormattedError[];
}

/** What GraphQL itself answers to an operation, and what the gateway does. */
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
    return errors.length > 0 ? { errors } : execute({ schema, document, operationName, variableValues: variables });
  }

  async function expected(operation: Operation): Promise<Answer> {
    const { data, errors } = await executed(operation).catch((error: GraphQLError): ExecutionResult => ({ errors: [error] }));
    return JSON.parse(JSON.stringify({ data, errors: errors?.map(maskError) })) as Answer;
  }

  async function answered(operation: Operation): Promise<Answer> {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`${url}/graphql`, { method: 'POST', headers, body: JSON.stringify(operation) });
    return (await response.json()) as Answer;
  }

  return { world, expected, answered, stop: () => gateway.close() };
}

/** An answer as texts that are the same for equal answers. The order of fields counts, that of errors does not. */
export function comparable({ data, errors = [] }: Answer): object {
  const told = errors.map((error) => {
    const { path, extensions: { errorId: _, ...extensions } = {}, ...rest } = error;
    const lost = path && pathOfNull(data, path);
    // Of several errors that lead to the same null any may be told (section 6.4.4 of the specification).
    return lost && lost.length < path.length
      ? `null because of an error: ${lost.join('.')}`
      : JSON.stringify([path, extensions, rest.message, rest.locations]);
  });
  return { data: JSON.stringify(data), errors: [...new Set(told)].toSorted() };
}

/** Where on the way to an error the answer is null. */
function pathOfNull(data: unknown, path: readonly (string | number)[]): readonly (string | number)[] {
  let value = data;
  const length = path.findIndex((key) => {
    if (value === null || value === undefined) return true;
    value = (value as Record<string | number, unknown>)[key];
    return false;
  });
  return length === -1 ? path : path.slice(0, length);
}
