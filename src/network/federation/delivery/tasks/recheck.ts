import type { UserId } from '../../../../events/ids.ts';
import { remoteCacheMs } from '../../protocol/caches.ts';
import type { FederatingServices } from '../../server/services.ts';
import { enqueueTasks, type Task, type TaskRequest } from './task.ts';

/** A task that fetches something again once the other server's cache cannot hold a version from before an activity. */
export type RecheckTask<Subject> = Task<{ readonly subject: Subject; readonly minute: number }>;

const minuteMs = 60_000;

/** The activities of one minute share a task, which bounds the number of tasks for each subject. */
export function recheckAfterCache<Subject>(
  services: FederatingServices,
  task: RecheckTask<Subject>,
  { input: subject, ...request }: Omit<TaskRequest<Subject>, 'delayMs'>,
): Promise<void> {
  const input = { subject, minute: Math.floor(services.clock.now() / minuteMs) };
  return enqueueTasks(services, task, [{ ...request, input, delayMs: remoteCacheMs + minuteMs }]);
}

export const recheckPinsName = 'recheck pins';

/** Whether the user has pinned or unpinned a post so recently that a fetched list of their pins may not show it. */
export async function hasRecentPinChange({ database }: FederatingServices, host: string, userId: UserId): Promise<boolean> {
  const text = 'select from starling.federation_tasks where host = $1 and user_id = $2 and name = $3 and attempts = 0 and due_at > now()';
  return (await database.query({ text, values: [host, userId, recheckPinsName] })).length > 0;
}
