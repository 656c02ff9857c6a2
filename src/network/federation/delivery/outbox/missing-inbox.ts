import type { UserId } from '../../../../events/ids.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { findActorById } from '../../stores/actors/queries.ts';
import { refreshActor } from '../../stores/actors/resolve.ts';
import type { FederatingServices } from '../../server/services.ts';
import { enqueueTasks, type Task } from '../tasks/task.ts';
import type { Outcome } from './attempt.ts';
import type { Pending } from './queue.ts';
import { hostOf } from '../../protocol/document.ts';

/** A shared inbox can have thousands of users, so each failed delivery checks a sample. */
const sampleSize = 5;

/** An inbox that responds with 404 or 410 has moved, or its account was deleted. Only the actor's document tells which. */
export async function checkMissingInbox(services: FederatingServices, { host, inbox, attempts }: Pending, outcome: Outcome): Promise<void> {
  const isMissing = 'status' in outcome && (outcome.status === 410 || (outcome.status === 404 && attempts === 0));
  if (!isMissing) return;
  const owners = await services.database.query<{ userId: UserId }>({
    text: `select user_id as "userId" from ${live}.remote_actors where server = $1 and $2 in (inbox, shared_inbox) order by random() limit ${sampleSize}`,
    values: [host, inbox],
  });
  await enqueueTasks(
    services,
    checkInboxTask,
    owners.map(({ userId }) => ({ input: userId, host, userId })),
  );
}

/** Updates or deletes the account, and redirects the deliveries that still wait for its old inbox. */
export const checkInboxTask: Task<UserId> = {
  name: 'check inbox',
  async run(services, userId) {
    const before = await findActorById(services.database, userId);
    const after = before && (await refreshActor(services, before)) && (await findActorById(services.database, userId));
    if (before === undefined || after === undefined || before.inbox === after.inbox) return;
    // One user must not be able to redirect what is meant for others on the same server.
    await services.database.query({
      text: `update starling.federation_deliveries set inbox = $3 where host = $1 and inbox = $2
        and not exists (select from ${live}.remote_actors where server = $1 and $2 in (inbox, shared_inbox))`,
      values: [hostOf(before.uri), before.inbox, after.inbox],
    });
  },
};
