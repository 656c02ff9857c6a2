import { isRecord, parseRecord } from '../../platform/json.ts';
import { apiError, badUserInput } from '../errors.ts';

/** One operation as a client sends it. */
export interface GraphqlRequest {
  readonly query: string;
  readonly variables?: Record<string, unknown>;
  readonly operationName?: string;
  readonly extensions?: Record<string, unknown>;
}

/**
 * Converts GET parameters to the shape of a POST body. `variables` and `extensions` contain JSON.
 * @throws BAD_USER_INPUT
 */
export function readQueryString({ query, operationName, variables, extensions }: Readonly<Record<string, unknown>>): object {
  const others = { query, operationName, ...(typeof extensions === 'string' && { extensions: parseRecord(extensions) }) };
  if (typeof variables !== 'string' || variables === '') return others;
  try {
    return { ...others, variables: JSON.parse(variables) as unknown };
  } catch {
    throw badUserInput('"variables" must be a JSON object.');
  }
}

/**
 * Ignores unknown properties.
 * @throws BAD_USER_INPUT
 * @throws PERSISTED_QUERY_NOT_SUPPORTED if the request has a query hash but no query.
 */
export function parseRequest(body: unknown): GraphqlRequest {
  if (!isRecord(body)) throw badUserInput('The request must be a JSON object with a "query", or an array of such objects.');
  const { query, variables, operationName, extensions } = body;
  if (query === undefined && isRecord(extensions) && isRecord(extensions['persistedQuery']))
    throw apiError('PERSISTED_QUERY_NOT_SUPPORTED');
  if (typeof query !== 'string' || query === '') throw badUserInput('"query" must be a string that contains a GraphQL document.');
  if (variables !== undefined && variables !== null && !isRecord(variables)) throw badUserInput('"variables" must be a JSON object.');
  if (operationName !== undefined && operationName !== null && typeof operationName !== 'string')
    throw badUserInput('"operationName" must be a string.');
  return {
    query,
    ...(variables ? { variables } : {}),
    ...(operationName ? { operationName } : {}),
    ...(isRecord(extensions) ? { extensions } : {}),
  };
}
