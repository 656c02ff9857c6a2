import { limits } from '../../../../config/limits.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { apiError } from '../../../../gateway/errors.ts';
import { hasEverFederated } from '../../../instance/members-only/federating.ts';
import type { Context } from '../../../model/context.ts';
import { requireOperator } from '../../../model/operators.ts';
import { waitForAtLeast, type AtLeast } from '../../../model/read-your-writes.ts';
import { rethrowAsApiError } from '../../../model/settings/append-failure.ts';
import type { UserError } from '../../../model/user-errors.ts';
import { listFormerHandles, readNamedAccount, type FormerHandle } from '../queries.ts';
import { handleChangesAllowed } from '../setting.ts';
import { checkMember, isUnlimited, recentChanges } from './change.ts';

export interface HandleStatus {
  readonly formerHandles: readonly FormerHandle[];
  readonly refusal: UserError | null;
  readonly changesLeft: number | null;
  readonly nextChangeAt: number | null;
  readonly isFederated: boolean;
  readonly permanentHandle: string | null;
}

/** @throws UNAUTHENTICATED */
export async function getHandleStatus(context: Context, { atLeast }: AtLeast): Promise<HandleStatus> {
  const { database, systemStreams } = context.services;
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  const [account, formerHandles, isFederated] = await Promise.all([
    readNamedAccount(database, viewerId),
    listFormerHandles(database, viewerId),
    hasEverFederated(systemStreams.log).catch(rethrowAsApiError),
  ]);
  if (account === undefined) throw apiError('UNAUTHENTICATED');
  const known = { formerHandles, isFederated, permanentHandle: isFederated ? account.key : null };
  if (isUnlimited(context)) return { ...known, refusal: null, changesLeft: null, nextChangeAt: null };
  const recent = recentChanges(context, account);
  const changesLeft = limits.handleChangesMax - recent.length;
  const nextChangeAt = changesLeft === 0 ? recent.at(-1)! + limits.handleChangesWindowMs : null;
  return { ...known, refusal: checkMember(context, account)?.error ?? null, changesLeft, nextChangeAt };
}

/** @throws UNAUTHENTICATED, FORBIDDEN */
export async function setHandleChanges(context: Context, allowed: boolean): Promise<void> {
  requireOperator(context);
  await handleChangesAllowed
    .change(context.services.systemStreams, (current) => (current === allowed ? [] : [{ type: 'HandleChangesSet', allowed }]))
    .catch(rethrowAsApiError);
}
