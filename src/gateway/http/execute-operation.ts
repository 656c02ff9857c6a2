import { Kind, getOperationAST, type GraphQLFormattedError, type GraphQLSchema, type OperationDefinitionNode } from 'graphql';
import { badUserInput, hasCode } from '../errors.ts';
import { checkComplexity } from '../graphql/query-limits.ts';
import { parseDocument } from '../graphql/documents.ts';
import { parseRequest, type GraphqlRequest } from '../graphql/request.ts';
import type { TrustedProxies } from '../../config/addresses/trusted-proxies.ts';
import { createContext, type GatewayContext, type GatewayServices } from '../context.ts';
import { CompiledOperations } from '../graphql/compiled-operations.ts';
import type { SerializedResult } from '../graphql/execution.ts';
import { toJson, type Json } from '../graphql/json.ts';
import { HttpClientInfo, type ClientRequest } from './client-info.ts';
import { anonymous, findCredentials, type CredentialHeaders, type Credentials } from '../sessions/credentials.ts';
import { applyRequestExtensions } from './request-extensions.ts';

/** The result of one operation. `json` is undefined if its document, its variables or a limit prevented execution. */
export interface OperationResult extends Pick<SerializedResult, 'json'> {
  readonly errors?: readonly GraphQLFormattedError[];
  readonly extensions?: object | undefined;
}

export function serializeResult({ json, errors, extensions }: OperationResult): Json {
  if (json === undefined) return toJson({ errors });
  const end = extensions ? `,"extensions":${toJson(extensions)}}` : '}';
  return errors ? `{"data":${json},"errors":${toJson(errors)}${end}` : `{"data":${json}${end}`;
}

/** `spent` accumulates the complexity of a batch's operations. */
export function createOperationExecutor(options: {
  readonly schema: GraphQLSchema;
  readonly services: GatewayServices;
  readonly trustedProxies?: TrustedProxies;
  /** Validates and executes an operation that is not compiled. */
  readonly execute: (request: GraphqlRequest, context: GatewayContext) => Promise<SerializedResult>;
}): (body: unknown, request: ClientRequest, spent?: { complexity: number }) => Promise<OperationResult> {
  const { schema, services, trustedProxies } = options;
  const { maskError, publicUrl } = services;
  const compiledOperations = new CompiledOperations(schema);
  const failed = (errors: readonly unknown[]): OperationResult => ({ errors: errors.map((error) => maskError(error)) });

  /** An invalid token fails every operation except `login` and `register`, because clients still send their expired token with those. */
  async function authenticate(definition: OperationDefinitionNode | null | undefined, headers: CredentialHeaders): Promise<Credentials> {
    try {
      return await findCredentials(services, headers);
    } catch (error) {
      if (hasCode(error, 'UNAUTHENTICATED') && createsSession(definition)) return anonymous;
      throw error;
    }
  }

  return async (body, request, spent = { complexity: 0 }) => {
    try {
      const operation = parseRequest(body);
      const parsed = parseDocument(schema, operation.query);
      if ('errors' in parsed) return failed(parsed.errors);
      const definition = getOperationAST(parsed.document, operation.operationName);
      if (definition?.operation === 'subscription')
        throw badUserInput('Subscriptions require a WebSocket connection with the graphql-transport-ws protocol.');
      spent.complexity = checkComplexity(parsed.analysis, operation.operationName, operation.variables, spent.complexity);
      const { session, hasServerKey } = await authenticate(definition, request.headers);
      const context = createContext(services, session, new HttpClientInfo(request, { trustedProxies, publicUrl }), hasServerKey);
      const report =
        operation.extensions &&
        definition &&
        (await applyRequestExtensions(context, { schema, document: parsed.document, definition }, operation.extensions));
      const compiled = definition && compiledOperations.execute(definition, operation, context);
      const { json, errors } = await (compiled ?? options.execute(operation, context));
      const extensions = report?.();
      return errors ? { json, extensions, ...failed(errors) } : { json, extensions };
    } catch (error) {
      return failed(unwrapErrors(error));
    }
  };
}

function createsSession(definition: OperationDefinitionNode | null | undefined): boolean {
  const selections = definition?.operation === 'mutation' ? definition.selectionSet.selections : [];
  return (
    selections.length > 0 &&
    selections.every((selection) => selection.kind === Kind.FIELD && ['login', 'register'].includes(selection.name.value))
  );
}

/** Mercurius wraps the errors of documents and variables into one. */
function unwrapErrors(error: unknown): readonly unknown[] {
  const { errors } = error as { errors?: unknown };
  return Array.isArray(errors) ? errors : [error];
}
