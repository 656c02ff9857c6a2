import { parseDomain } from '../../../../text/domain-rule.ts';
import { authorizeOperator, catchUp, type Caller } from '../../../identity/roles/caller.ts';
import { fail, type Result } from '../../../model/result.ts';
import { loadRules } from '../domains/service.ts';
import { findPurges, startPurge, type DomainPurge } from './progress.ts';
import { measurePurge, type PurgeImpact } from './queries.ts';

export interface PurgeOutcome {
  readonly domain: string;
  readonly impact: PurgeImpact;
  /** Otherwise it can send its content again. */
  readonly suspended: boolean;
}

/** Starts a purge, which a gateway with `--federation` runs in the background. */
export async function purgeDomain(
  caller: Caller,
  input: { readonly domain: string; readonly dryRun?: boolean | null },
): Promise<Result<PurgeOutcome>> {
  authorizeOperator(caller);
  const domain = parseDomain(input.domain);
  if (domain === undefined) return fail('domain-invalid', 'domain');
  const { database, systemStreams } = caller.services;
  await catchUp(caller);
  const impact = await measurePurge(database, domain);
  if (!input.dryRun) await startPurge(database, domain, impact.accounts, systemStreams.clock.now());
  return { ok: true, domain, impact, suspended: !(await loadRules(caller)).allows(domain) };
}

export async function listPurges(caller: Caller): Promise<readonly DomainPurge[]> {
  authorizeOperator(caller);
  return findPurges(caller.services.database);
}
