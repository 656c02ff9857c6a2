import type { GraphQLError } from 'graphql';
import { apiError } from '../errors.ts';
import { limits } from '../../config/limits.ts';
import { checkVariableSize } from './variable-size.ts';
import type { Variables } from './list-size.ts';
import type { QueryAnalysis } from './measure.ts';

/** @throws QUERY_TOO_COMPLEX */
export function checkShape({ depth, aliases }: QueryAnalysis): void {
  const { queryDepthMax, queryAliasesMax } = limits;
  if (depth > queryDepthMax)
    throw apiError('QUERY_TOO_COMPLEX', `Fields can be nested at most ${queryDepthMax} levels deep. This document has ${depth} levels.`);
  if (aliases > queryAliasesMax)
    throw apiError('QUERY_TOO_COMPLEX', `A document can have at most ${queryAliasesMax} aliases. This one has ${aliases}.`);
}

/**
 * Returns the running complexity total of a batch. `spent` is the total of its earlier operations.
 * @throws QUERY_TOO_COMPLEX
 * @throws BAD_USER_INPUT
 */
export function checkComplexity(
  analysis: QueryAnalysis,
  operationName: string | null | undefined,
  variables: Variables,
  spent = 0,
): number {
  const { queryComplexityMax } = limits;
  if (variables) checkVariableSize(analysis.variablesOf(operationName), variables);
  const complexity = spent + analysis.complexity(operationName, variables);
  if (complexity <= queryComplexityMax) return complexity;
  throw apiError(
    'QUERY_TOO_COMPLEX',
    `The query complexity is ${complexity}, and the limit is ${queryComplexityMax}. Request smaller pages or fewer fields.`,
  );
}

const comparisonLimitMessage = `Validating the repeated fields in this document exceeds the cost limit of ${limits.queryComparisonMax}. Select each field only once.`;

/** Maps the terse messages of graphql-js's own limits to QUERY_TOO_COMPLEX. Returns undefined for other messages. */
export function toLimitError(message: string): GraphQLError | undefined {
  if (message === 'Validation aborted.') return apiError('QUERY_TOO_COMPLEX', comparisonLimitMessage);
  return message === 'Maximum introspection depth exceeded' ? apiError('QUERY_TOO_COMPLEX', `${message}.`) : undefined;
}
