import { isRecord, parseRecord } from '../../platform/json.ts';

// The protocol of the control socket. A connection has one request, as a line of JSON. Lines of progress follow, then one line with the result.
// Closing the connection cancels the job.

export const jobNames = [
  'status',
  'import',
  'replay',
  'rollback',
  'backup',
  'registration',
  'create-invitation',
  'list-invitations',
  'end-invitation',
  'export-user',
  'unlock',
  'list-users',
  'create-user',
  'password',
  'reset-link',
  'exempt-user',
  'suspend-user',
  'restore-user',
  'delete-user',
  'delete-post',
  'list-reports',
  'close-report',
] as const;
export type JobName = (typeof jobNames)[number];

export interface ControlRequest {
  readonly job: JobName;
  readonly arguments: Readonly<Record<string, unknown>>;
}

/** How far a job is. `total`: 0 while it is not known. */
export interface Progress {
  /** What is being done, in a few words. A new phase gets a new progress bar. */
  readonly phase: string;
  readonly done: number;
  readonly total: number;
  /** What is counted, in the plural. */
  readonly unit: string;
}

export type ControlReply =
  | { readonly progress: Progress }
  | { readonly result: unknown }
  | { readonly error: { readonly code: string; readonly message: string } };

/** A job cannot go on. The message is for the operator: the command shows it and exits with 1. */
export class JobFailed extends Error {
  readonly code: string;
  override readonly name = 'JobFailed';
  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/** @throws {JobFailed} which says what is wrong with the line. */
export function parseRequest(line: string): ControlRequest {
  const value = parseRecord(line);
  if (value === undefined) throw new JobFailed('BAD_REQUEST', 'a request is one line with a JSON object');
  const job = jobNames.find((name) => name === value['job']);
  if (job === undefined)
    throw new JobFailed('UNKNOWN_JOB', `there is no job ${JSON.stringify(value['job'] ?? null)}: ${jobNames.join(', ')} are`);
  const given = value['arguments'] ?? {};
  if (!isRecord(given)) throw new JobFailed('BAD_REQUEST', '"arguments" is a JSON object');
  return { job, arguments: given };
}

export function parseReply(line: string): ControlReply | undefined {
  const value = parseRecord(line);
  return value !== undefined && ('progress' in value || 'result' in value || 'error' in value)
    ? (value as unknown as ControlReply)
    : undefined;
}
