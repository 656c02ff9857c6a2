import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { contextFor, federationJobs, type FederatingServices } from '../../server/services.ts';
import type { DomainMeasure } from './events.ts';
import { domainRulesSetting } from './rules.ts';

// A domain rule takes effect by suspending or limiting each account, so every existing visibility rule applies to it. So does a suspension by
// the account's own server.

/** Catches accounts that a crash or a moderator has left out of line with their domain. */
const recheckMs = 600_000;

const accounts = `${live}.remote_actors join ${live}.users on users.id = user_id left join ${live}.domain_measures using (user_id)`;

export async function applyMeasure(services: FederatingServices, userId: UserId, measure: DomainMeasure): Promise<void> {
  await sendCommand(contextFor(services, null), { type: 'ApplyDomainMeasure', measure, byOperator: true }, null, userId);
}

/** Whether a server has accounts that are still suspended by a rule that has ended. */
export async function isBeingRestored({ database, federation }: FederatingServices, server: string): Promise<boolean> {
  const text = `select distinct host from ${accounts} where server = $1 and measure = 'suspend' and not is_suspended_at_home`;
  const domains = await database.query<{ host: string }>({ text, values: [server] });
  return domains.some(({ host }) => federation.domains.measureFor(server, host) !== 'suspend');
}

export const jobs = federationJobs((services) => {
  let enforced = { rules: domainRulesSetting.empty.value, at: services.clock.monotonicMs() };
  async function run(signal: AbortSignal): Promise<void> {
    const current = { rules: services.federation.domains, at: services.clock.monotonicMs() };
    if (current.rules === enforced.rules && current.at - enforced.at < recheckMs) return;
    await enforceRules(services, signal);
    enforced = current;
  }
  const failure = 'could not apply the domain rules; retrying';
  return [{ name: 'enforcement of domain rules', sends: false, intervalMs: 1_000, failure, run }];
});

async function enforceRules(services: FederatingServices, signal: AbortSignal): Promise<void> {
  const { database, federation } = services;
  await waitForLogTail(services);
  const groups = await database.query<{ server: string; host: string; measure: string; atHome: boolean }>({
    text: `select distinct server, host, is_suspended_at_home as "atHome", coalesce(measure, 'none') as measure from ${accounts}`,
  });
  for (const { server, host, measure, atHome } of groups) {
    if ((atHome ? 'suspend' : federation.domains.measureFor(server, host)) === measure) continue;
    const text = `select user_id from ${accounts} where server = $1 and host = $2 and coalesce(measure, 'none') = $3 and is_suspended_at_home = $4`;
    const remaining = [...(await database.query<{ user_id: UserId }>({ text, values: [server, host, measure, atHome] }))];
    while (remaining.length > 0 && !signal.aborted)
      await Promise.all(
        remaining
          .splice(0, limits.commandsTogetherMax)
          .map((row) => applyMeasure(services, row.user_id, federation.domains.measureFor(server, host))),
      );
  }
}
