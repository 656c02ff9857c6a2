import type { EventLog } from '../../../events/event-log.ts';
import { userIdOf, userStreamOf, type UserId } from '../../../events/ids.ts';
import type { Operators } from '../../../gateway/operators.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { Handle } from '../../../platform/handle.ts';
import { appointments } from '../roles/appointments.ts';

// A product's customers often choose their own handles, so a handle in `--operators` does not prove that its account belongs to staff.
// These functions read the log, because a gateway also starts while the read models are being built.

const retryMs = 1_000;

interface Ports {
  readonly log: EventLog;
  readonly clock: Clock;
}

/** Keeps `--operators` from giving a role to accounts with an external id. If the log is unavailable, this continues in the background. */
export async function screenOperators(operators: Operators, { log, clock }: Ports, signal: AbortSignal): Promise<void> {
  async function findEligible(userIds: readonly UserId[]): Promise<UserId[]> {
    const isExternal = await Promise.all(userIds.map((id) => hasExternalId(log, id)));
    return userIds.filter((_, index) => !isExternal[index]);
  }
  const attempt = (): Promise<void> =>
    operators.screen(findEligible).catch(() => {
      clock.sleep(retryMs, signal).then(attempt, () => undefined);
    });
  await attempt();
}

/** Returns a warning for each handle in `--operators` that is left without the role. */
export async function describeRefusedOperators(log: EventLog, handles: readonly Handle[] | 'everybody'): Promise<string[]> {
  if (handles === 'everybody' || handles.length === 0) return [];
  const { value: appointed } = await appointments.read(log);
  const warnings: string[] = [];
  for (const handle of handles) {
    const id = userIdOf(handle, log.namespace);
    if (!appointed.includes(id) && (await hasExternalId(log, id)))
      warnings.push(
        `--operators gives "${handle}" no role, because that account has an external id and may belong to one of your product's users. If it is your own, run: npx starling operator add ${handle}`,
      );
  }
  return warnings;
}

async function hasExternalId(log: EventLog, userId: UserId): Promise<boolean> {
  for await (const commits of log.read(userStreamOf(userId), 0))
    if (commits.some(({ events }) => events.some(({ type }) => type === 'ExternalIdLinked'))) return true;
  return false;
}
