import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { repeat } from '../../../platform/repeat.ts';
import { live } from '../../model/live-schema.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { contextFor, type FederatingServices } from '../server/services.ts';
import type { DomainMeasure } from './events.ts';

// A domain rule takes effect by suspending or limiting each account, so every existing visibility rule applies to it.

const refreshMs = 1_000;
/** Catches accounts that a crash or a moderator has left out of line with their domain. */
const recheckMs = 600_000;

const accounts = `${live}.remote_actors join ${live}.users on users.id = user_id left join ${live}.domain_measures using (user_id)`;

export async function applyMeasure(services: FederatingServices, userId: UserId, measure: DomainMeasure): Promise<void> {
  await sendCommand(contextFor(services, null), { type: 'ApplyDomainMeasure', measure, byOperator: true }, null, userId);
}

export function startRefreshingRules(services: FederatingServices): () => Promise<void> {
  return repeat(services, { intervalMs: refreshMs, failure: 'could not read the domain rules; retrying' }, () =>
    services.federation.domains.refresh(),
  );
}

export function startEnforcingRules(services: FederatingServices): () => Promise<void> {
  let enforced = { version: 0, at: Infinity };
  return repeat(services, { intervalMs: refreshMs, failure: 'could not apply the domain rules; retrying' }, async (signal) => {
    const current = { version: services.federation.domains.version, at: services.clock.monotonicMs() };
    if (current.version === enforced.version && current.at - enforced.at < recheckMs) return;
    await enforceRules(services, signal);
    enforced = current;
  });
}

async function enforceRules(services: FederatingServices, signal: AbortSignal): Promise<void> {
  const { database, federation } = services;
  await waitForLogTail(services);
  const groups = await database.query<{ server: string; host: string; measure: string }>({
    text: `select distinct server, host, coalesce(measure, 'none') as measure from ${accounts}`,
  });
  for (const { server, host, measure } of groups) {
    if (federation.domains.measureFor(server, host) === measure) continue;
    const text = `select user_id from ${accounts} where server = $1 and host = $2 and coalesce(measure, 'none') = $3`;
    const remaining = [...(await database.query<{ user_id: UserId }>({ text, values: [server, host, measure] }))];
    while (remaining.length > 0 && !signal.aborted)
      await Promise.all(
        remaining
          .splice(0, limits.commandsTogetherMax)
          .map((row) => applyMeasure(services, row.user_id, federation.domains.measureFor(server, host))),
      );
  }
}
