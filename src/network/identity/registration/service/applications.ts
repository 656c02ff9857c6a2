import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { pageRange } from '../../../../gateway/connections.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { apiError, badUserInput } from '../../../../gateway/errors.ts';
import type { Context } from '../../../model/context.ts';
import { fail, type Result } from '../../../model/result.ts';
import { checkStorable } from '../../../model/values/storable.ts';
import { commonErrors } from '../../../model/user-errors.ts';
import { withIdentity } from '../../oidc/ownership.ts';
import { requireModerator } from '../../roles/roles.ts';
import { markApproved, markRejected, removeApplication, countApplications, listApplications, type Application } from '../applications.ts';
import type { Admission } from '../events.ts';
import { createAccount, type SignUpResult } from '../sign-up.ts';
import { notifyOfApproval } from '../mails.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { planAccount } from '../../handles/new-account.ts';

// Staff review of applications. Every function checks the viewer's role, and decisions are added to the moderation record.

export async function listPendingApplications(
  context: Context,
  { first, after }: { readonly first: number | null; readonly after?: string | null },
): Promise<readonly Application[]> {
  await requireModerator(context);
  return listApplications(context.services, pageRange({ first }, 'applications', context.services.logId).count, after);
}

export async function countPendingApplications(context: Context): Promise<number> {
  await requireModerator(context);
  return countApplications(context.services);
}

/** An approval that fails halfway can be repeated: the application is removed last, and its id makes both commands idempotent. */
export async function approveApplication(context: Context, id: string): Promise<Result> {
  const { services } = context;
  const by = await requireModerator(context);
  checkStorable(id, 'id');
  const application = await markApproved(services, id);
  if (application === undefined) return fail('application-not-found', 'id');
  const result = await createApprovedAccount(context, application);
  if ('userId' in result)
    await recordAdmission(context, { kind: 'APPLICATION_APPROVED', by, count: null, until: null }, result.userId, `approval-${id}`);
  const isFirst = await removeApplication(services, id);
  if (!result.ok) return result;
  if (isFirst) await notifyOfApproval(services, result.userId, application);
  return { ok: true };
}

/** Returns how many of the applications were still pending. */
export async function refuseApplications(context: Context, ids: readonly string[]): Promise<number> {
  const by = await requireModerator(context);
  if (ids.length > limits.pageSizeMax) throw badUserInput(`"ids" can have at most ${limits.pageSizeMax} entries.`);
  for (const id of ids) checkStorable(id, 'id');
  const count = await markRejected(context.services, ids);
  if (count > 0) await tryRecordAdmission(context, { kind: 'APPLICATIONS_REFUSED', by, count, until: null });
  return count;
}

async function createApprovedAccount(context: Context, { id, handle, command }: Application): Promise<SignUpResult> {
  const { services } = context;
  await waitForLogTail(services);
  const plan = await planAccount(services, handle);
  // The handle may have been added to `--operators` since the application was filed.
  if (services.operators.isReserved(plan.name.nameId)) return fail('handle-taken');
  const create = async (owner?: UserId): Promise<SignUpResult> =>
    owner && owner !== plan.userId ? fail('identity-taken') : createAccount(context, plan, command, id);
  return command.identity === undefined ? create() : withIdentity(services, command.identity, create);
}

export async function recordAdmission(
  context: Context,
  admission: Admission,
  userId: UserId = admission.by,
  commandId?: string,
): Promise<void> {
  const result = await sendCommand(context, { type: 'RecordAdmission', ...admission }, commandId, userId);
  if (!result.accepted)
    throw apiError('FORBIDDEN', commonErrors[result.rejection === 'command-id-reused' ? result.rejection : 'account-suspended']);
}

/** Rejections and revocations must work even while the event log is unavailable. */
export async function tryRecordAdmission(context: Context, admission: Admission): Promise<void> {
  await recordAdmission(context, admission).catch((error: unknown) =>
    context.services.logger.warn({ error: String(error), ...admission }, 'could not add an entry to the moderation record'),
  );
}
