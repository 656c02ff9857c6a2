import type { DocumentNode, GraphQLSchema, OperationDefinitionNode } from 'graphql';
import { limits } from '../../config/limits.ts';
import { parseCommandId } from '../../events/ids.ts';
import { formatPosition, parsePosition } from '../../events/position.ts';
import type { GatewayContext } from '../context.ts';
import { checkPositionExists } from '../cursors.ts';
import { apiError, badUserInput, hasCode } from '../errors.ts';
import { MutationRecorder, findCommandIdArgument, rootFieldNames } from '../graphql/mutation-recorder.ts';

// A request's `extensions` can set `commandId` and `atLeast` for the whole operation. A client library can therefore provide idempotency
// and read-your-writes consistency for any document, without parsing it or knowing the schema.

interface Operation {
  readonly schema: GraphQLSchema;
  readonly document: DocumentNode;
  readonly definition: OperationDefinitionNode;
}

/**
 * Call this before executing the operation. If the response needs `extensions`, it returns a function that creates them afterward.
 * @throws BAD_USER_INPUT, CURSOR_INVALID, NOT_CAUGHT_UP, NOT_IDEMPOTENT
 */
export async function applyRequestExtensions(
  context: GatewayContext,
  operation: Operation,
  { commandId = null, atLeast = null, isRetry }: Readonly<Record<string, unknown>>,
): Promise<(() => object) | undefined> {
  // Mutations do not wait, so that writes keep working while the read models lag.
  if (atLeast !== null && operation.definition.operation === 'query') await waitFor(context, atLeast);
  if (commandId === null) {
    if (isRetry && operation.definition.operation === 'mutation')
      throw badUserInput('"extensions.isRetry" requires "extensions.commandId".');
    return undefined;
  }
  const max = limits.requestCommandIdLengthMax;
  if (typeof commandId !== 'string' || commandId.length > max || parseCommandId(commandId) === undefined)
    throw badUserInput(`"extensions.commandId" must be a string of 1 to ${max} printable characters.`);
  const unsafe = findNonIdempotentField(context, operation);
  if (isRetry && unsafe !== undefined)
    throw apiError(
      'NOT_IDEMPOTENT',
      `An earlier attempt may have succeeded, and "${unsafe}" is not safe to repeat. Check whether it took effect.`,
    );
  const recorder = (context.recorder = new MutationRecorder(commandId));
  return () => ({
    isIdempotent: unsafe === undefined,
    position: recorder.position && formatPosition(recorder.position),
    userErrors: recorder.userErrors.flatMap(({ responseKey, error }) => {
      const formatted = context.services.operationHooks?.formatUserError(error);
      return formatted ? [{ ...formatted, path: [responseKey] }] : [];
    }),
  });
}

async function waitFor(context: GatewayContext, atLeast: unknown): Promise<void> {
  const position = typeof atLeast === 'string' ? parsePosition(atLeast) : undefined;
  if (position === undefined)
    throw apiError('CURSOR_INVALID', '"extensions.atLeast" must be a position from an earlier response, unchanged.');
  try {
    await context.services.operationHooks?.waitFor(context, position);
  } catch (error) {
    // Checked only after a timeout, so that ordinary queries never read the log.
    if (hasCode(error, 'NOT_CAUGHT_UP')) await checkPositionExists(context.services, position);
    throw error;
  }
}

function findNonIdempotentField({ services }: GatewayContext, { schema, document, definition }: Operation): string | undefined {
  if (definition.operation !== 'mutation') return undefined;
  return rootFieldNames(document, definition.selectionSet).find((name) => {
    const field = schema.getMutationType()?.getFields()[name];
    return field !== undefined && !findCommandIdArgument(field) && !services.operationHooks?.repeatableMutations.includes(name);
  });
}
