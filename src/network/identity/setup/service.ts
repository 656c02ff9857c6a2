import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { rethrowAsApiError } from '../../model/settings/append-failure.ts';
import type { Context } from '../../model/context.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { fail, type Failure, type Result } from '../../model/result.ts';
import { forbidDelegatedSession } from '../accounts/reauthentication.ts';
import { register, type RegisterInput } from '../registration/service/register.ts';
import { checkSetupLink, trySetupLock, type SetupLinkState } from './links.ts';
import { appointOperator } from './operators.ts';

interface RedeemInput {
  readonly token: string;
  readonly account?: RegisterInput | null;
}

type RedeemResult = Result<{ readonly userId: UserId }>;

export function getSetupLinkState({ services }: Context, token: string): Promise<SetupLinkState> {
  return checkSetupLink(services.systemStreams, token).catch(rethrowAsApiError);
}

/** Makes a new account, or else the viewer, an operator. A failure leaves the link valid. */
export async function redeemSetupLink(context: Context, input: RedeemInput): Promise<RedeemResult> {
  const { database } = context.services;
  // Checked before the lock too, so that someone without a link cannot hold it.
  const failure = await requireValidLink(context, input.token);
  if (failure) return failure;
  forbidDelegatedSession(context);
  const result = await trySetupLock(database, async () => (await requireValidLink(context, input.token)) ?? appoint(context, input)).catch(
    rethrowAsApiError,
  );
  return result ?? fail('setup-link-in-use', 'token');
}

/** The account comes first, because a role for an unregistered handle could go to someone else. After a crash in between, its owner logs in. */
async function appoint(context: Context, { account }: RedeemInput): Promise<RedeemResult> {
  const { services } = context;
  const result: RedeemResult = account
    ? await register(context, { ...account, invitation: null }, { hasSetupLink: true })
    : { ok: true, userId: viewerOf(context) };
  if (!result.ok) return { ...result, error: { ...result.error, field: ['account', ...(result.error.field ?? [])] } };
  await appointOperator(services.systemStreams, result.userId);
  // The client must get its session even if the read model lags.
  await waitForLogTail(services).catch(() => undefined);
  return result;
}

async function requireValidLink(context: Context, token: string): Promise<Failure | undefined> {
  const state = await getSetupLinkState(context, token);
  return state === 'VALID' ? undefined : fail(state === 'USED' ? 'setup-link-used' : 'setup-link-invalid', 'token');
}
