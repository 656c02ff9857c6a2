import type { FederatedSystem } from './system.ts';
import { scheduleRechecks } from '../../../src/network/federation/activities/agreement/recheck.ts';

/** Compares a site with other servers if that is due, and waits until it has, without the pauses that spare them. */
export async function runRechecks(system: FederatedSystem): Promise<void> {
  const { database, federation } = system.services;
  await scheduleRechecks(system.services);
  const text = "update starling.federation_tasks set due_at = now() where host like 'recheck of %' and attempts = 0 returning 1";
  while ((await database.query({ text })).length > 0) {
    federation.wakeUps.dispatchEvent(new Event('tasks'));
    await system.settled();
  }
  await system.settled();
}
