import { isRecord, parseRecord } from '../../platform/json.ts';
import type { Progress } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';

// The control socket protocol. The client sends one request as a line of JSON. The node replies with progress lines and then one result
// line. Closing the connection cancels the operation.

export const operationNames = [
  'status',
  'import',
  'migrate',
  'replay',
  'rollback',
  'backup',
  'repair-media',
  'mark-restored',
  'erase',
  'preview-erasure',
  'schedule-erasure',
  'registration',
  'members-only',
  'create-invitation',
  'list-invitations',
  'end-invitation',
  'export-user',
  'unlock',
  'setup-link',
  'offer-setup',
  'list-operators',
  'set-operator',
  'domain-policy',
  'set-domain-rule',
  'remove-domain-rule',
  'allowlist',
  'import-domain-rules',
  'check-federation',
  'list-peers',
  'list-budgets',
  'purge-domain',
  'list-purges',
  'retry-deliveries',
  'replace-server-key',
  'seek-webhook',
  'allow-outbound',
  'remove-extension',
  'list-users',
  'create-user',
  'password',
  'reset-link',
  'rename-user',
  'forget-handle',
  'exempt-user',
  'suspend-user',
  'restore-user',
  'delete-user',
  'delete-post',
  'list-reports',
  'close-report',
] as const;
export type OperationName = (typeof operationNames)[number];

export interface ControlRequest {
  /** The operation. The field keeps its name, so that a command can talk to a node of another release. */
  readonly job: OperationName;
  readonly arguments: Readonly<Record<string, unknown>>;
}

export type ControlReply =
  | { readonly progress: Progress }
  | { readonly result: unknown }
  | { readonly error: { readonly code: string; readonly message: string } };

/** @throws {OperationFailed} if the line is not a valid request. */
export function parseRequest(line: string): ControlRequest {
  const value = parseRecord(line);
  if (value === undefined) throw new OperationFailed('BAD_REQUEST', 'a request must be a JSON object on one line');
  const operation = operationNames.find((name) => name === value['job']);
  if (operation === undefined)
    throw new OperationFailed(
      'UNKNOWN_JOB',
      `there is no job ${JSON.stringify(value['job'] ?? null)}: the available jobs are ${operationNames.join(', ')}`,
    );
  const args = value['arguments'] ?? {};
  if (!isRecord(args)) throw new OperationFailed('BAD_REQUEST', '"arguments" must be a JSON object');
  return { job: operation, arguments: args };
}

export function parseReply(line: string): ControlReply | undefined {
  const value = parseRecord(line);
  return value !== undefined && ('progress' in value || 'result' in value || 'error' in value)
    ? (value as unknown as ControlReply)
    : undefined;
}
