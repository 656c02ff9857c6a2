import type { UserId } from '../../../../events/ids.ts';
import { authorizeIssuer } from '../../../identity/accounts/issuers.ts';
import { requireReauthentication } from '../../../identity/accounts/reauthentication.ts';
import { issueResetLink } from '../../../identity/password-reset/link.ts';
import { isCommandLine, sendAs, type Caller } from '../../../identity/roles/caller.ts';
import { findRole } from '../../../identity/roles/roles.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import { findAccountByHandle } from '../../decisions/accounts.ts';
import { notifyUser } from '../../decisions/notify.ts';
import { findExternalIds } from '../../../identity/external-users/queries.ts';

export interface GiveResetLinkInput {
  readonly handle: string;
  /** The moderator's own password, for reauthentication. */
  readonly password?: string | null;
  readonly publicUrl: string;
}

type ResetLinkResult = Result<{ readonly userId: UserId; readonly url: string; readonly expiresAt: number }>;

/** Creates a password reset link that the caller passes on to the user. */
export async function giveResetLink(caller: Caller, { handle, password, publicUrl }: GiveResetLinkInput): Promise<ResetLinkResult> {
  const issuer = await authorizeIssuer(caller);
  if (isCommandLine(caller)) await caller.waitForLogTail();
  const account = await findAccountByHandle(caller.services, handle);
  if (account === undefined) return fail('user-not-found', 'handle');
  const context = isCommandLine(caller) ? undefined : caller;
  // The link grants access to the account, so its holder would gain the account's role.
  if (context && (await findRole(context.services, account.id)) !== null) return fail('no-link-for-staff', 'handle');
  // A password would bypass the product's own login, and outlast its control of the account.
  if (context && (await findExternalIds(context.services.database, [account.id]))[0]) return fail('no-link-for-external-user', 'handle');
  if (account.suspended) return fail('account-suspended', 'handle');
  const failure = context && (await requireReauthentication(context, password));
  if (failure) return failure;

  // Record the action first, so that no link is missing from the moderation record.
  const recorded = toResult(await sendAs(caller, account.id, { type: 'RecordResetLink', by: issuer.id }), 'handle');
  if (!recorded.ok) return recorded;
  if (context) await notifyUser(context.services, account.id, { kind: 'RESET_LINK' });
  const link = await issueResetLink(caller.services, account.id, publicUrl, issuer);
  return link ? { ok: true, userId: account.id, ...link } : fail('user-not-found', 'handle');
}
