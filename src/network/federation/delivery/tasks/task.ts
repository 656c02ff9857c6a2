import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { apiError } from '../../../../gateway/errors.ts';
import { shortHash } from '../../stores/actors/commands.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';
import type { FederatingServices } from '../../server/services.ts';

/** Durable background work, usually a fetch. A task runs at least once, possibly on two gateways at the same time, and is retried if it throws. */
export interface Task<Input> {
  /** Stored in the queue. */
  readonly name: string;
  run(services: FederatingServices, input: Input, attempt: number): Promise<void>;
}

export interface TaskRequest<Input> {
  readonly input: Input;
  /** A gateway runs one task at a time for each host, so that a slow server delays no other. */
  readonly host: string;
  /** The user whose deletion cancels the task. */
  readonly userId?: UserId;
  readonly delayMs?: number;
}

declare module '../../server/services.ts' {
  interface Federation {
    /** Tells this process's workers that there is new work. */
    readonly wakeUps: EventTarget;
  }
}

/** @throws OVERLOADED if too many tasks wait for one of the hosts. */
export async function enqueueTasks<Input>(
  { database, federation }: FederatingServices,
  task: Task<Input>,
  requests: readonly TaskRequest<Input>[],
): Promise<void> {
  if (requests.length === 0) return;
  const rows = requests.map(({ input, ...rest }) => ({
    ...rest,
    input: JSON.stringify(input),
    id: shortHash(JSON.stringify([task.name, input])),
  }));
  // A task that has started may have read the old state already, so a second one is queued.
  const started = 'select from starling.federation_tasks task where task.id = wanted.id and attempts > 0';
  const full = await database.query({
    name: 'enqueue-federation-tasks',
    text: `with wanted as (select * from json_to_recordset($2) as wanted (id text, input text, host text, "userId" uuid, "delayMs" float8)),
      crowded as (select from (select distinct host from wanted where "delayMs" is null) hosts
        where exists (select from starling.federation_tasks waiting where waiting.host = hosts.host offset ${limits.federationTasksPerHostMax})),
      queued as (insert into starling.federation_tasks (id, name, input, host, user_id, payer, due_at, expires_at)
        select id || case when exists (${started}) then '+' else '' end, $1, input::json, host, "userId", $3::text, due, due + interval '${limits.federationRetryMs} ms'
        from wanted, lateral (select clock_timestamp() + coalesce("delayMs", 0) * interval '1 ms' as due) times
        where not exists (select from crowded) on conflict do nothing)
      select from crowded`,
    values: [task.name, JSON.stringify(rows), federation.payer ?? null],
  });
  if (full.length > 0) throw apiError('OVERLOADED', undefined, { retryAfterMs: 60_000 });
  federation.wakeUps.dispatchEvent(new Event('tasks'));
}

export const isTemporary = (error: unknown): boolean => error instanceof FetchFailed && error.kind === 'unavailable';

/** For `catch`, where the caller can do without the document. */
export function ignoreFetchFailure(error: unknown): undefined {
  if (!(error instanceof FetchFailed)) throw error;
  return undefined;
}
