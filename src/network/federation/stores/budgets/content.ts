import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { apiError } from '../../../../gateway/errors.ts';
import { hostOf, type Document } from '../../protocol/document.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';
import type { FederatingServices } from '../../server/services.ts';
import { budgetDomainOf } from './domain.ts';
import { findWaitMs } from './queries.ts';

declare module '../../server/services.ts' {
  interface Federation {
    /** The host that pays for the fetches and tasks of these services. See `chargedTo`. */
    readonly payer?: string;
  }
}

/** What an account needs to send and receive activities. */
const essentials = 'id type preferredUsername inbox endpoints followers publicKey manuallyApprovesFollowers suspended'.split(' ');

/** @throws RATE_LIMITED if the host has used up the budget. */
export async function requireBudget(
  services: FederatingServices,
  host: string,
  kind: 'CONTENT' | 'REPORTS',
  amount: number,
  options?: { readonly withReserve: boolean },
): Promise<void> {
  if (await services.federation.budgets.charge(host, kind, amount, options)) return;
  const domain = budgetDomainOf(host);
  const waitMs = await findWaitMs(services.database, domain, kind);
  const subject = kind === 'REPORTS' ? 'reports' : 'content that nobody here follows';
  throw apiError('RATE_LIMITED', `${domain} has used up its daily budget for ${subject}.`, {
    retryAfterMs: Math.min(Math.max(waitMs, 1_000), limits.budgetRetryAfterMsMax),
  });
}

/**
 * Returns services whose fetches are charged to `payer`, as are those of the tasks that they queue. A small activity can name many large
 * documents on any server, so the sender pays for them.
 */
export function chargedTo<Services extends FederatingServices>(services: Services, payer: string): Services {
  const { budgets, client } = services.federation;
  const charged = client.metered(async (fetch) => {
    if (!(await budgets.charge(payer, 'CONTENT', limits.budgetActivityBytesMin)))
      throw new FetchFailed('unavailable', `${payer} has used up its daily budget`);
    const response = await fetch();
    const moreBytes = response.body.length - limits.budgetActivityBytesMin;
    if (moreBytes > 0) await budgets.charge(payer, 'CONTENT', moreBytes);
    return response;
  });
  const federation: unknown = Object.create(services.federation, { client: { value: charged }, payer: { value: payer } });
  return { ...services, federation };
}

/**
 * Charges the profile that came with a signature's key, and returns what to store of it. Beyond the budget that is an empty profile, because
 * the activity may be a retraction, which needs the account and has a reserve.
 */
export async function chargeProfile(
  { federation }: FederatingServices,
  actor: Document & { id: string },
  account?: UserId,
): Promise<Document> {
  const isCovered =
    (account && (await federation.budgets.isFollowed(account))) ||
    (await federation.budgets.charge(hostOf(actor.id), 'CONTENT', Buffer.byteLength(JSON.stringify(actor))));
  return isCovered ? actor : Object.fromEntries(essentials.map((name) => [name, actor[name]]));
}
