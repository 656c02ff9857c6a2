import type { NetworkServices } from '../../../model/context.ts';
import { isAllowedByLink } from '../../../visibility/links-sql.ts';
import { hasValidIssuer, isByFormerOperator } from '../../accounts/issuers.ts';
import { currentInvitations } from './outbox.ts';
import { endInvitation } from './store.ts';
import type { PeriodicJob } from '../../../model/jobs/job.ts';

// Queries already reject an invitation that has expired or lost its issuer or link. This job records its end, so that its code and note get erased.

const intervalMs = 600_000;
const retryMs = 1_000;

const isOver = `expires_at <= $1 or not ${hasValidIssuer('invitations', '$2')} or not ${isAllowedByLink()}`;

export function invitationExpiry(services: NetworkServices): PeriodicJob {
  const { caughtUp, clock, operators, logger } = services;
  // As for links (see `applyOperatorChanges`), a gateway applies its list of operators once, unless it is empty.
  let mustApplyOperators = operators.isComplete;
  const failure = 'could not end expired invitations; retrying in ten minutes';

  async function run(signal: AbortSignal): Promise<number> {
    const end = await services.logTail();
    if (end === undefined) return intervalMs;
    if (!(await caughtUp.waitFor(['network'], end, retryMs, true))) return retryMs;
    const invitations = mustApplyOperators ? await endAll(services, isByFormerOperator, [operators.named], signal) : 0;
    mustApplyOperators = false;
    if (invitations > 0)
      logger.warn({ invitations }, 'invitations were revoked because --operators has changed: every gateway needs the same list');
    await endAll(services, isOver, [clock.now(), null], signal);
    return intervalMs;
  }

  return { name: 'expiry of invitations', sends: false, firstMs: 0, intervalMs, failure, run };
}

/** Ends the invitations that match an SQL condition, and returns their number. */
async function endAll(services: NetworkServices, condition: string, values: readonly unknown[], signal: AbortSignal): Promise<number> {
  const text = `select code from ${currentInvitations} where expires_at > 0 and (${condition})`;
  const found = await services.database.query<{ code: string }>({ text, values });
  for (const { code } of found) if (!signal.aborted) await endInvitation(services, code);
  return found.length;
}
